// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// castello-fluxstatus CASTLE < KUSTOMIZATIONS: what `castello status` would say is not ready or is
// missing, for a cluster that has no machines to ask first.
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/flux/inventory.h"
#include "model/document/castledocument.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTextStream>

using namespace castello;

int main(int argc, char **argv)
{
    const auto document = CastleDocument::open(argc == 2 ? QFile::decodeName(argv[1]) : QString());
    QFile input;
    if (!document || !document->castle() || !input.open(stdin, QIODevice::ReadOnly)) {
        return 1;
    }
    QTextStream output(stdout);
    QList<QJsonObject> kustomizations;
    for (const QJsonValue one : QJsonDocument::fromJson(input.readAll()).array()) {
        kustomizations.append(one.toObject());
        const ObservedKustomization part
            = stateOf(one.toObject(), one[u"status"][u"lastAppliedRevision"].toString());
        if (!part.isReady) {
            output << part.name << "(not-ready)\n";
        }
    }
    output << missingObjects(*document->castle(), kustomizations).join(u'\n');
    return 0;
}
