// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/operations/backupnow.h"
#include "backends/engine/operations/takeback.h"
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
    for (const auto &[volume, all, foreign] : std::as_const(claims)) {
        console->print(u"%1 (%2)"_s.arg(volume.claim, Mebibytes {volume.bytes >> 20}.toString()));
        QJsonArray lines;
        for (const VolumeBackup &backup : all) {
            console->print(u"  %1  %2"_s.arg(
                               backup.time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"), backup.name)
                + (foreign.contains(backup.name)
                        ? u"  "_s + Text::tr("(this backup may belong to another cluster)")
                        : QString()));
            lines.append(QJsonObject {{u"name"_s, backup.name},
                {u"time"_s, backup.time.toUTC().toString(Qt::ISODate)},
                {u"foreign"_s, foreign.contains(backup.name)}});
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
        console->print(Text::tr("No PVC has a Longhorn volume."));
    }
    console->printJson({{u"volumes"_s, json}});
    co_return 0;
}

Async<int> volumesList(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    CASTELLO_CO_TRY(inventory, listVolumes(site, stop));
    QJsonArray json;
    for (const LivingVolume &volume : inventory.inUse + inventory.leftBehind) {
        const bool isLeft = inventory.leftBehind.contains(volume);
        console->print(u"%1 (%2)  %3"_s.arg(volume.name(),
            Mebibytes {volume.bytes >> 20}.toString(),
            isLeft ? Text::tr("left behind", "volume") : Text::tr("in use", "volume")));
        json.append(QJsonObject {{u"claim"_s, volume.claim},
            {u"volume"_s, volume.volume},
            {u"bytes"_s, volume.bytes},
            {u"leftBehind"_s, isLeft}});
    }
    if (json.isEmpty()) {
        console->print(Text::tr("The cluster has no Longhorn volumes."));
    }
    console->printJson({{u"volumes"_s, json}});
    co_return 0;
}

Async<int> backup(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    QString last;
    const steps::Say say = [console, &last](const QString &condition) {
        if (std::exchange(last, condition) != condition) {
            console->note(condition);
        }
    };
    CASTELLO_CO_TRY(made, backUpNow(site, arguments.positional.value(1), say, stop));
    QJsonArray json;
    bool hasFailed = made.gitTrouble.has_value();
    for (const auto &[claim, result] : std::as_const(made.claims)) {
        if (result) {
            console->print(Text::tr("Backed up the PVC %1; the backup's name is %2.")
                    .arg(claim, result->name));
            json.append(QJsonObject {{u"claim"_s, claim},
                {u"name"_s, result->name},
                {u"time"_s, result->time.toUTC().toString(Qt::ISODate)}});
        } else {
            hasFailed = true;
            console->note(u"castello: %1: %2"_s.arg(claim, result.error().toString()));
            json.append(QJsonObject {{u"claim"_s, claim}, {u"error"_s, result.error().toString()}});
        }
    }
    if (made.claims.isEmpty()) {
        console->print(Text::tr("No PVC has a Longhorn volume."));
    }
    if (made.gitTrouble) {
        console->note(u"castello: "_s + made.gitTrouble->toString());
    }
    console->printJson({{u"backups"_s, json}});
    co_return hasFailed ? 1 : 0;
}

} // namespace castello::cli
