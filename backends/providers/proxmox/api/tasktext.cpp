// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/tasktext.h"

#include "model/base/text.h"

#include <QMap>

namespace castello {

using namespace Qt::StringLiterals;

QString taskText(const QString &type, const QString &subject)
{
    const QMap<QString, QString> texts {{u"qmcreate"_s, Text::tr("creates VM %1")},
        {u"qmclone"_s, Text::tr("clones VM %1")},
        {u"qmstart"_s, Text::tr("starts VM %1")},
        {u"qmstop"_s, Text::tr("stops VM %1")},
        {u"qmshutdown"_s, Text::tr("shuts VM %1 down")},
        {u"qmreboot"_s, Text::tr("restarts VM %1")},
        {u"qmdestroy"_s, Text::tr("destroys VM %1")},
        {u"qmconfig"_s, Text::tr("changes VM %1")},
        {u"hamigrate"_s, Text::tr("asks the HA manager to move VM %1")},
        {u"qmigrate"_s, Text::tr("moves VM %1 to another host")},
        {u"qmsnapshot"_s, Text::tr("takes a snapshot of VM %1")},
        {u"resize"_s, Text::tr("grows a disk of VM %1")},
        {u"vzdump"_s, Text::tr("backs VM %1 up")},
        {u"download"_s, Text::tr("downloads %1")}};
    return type == u"imgcopy" ? Text::tr("stores an uploaded file")
                              : texts.value(type, type + " %1"_L1).arg(subject).trimmed();
}

} // namespace castello
