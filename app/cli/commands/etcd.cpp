// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/recovery.h"
#include "model/base/shellword.h"
#include "model/base/text.h"
#include "model/generate/storagemachines.h"

#include <QDir>
#include <QJsonArray>
#include <QLocale>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QString timeText(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime(), QLocale::ShortFormat);
}

QJsonObject toJson(const KeptEtcd &kept)
{
    return {{u"path"_s, kept.backup.path},
        {u"time"_s, kept.backup.takenAt.toString(Qt::ISODate)},
        {u"size"_s, kept.backup.bytes},
        {u"sha256"_s, kept.backup.sha256},
        {u"talos"_s, kept.backup.talos},
        {u"kubernetes"_s, kept.backup.kubernetes},
        {u"deleted"_s, QJsonArray::fromStringList(kept.deleted)}};
}

QString ageText(const Site &site, const QDateTime &takenAt)
{
    const qint64 minutes = std::max<qint64>(takenAt.secsTo(site.now()) / 60, 0);
    return minutes < 120 ? Text::tr("%n minute(s)", nullptr, int(minutes))
        : minutes < 2880 ? Text::tr("%n hour(s)", nullptr, int(minutes / 60))
                         : Text::tr("%n day(s)", nullptr, int(minutes / 1440));
}

/// Whether volumes may have copies on what is wiped: Longhorn uses the system disk of a machine
/// that runs pods and has no disk for it, and did so everywhere before it was told where.
bool mayHoldVolumes(const Site &site, const Machine &machine)
{
    return site.castle.components.longhorn && runsWorkloads(site.castle, machine.role)
        && !machine.dataDisks.contains(kLonghornVolume);
}

/// What a person must know to say yes.
void show(const Site &site, const EtcdRecovery &recovery, const Console &console)
{
    if (recovery.survivor) {
        console.print(Text::tr("etcd has lost its majority for good. It is recovered from the data "
                               "of %1, the newest there is; they are kept beside the castle first.")
                .arg(recovery.survivor->name));
    } else {
        console.print(Text::tr("etcd has lost its majority for good. It is recovered from %1.")
                .arg(QDir::toNativeSeparators(recovery.snapshot)));
    }
    if (recovery.takenAt) {
        console.print(Text::tr(
            "Lost is everything that was done in the cluster since %1, %2 ago.", "time, age")
                .arg(timeText(*recovery.takenAt), ageText(site, *recovery.takenAt)));
    } else if (!recovery.survivor) {
        console.print(
            Text::tr("Lost is everything that was done in the cluster since that file was "
                     "made."));
    }
    for (const Machine &machine : recovery.wiped) {
        console.print(
            Text::tr("%1 is wiped but for its config and its data disks, and starts anew.")
                .arg(machine.name));
        if (mayHoldVolumes(site, machine)) {
            console.print(Text::tr("%1 runs pods: Longhorn replicas on its system disk are lost. A "
                                   "volume with no other replica is lost too.")
                    .arg(machine.name));
        }
    }
    if (!recovery.lost.isEmpty()) {
        console.print(
            Text::tr("If %1 can come back, stop here and start them: then nothing is lost.")
                .arg(recovery.lost.join(", "_L1)));
    }
    for (const QString &name : recovery.lost) {
        console.print(Text::tr(
            "%1 does not answer and may have old data of etcd: it must not come "
            "back with them. Start its host without its network, and destroy its VM there.")
                .arg(name));
    }
    console.print(Text::tr(
        "Volumes on other disks keep their data; Longhorn forgets replicas that are newer."));
}

QJsonObject toJson(const EtcdRecovery &recovery)
{
    QJsonArray wiped;
    for (const Machine &machine : recovery.wiped) {
        wiped.append(machine.name);
    }
    QJsonObject json {{u"wiped"_s, wiped}, {u"lost"_s, QJsonArray::fromStringList(recovery.lost)}};
    json[u"workersToRestart"_s] = QJsonArray::fromStringList(workersToRestart(recovery));
    if (recovery.survivor) {
        json[u"survivor"_s] = recovery.survivor->name;
    } else {
        json[u"snapshot"_s] = recovery.snapshot;
    }
    return json;
}

} // namespace

Async<int> snapshot(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    const auto say = [console](const QString &machine, qint64 bytes) {
        if (bytes == 0) {
            console->note(Text::tr("Waiting for the snapshot of %1").arg(machine));
        }
    };
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, {}, say, stop));
    console->print(Text::tr("etcd snapshot saved to %1 (%2).", "file, size")
            .arg(QDir::toNativeSeparators(kept.backup.path),
                QLocale().formattedDataSize(kept.backup.bytes)));
    if (!arguments.target.isLab()) {
        console->print(
            Text::tr("An operator opens it by hand: age -d -i IDENTITY-FILE %1 > etcd.db")
                .arg(shellWord(QDir::toNativeSeparators(kept.backup.path))));
    }
    for (const QString &name : std::as_const(kept.deleted)) {
        console->print(Text::tr("Deleted, since there are newer ones: %1").arg(name));
    }
    console->printJson(toJson(kept));
    co_return 0;
}

Async<int> recover(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    RecoveryWorkflow workflow(site, arguments.from);
    const EtcdRecovery &recovery = workflow.recovery;
    WorkflowView view;
    view.showProposal = [&] {
        if (!recovery.isRestored) {
            show(*site, recovery, *console);
        }
    };
    if (!arguments.isConfirmed) {
        view.confirm = [&] {
            return console->confirm(
                Text::tr("Type the castle's name to go ahead:"), site->castle.name);
        };
    }
    view.say = [console](const QString &condition) { console->note(u"… "_s + condition); };
    CASTELLO_CO_CHECK(workflow.perform(view, stop));
    console->print(
        Remedy(Text::tr("To create the missing control planes and wait for the cluster, run"),
            site->suggest(Suggestion::Deploy))
            .after(Text::tr("etcd is back.")));
    const QStringList workers = workersToRestart(recovery);
    if (!workers.isEmpty()) {
        console->print(Text::tr("The workers still cache objects that are newer than the snapshot. "
                                "After the deploy, restart them one at a time:"));
    }
    for (const QString &worker : workers) {
        console->print(u"  "_s + site->suggest(Suggestion::Restart, {worker}).toString());
    }
    console->printJson(toJson(recovery));
    co_return 0;
}

} // namespace castello::cli
