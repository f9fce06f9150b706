// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/volumes/takeback.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> backups(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console, Plan::Purpose::Destroy);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(claims, backupsByClaim(site, stop));
    QJsonArray json;
    for (const auto &[volume, all] : std::as_const(claims)) {
        console->print(u"%1 (%2)"_s.arg(volume.claim, Mebibytes {volume.bytes >> 20}.toString()));
        QJsonArray lines;
        for (const VolumeBackup &backup : all) {
            console->print(u"  %1  %2"_s.arg(
                backup.time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"), backup.name));
            lines.append(QJsonObject {
                {u"name"_s, backup.name}, {u"time"_s, backup.time.toUTC().toString(Qt::ISODate)}});
        }
        if (all.isEmpty()) {
            console->print(u"  "_s + Text::tr("no backup"));
        }
        json.append(QJsonObject {{u"claim"_s, volume.claim},
            {u"volume"_s, volume.volume},
            {u"bytes"_s, volume.bytes},
            {u"backups"_s, lines}});
    }
    if (claims.isEmpty()) {
        console->print(Text::tr("No claim has a volume of Longhorn."));
    }
    console->printJson({{u"volumes"_s, json}});
    co_return 0;
}

} // namespace castello::cli
