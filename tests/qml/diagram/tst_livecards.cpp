// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What the cards of a deployed castle say about edits, disks and failures.
#include "model/castle/machine.h"
#include "qml/diagram/drawing/drawscene.h"
#include "qml/diagram/scenebuilder.h"
#include "qml/workspace/pendingedits.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_livecards {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const QString kWorker = u"groups.worker.machines.worker-1"_s;

struct Recording : Surface
{
    void box(const QRectF &, double, const QColor &, const Stroke &) override { }
    void line(const QList<QPointF> &, const Stroke &) override { }
    void shape(const QPainterPath &, const QColor &, const Stroke &) override { }
    void icon(const QRectF &, const QString &, const QColor &) override { }
    void text(
        const QRectF &, const QString &text, Lettering, const QColor &, Qt::AlignmentFlag) override
    {
        texts.append(text);
    }

    QStringList texts;
};

/// A castle whose machines all run.
struct Cluster
{
    Cluster()
    {
        castle.apps[u"blog"_s].image = u"blog:1"_s;
        castle.groups[0].hosts
            = {{u"home"_s, u"pve"_s}, {u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
        for (const Machine &machine : machinesOf(castle)) {
            ObservedVm &vm = world.ownership.ours[machine.id];
            vm.host = machine.host;
            vm.isRunning = true;
            world.world.machines[machine.id].isReady = true;
        }
        observe({});
        live.setDeployed(castle);
    }

    void observe(QList<HealthItem> items)
    {
        ClusterSnapshot snapshot {world};
        addCardFacts(snapshot, items);
        items.removeIf([](const HealthItem &item) { return !item.needsAttention(); });
        snapshot.troubles = troubleStates(items, castle);
        snapshot.symptoms = troubleSymptoms(items);
        live.publish(snapshot);
    }

    [[nodiscard]] Scene scene() const { return buildScene({castle, {}, live, {}}); }

    [[nodiscard]] QStringList textsAt(double zoom) const
    {
        Recording surface;
        drawScene(surface, scene(), {.zoom = zoom});
        return surface.texts;
    }

    Castle castle = test::CastleBuilder().castle();
    WorldView world;
    LiveState live;
};

QList<QRectF> areasOf(const Scene &scene)
{
    QList<QRectF> areas;
    std::ranges::transform(scene.items, std::back_inserter(areas), &CanvasItem::area);
    return areas;
}

} // namespace

class TestLiveCards : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aCardNamesItsEditAndNothingMoves()
    {
        Cluster cluster;
        cluster.castle.apps[u"blog"_s].replicas = 2;
        cluster.live.setDeployed(cluster.castle);
        const Scene before = cluster.scene();
        cluster.castle.apps[u"blog"_s].replicas = 3;
        QVERIFY(cluster.textsAt(1).contains(u"replicas 2 → 3"));
        QVERIFY(cluster.textsAt(0.6).contains(u"replicas 2 → 3"));
        QCOMPARE(areasOf(cluster.scene()), areasOf(before));
    }

    void aGroupWithAFailedMachineClaimsNoRedundancy()
    {
        Cluster cluster;
        QCOMPARE(cluster.textsAt(1).filter(u"can lose").size(), 1);
        const Scene before = cluster.scene();
        cluster.observe({{.name = u"controlplane-2"_s,
            .items = {machinePath(machinesOf(cluster.castle).at(1))},
            .state = HealthState::Failed}});
        QCOMPARE(cluster.textsAt(1).filter(u"can lose"), QStringList());
        QVERIFY(cluster.textsAt(1).contains(u"1 of 3 failed"));
        QCOMPARE(areasOf(cluster.scene()), areasOf(before));
        ++cluster.castle.groups[0].cores;
        QVERIFY(cluster.textsAt(1).contains(u"1 of 3 failed"));
    }

    void aCardInTroubleNamesItsSymptomAndNothingMoves()
    {
        Cluster cluster;
        const Scene before = cluster.scene();
        const auto degradedVolume = [](const QString &name) {
            return HealthItem {.kind = HealthKind::Volume,
                .name = name,
                .items = {u"components.longhorn"_s},
                .state = HealthState::Degraded,
                .reason = u"degraded"_s};
        };
        cluster.observe({{.name = u"worker-1"_s,
                             .items = {kWorker},
                             .state = HealthState::Failed,
                             .reason = u"Stopped"_s},
            degradedVolume(u"one"_s),
            degradedVolume(u"other"_s),
            {.kind = HealthKind::Workload,
                .name = u"blog/blog"_s,
                .items = {u"apps.blog"_s},
                .state = HealthState::Degraded,
                .reason = u"MachineDown"_s,
                .words = u"1 of 2 ready"_s}});
        for (const double zoom : {1.0, 0.6, 0.56, 0.47}) {
            QVERIFY(cluster.textsAt(zoom).contains(u"Stopped"));
            QVERIFY(cluster.textsAt(zoom).contains(u"1 of 2 ready"));
        }
        QCOMPARE(cluster.textsAt(1).filter(u"2 volume").size(), 1);
        QCOMPARE(areasOf(cluster.scene()), areasOf(before));
    }

    void noDetailOfANetworkIsCutAtAnyZoom()
    {
        Cluster cluster;
        cluster.castle.networks[u"storage"_s] = cluster.castle.networks.first();
        cluster.castle.networks[u"storage"_s].vlan = 20;
        for (const double zoom : {1.0, 0.69, 0.62, 0.55}) {
            const QStringList texts = cluster.textsAt(zoom).filter(u"VLAN 20");
            QCOMPARE(texts.size(), 1);
            QVERIFY2(!texts.first().endsWith(u'…'), qPrintable(texts.first()));
        }
    }

    void theMetersOfANarrowHostDoNotCutItsDetail()
    {
        Cluster cluster;
        HostCapacity &host = cluster.world.world.hosts[{u"home"_s, u"pve3"_s}];
        host.cores = 8;
        host.memory = Mebibytes {32768};
        cluster.observe({});
        for (const double zoom : {1.0, 0.62}) {
            QVERIFY(cluster.textsAt(zoom).contains(u"RAM"));
            QCOMPARE(cluster.textsAt(zoom).filter(u"VMs:").filter(u"…"), QStringList());
        }
    }

    void anUpgradeCountsItsMachinesInsteadOfNamingThem()
    {
        Cluster cluster;
        ++cluster.castle.groups[0].cores;
        cluster.castle.apps[u"wiki"_s].image = u"wiki:1"_s;
        const QString summary = summaryOf(pendingEdits(cluster.castle, cluster.live));
        QVERIFY2(summary.startsWith(u"+ wiki   ~ 3 machine"), qPrintable(summary));
    }

    void aMachineShowsItsFullestDiskOnlyWhileItIsKnown()
    {
        Cluster cluster;
        QCOMPARE(cluster.scene().find(kWorker)->diskPercent, std::nullopt);
        const auto disk = [](int percent) {
            return HealthItem {
                .kind = HealthKind::Disk, .name = {}, .items = {kWorker}, .usedPercent = percent};
        };
        cluster.observe({disk(70), disk(20)});
        QCOMPARE(cluster.scene().find(kWorker)->diskPercent, 70);
        cluster.observe(
            {disk(70), {.name = u"worker-1"_s, .items = {kWorker}, .state = HealthState::Failed}});
        QCOMPARE(cluster.scene().find(kWorker)->diskPercent, std::nullopt);
    }
};

QTEST_MAIN(TestLiveCards)

} // namespace tst_livecards

#include "tst_livecards.moc"
