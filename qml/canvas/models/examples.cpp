// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/examples.h"

#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

QList<Example> examples()
{
    return {
        {u"single"_s, Text::tr("One machine"), Text::tr("The smallest cluster")},
        {u"blog"_s, Text::tr("Hugo blog"), Text::tr("Traefik, HTTPS and Flux")},
        {kFirstExample, Text::tr("Home lab"), Text::tr("Three hosts, with backups")},
        {u"media"_s, Text::tr("Media server"), Text::tr("GPU, Tailscale, raw disk")},
        {u"hybrid"_s,
            Text::tr("Home and AWS"),
            Text::tr("One castle for both providers"),
            u"cloud"_s},
    };
}

QString exampleFile(const QString &name)
{
    return u":/examples/%1.castle.yaml"_s.arg(name);
}

} // namespace castello
