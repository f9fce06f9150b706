// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/rootcauses.h"

#include <QDateTime>
#include <QObject>
#include <QTest>

namespace tst_rootcauses {

using namespace castello;
using namespace Qt::StringLiterals;

const QString kHost = u"providers.home.hosts.pve1"_s;

HealthItem failed(
    HealthKind kind, const QString &name, const QStringList &items, const QStringList &down = {})
{
    return {.kind = kind,
        .name = name,
        .items = items,
        .state = HealthState::Failed,
        .downMachines = down};
}

class TestRootCauses : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void ownReasonsAreWordsAndForeignOnesAreKept()
    {
        const auto textOf = [](const QString &reason) {
            return reasonText({.name = {},
                .state = HealthState::Failed,
                .reason = reason,
                .words = u"1 of 2 ready"_s});
        };
        QCOMPARE(textOf(u"HostOffline"_s), u"Host is offline"_s);
        QCOMPARE(textOf(u"MachineDown"_s), u"1 of 2 ready"_s);
        QCOMPARE(textOf(u"CrashLoopBackOff"_s), u"CrashLoopBackOff"_s);
        QCOMPARE(textOf({}), toText(HealthState::Failed));
    }

    void aDeadHostExplainsOnlyWhatDependsOnIt()
    {
        const QList<HealthItem> troubles {
            failed(HealthKind::Host, u"pve1"_s, {kHost}),
            failed(HealthKind::Machine, u"cp-1"_s, {u"groups.cp.machines.cp-1"_s, kHost}),
            failed(HealthKind::Machine, u"cp-2"_s, {u"groups.cp.machines.cp-2"_s, kHost + u'0'}),
            failed(HealthKind::Etcd, u"etcd"_s, {}, {u"cp-1"_s}),
            failed(HealthKind::KubernetesApi, u"api"_s, {}),
            failed(HealthKind::Workload, u"wiki"_s, {}, {u"cp-2"_s}),
            failed(HealthKind::Workload, u"crashing"_s, {u"apps.blog"_s, kHost}),
        };
        QStringList groups;
        for (const RootCause &group : rootCausesOf(troubles)) {
            groups << group.cause.name;
            for (const HealthItem &effect : group.effects) {
                groups.last() += u' ' + effect.name;
            }
        }
        QCOMPARE(groups.join(u';'), u"pve1 cp-1 etcd api;cp-2 wiki;crashing"_s);
    }

    void aFailedWorkloadExplainsTheHealthCheckOfItsKustomization()
    {
        const HealthItem workload = failed(HealthKind::Workload, u"wiki"_s, {u"apps.wiki"_s});
        HealthItem flux = failed(HealthKind::Flux, u"app-wiki"_s, {u"apps.wiki"_s});
        flux.reason = u"BuildFailed"_s;
        QCOMPARE(rootCausesOf({workload, flux}).size(), 2);
        flux.reason = u"HealthCheckFailed"_s;
        QCOMPARE(rootCausesOf({workload, flux}).size(), 1);
    }

    void backupsAreAsOldAsTheOldestOne()
    {
        const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        QList<HealthItem> items;
        for (const int minutes : {5, 50, 20}) {
            items.append({.kind = HealthKind::Volume,
                .name = u"a/b"_s,
                .lastBackup = now.addSecs(-60 * minutes)});
        }
        QCOMPARE(healthPhrases(items, now), QStringList {u"backup 50 min ago"_s});
        items.last().lastBackup = {};
        QVERIFY(healthPhrases(items, now).first().endsWith(u"without a backup"));
    }

    void fluxIsNotHealthyWhileAControllerIsDown()
    {
        const QList<HealthItem> items {{.kind = HealthKind::Flux, .name = {}},
            {.kind = HealthKind::Workload,
                .name = u"flux-system/source-controller"_s,
                .state = HealthState::Failed}};
        QCOMPARE(healthPhrases(items, {}), QStringList {u"Flux: failed"_s});
    }

    void aVolumeWithoutAPvcDoesNotAgeTheBackups()
    {
        HealthItem used {HealthKind::Volume, u"wiki/data"_s};
        HealthItem replaced {HealthKind::Volume, u"pvc-e49a13be"_s};
        used.lastBackup = QDateTime::fromSecsSinceEpoch(90'000);
        replaced.lastBackup = QDateTime::fromSecsSinceEpoch(1'000);
        QCOMPARE(backupSummaryOf({used, replaced}).oldest, used.lastBackup);
    }
};

QTEST_GUILESS_MAIN(TestRootCauses)

} // namespace tst_rootcauses

#include "tst_rootcauses.moc"
