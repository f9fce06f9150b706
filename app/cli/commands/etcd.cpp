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
            console->note(Text::tr("Waiting for the etcd snapshot from %1").arg(machine));
        }
    };
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, {}, say, stop));
    console->print(Text::tr("etcd snapshot saved to %1 (%2).", "file, size")
            .arg(QDir::toNativeSeparators(kept.backup.path),
                QLocale().formattedDataSize(kept.backup.bytes)));
    if (!arguments.target.isLab()) {
        console->print(Text::tr("To decrypt the snapshot manually, use an operator's age identity: "
                                "age -d -i IDENTITY-FILE %1 > etcd.db")
                .arg(localShellWord(QDir::toNativeSeparators(kept.backup.path))));
    }
    for (const QString &name : std::as_const(kept.deleted)) {
        console->print(Text::tr("Deleted an older snapshot: %1").arg(name));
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
            console->print(explanationOf(recovery).join(u'\n'));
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
            .after(Text::tr("etcd has been recovered.")));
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
