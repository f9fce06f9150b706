// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/machine.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "qml/diagram/content/machineitems.h"
#include "qml/diagram/itemtip.h"
#include "qml/diagram/scenebuilder.h"
#include "qml/workspace/pendingedits.h"
#include "tests/qml/diagram/scenefaults.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/places.h"

#include <QLineF>
#include <QTest>

namespace tst_scenebuilder {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const HostRef kPve {u"home"_s, u"pve"_s};

struct Picture
{
    Castle castle = CastleBuilder().castle();
    CanvasLayout layout;
    LiveState live;
    QList<Diagnostic> diagnostics;
    [[nodiscard]] Scene scene() const { return buildScene({castle, layout, live, diagnostics}); }
};

MachineId idOf(const Castle &castle, const QString &name)
{
    for (const Machine &machine : machinesOf(castle)) {
        if (machine.name == name) {
            return machine.id;
        }
    }
    return {};
}

QStringList titlesOf(const Scene &scene, CanvasLook::Shape shape)
{
    QStringList titles;
    for (const CanvasItem &item : scene.items) {
        if (item.shape == shape) {
            titles.append(item.title);
        }
    }
    return titles;
}

ObservedVm vmOn(const HostRef &host, const QString &name, int cores)
{
    ObservedVm vm;
    vm.host = host;
    vm.name = name;
    vm.isRunning = true;
    vm.cores = cores;
    vm.memory = Mebibytes::fromGibibytes(8);
    return vm;
}

/// Every machine runs where the castle says.
void deploy(Picture &picture)
{
    WorldView view;
    for (const Machine &machine : machinesOf(picture.castle)) {
        view.ownership.ours.insert(machine.id, vmOn(machine.host, machine.name, machine.cores));
        view.world.machines[machine.id].isReady = true;
    }
    picture.live.publish({view});
    picture.live.setDeployed(picture.castle);
}

} // namespace

class TestSceneBuilder : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theSample();
    void aGatewayElsewhereIsToldInFull();
    void aReplicaIsDrawnAsItLivesInItsCloud();
    void theSamplesLinesMeanSomething();
    void appsHangFromTheirWayIn();
    void anEmptyCastleIsEmpty();
    void hostsThatNobodyUsesAreDrawn();
    void groupsWithoutHostsAreNotPlaced();
    void aGroupOnTwoHostsIsOneRow();
    void aMachineAboveOneOtherHasAStraightLine();
    void noTwoHeadersShareAKey();
    void machinesThatLeaveAreStillDrawn();
    void capacityWithoutAWorld();
    void capacityOfAHost();
    void capacityCountsOnlyTheProvidersStorage();
    void problemsMarkTheirItems();
    void nothingOverlaps_data();
    void nothingOverlaps();
    void placesOfAPersonWin();
    void automaticItemsKeepClearOfPlacedOnes();
    void sameInputSameScene();
    void aMachineIsDrawnWhereItRuns();
    void editsAreMarkedWithoutAPlan();
    void anUnreadVmIsNoPendingEdit();
    void survivalFollowsThePlacement();
    void aSmallEditMovesLittle();
    void aReleasedLayoutGivesATidyPicture();
};

void TestSceneBuilder::theSample()
{
    const Scene scene = Picture().scene();
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Service),
        (QStringList {u"ephemeral-castle"_s, u"tazlab-k8s"_s, u"Flux"_s, u"Longhorn"_s}));
    QCOMPARE(
        titlesOf(scene, CanvasLook::Shape::Row), (QStringList {u"controlplane"_s, u"worker"_s}));
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Machine).size(), 6);
    QCOMPARE(scene.find(u"cluster.endpoint"_s)->title, u"API VIP 192.168.1.150"_s);
    const CanvasItem *worker = scene.find(u"groups.worker.machines.worker-2"_s);
    QCOMPARE(worker->detail, u"192.168.1.156"_s);
    QCOMPARE(worker->footer, u"100 GiB"_s);
    QCOMPARE(scene.find(u"groups.worker"_s)->count, 3);
    QCOMPARE(scene.find(u"networks.lan"_s)->detail, u"192.168.1.0/24"_s);
    QCOMPARE(scene.find(u"networks.lan"_s)->lines,
        (QStringList {u"gateway 192.168.1.1"_s, u"bridge vmbr0"_s}));
}

void TestSceneBuilder::aReplicaIsDrawnAsItLivesInItsCloud()
{
    Picture picture;
    picture.castle = CastleBuilder().allComponents().withCloud().castle();
    picture.castle.groups[1].overrides[2].cores = 1;
    picture.castle.networks[u"storage"_s].cidr = parsed<Cidr>(u"10.0.0.0/24"_s);
    picture.castle.components.backups = Backups {u"nfs://nas:/castle"_s};
    QCOMPARE(titlesOf(picture.scene(), CanvasLook::Shape::Host), QStringList {u"pve"_s});
    picture.live.setCloud(u"cloud"_s);
    const Scene scene = picture.scene();
    QCOMPARE(scene.find(u"groups.worker.machines.worker-1"_s)->detail, u"t3.xlarge"_s);
    QCOMPARE(scene.find(u"groups.worker.machines.worker-2"_s)->detail, u"t3.large"_s);
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Host), QStringList {u"eu-central-1a"_s});
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Area).first(2),
        (QStringList {u"Region eu-central-1"_s, u"VPC"_s}));
    QCOMPARE(linesOf(scene).filter(u"> cluster.endpoint"_s).size(), 6);
    for (const QString &leftOut :
        {u"components.metallb"_s, u"networks.storage"_s, u"components.backups"_s}) {
        QVERIFY2(!scene.find(leftOut), qPrintable(leftOut));
    }
}

void TestSceneBuilder::aGatewayElsewhereIsToldInFull()
{
    Picture picture;
    picture.castle.networks[u"lan"_s].gateway = IpAddress::parse(u"10.0.0.1"_s).value();
    QVERIFY(picture.scene().find(u"networks.lan"_s)->lines.contains(u"gateway 10.0.0.1"_s));
}

void TestSceneBuilder::theSamplesLinesMeanSomething()
{
    const QStringList lines = linesOf(Picture().scene());
    QCOMPARE(lines.filter(u"> networks.lan"_s).size(), 6);
    QVERIFY(lines.contains(u"gitops.workloads > versions.flux"_s));
    QCOMPARE(lines.size(), 7);
}

void TestSceneBuilder::appsHangFromTheirWayIn()
{
    Picture picture;
    picture.castle = CastleBuilder().allComponents().castle();
    picture.castle.apps = {{u"blog"_s, App {u"blog:1"_s, u"blog.example.org"_s}},
        {u"cache"_s, App {u"redis:8"_s, {}}}};
    const Scene scene = picture.scene();
    QCOMPARE(linesOf(scene).filter(u"components.traefik >"_s),
        QStringList {u"components.traefik > apps.blog"_s});
    QCOMPARE(firstFault(scene), QString());
}

void TestSceneBuilder::anEmptyCastleIsEmpty()
{
    Picture picture;
    picture.castle = {};
    QVERIFY(picture.scene().items.isEmpty());
}

void TestSceneBuilder::hostsThatNobodyUsesAreDrawn()
{
    Picture picture;
    picture.castle.groups.clear();
    proxmoxOf(picture.castle.providers[u"home"_s]).hosts = {u"pve2"_s};
    const Scene scene = picture.scene();
    const CanvasItem *host = scene.find(u"providers.home.hosts.pve2"_s);
    QVERIFY(host);
    QCOMPARE(host->detail, u"No machines"_s);
}

void TestSceneBuilder::groupsWithoutHostsAreNotPlaced()
{
    Picture picture;
    picture.castle.groups[1].hosts.clear();
    const Scene scene = picture.scene();
    const CanvasItem *machine = scene.find(u"groups.worker.machines.worker-1"_s);
    QVERIFY(machine);
    QCOMPARE(machine->container, QString(kUnplacedKey));
    QCOMPARE(scene.find(kUnplacedKey)->path, QString());
}

void TestSceneBuilder::aGroupOnTwoHostsIsOneRow()
{
    Picture picture;
    picture.castle.groups[1].hosts.append({u"home"_s, u"pve2"_s});
    const Scene scene = picture.scene();
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Row).count(u"worker"_s), 1);
    QCOMPARE(scene.find(u"groups.worker"_s)->count, 3);
    QCOMPARE(scene.find(u"groups.worker.machines.worker-2"_s)->container,
        u"providers.home.hosts.pve2"_s);
}

/// A machine may have a host where its group has none, and a group that is gone several hosts.
void TestSceneBuilder::aMachineAboveOneOtherHasAStraightLine()
{
    Picture picture;
    for (Group &group : picture.castle.groups) {
        group.count = 1;
    }
    const Scene scene = picture.scene();
    QCOMPARE(titlesOf(scene, CanvasLook::Shape::Machine).size(), 2);
    QList<qsizetype> pointCounts;
    for (const SceneLine &line : scene.lines) {
        if (line.lane) {
            pointCounts << line.points.size();
        }
    }
    QCOMPARE(pointCounts, QList<qsizetype>({2, 2}));
}

void TestSceneBuilder::noTwoHeadersShareAKey()
{
    Picture picture;
    picture.castle.groups[1].hosts.clear();
    picture.castle.groups[1].overrides[2].host = kPve;
    WorldView view;
    for (int number : {1, 2}) {
        const MachineId gone = machineId(castleIdOrRehearsalId(picture.castle), u"old"_s, number);
        const HostRef host {u"home"_s, u"pve%1"_s.arg(number)};
        view.ownership.ours.insert(gone, vmOn(host, u"old-%1"_s.arg(number), 4));
    }
    picture.live.publish({view});
    QStringList keys;
    for (const CanvasItem &item : picture.scene().items) {
        keys.append(item.key);
    }
    QCOMPARE(keys.count(u"groups.worker"_s), 1);
    QCOMPARE(keys.count(u"groups.old"_s), 1);
    QCOMPARE(keys.removeDuplicates(), 0);
}

void TestSceneBuilder::machinesThatLeaveAreStillDrawn()
{
    Picture picture;
    WorldView view;
    const MachineId gone = machineId(castleIdOrRehearsalId(picture.castle), u"worker"_s, 4);
    view.ownership.ours.insert(gone, vmOn(kPve, u"worker-4"_s, 4));
    picture.live.publish({view});
    const Scene scene = picture.scene();
    const CanvasItem *leaving = scene.find(u"groups.worker.machines.worker-4"_s);
    QVERIFY(leaving);
    QCOMPARE(leaving->state, ItemState::Leaving);
    QCOMPARE(leaving->container, u"providers.home.hosts.pve"_s);
}

void TestSceneBuilder::capacityWithoutAWorld()
{
    const Scene scene = Picture().scene();
    const CanvasItem *host = scene.find(hostPath(kPve));
    QCOMPARE(host->capacity.size(), 3);
    const Capacity &cores = host->capacity.first();
    QVERIFY(!cores.isKnown);
    QCOMPARE(cores.text, u"18"_s); // 3 × 2 + 3 × 4
    QCOMPARE(cores.planned, 0.0);
}

void TestSceneBuilder::capacityOfAHost()
{
    Picture picture;
    WorldView view;
    view.world.hosts.insert(kPve,
        {.cores = 24,
            .memory = Mebibytes::fromGibibytes(32),
            .disk = Mebibytes::fromGibibytes(1000),
            .usedCores = 10,
            .usedMemory = Mebibytes::fromGibibytes(20)});
    view.ownership.ours.insert(idOf(picture.castle, u"worker-1"_s), vmOn(kPve, u"worker-1"_s, 4));
    picture.live.publish({view});
    const Scene scene = picture.scene();
    const QList<Capacity> capacity = scene.find(hostPath(kPve))->capacity;
    QCOMPARE(capacity.at(0).others, 6.0 / 24); // 10 in use, 4 of them ours
    QCOMPARE(capacity.at(0).ours, 4.0 / 24);
    QCOMPARE(capacity.at(0).planned, 14.0 / 24); // 18 asked for, 4 there
    QVERIFY(!capacity.at(0).isExceeded);
    QCOMPARE(capacity.at(0).text, u"24 of 24"_s);
    QCOMPARE(capacity.at(1).text, u"48 of 32 GiB"_s);
    QVERIFY(capacity.at(1).isExceeded); // 12 + 8 + 28 of 32 GiB
    QVERIFY(capacity.at(1).others + capacity.at(1).ours + capacity.at(1).planned <= 1.0);
}

void TestSceneBuilder::capacityCountsOnlyTheProvidersStorage()
{
    Picture picture;
    for (Group &group : picture.castle.groups) {
        group.proxmox.storage = u"nvme"_s;
    }
    Group &workers = picture.castle.groups[1];
    workers.dataDisks[u"data"_s] = Mebibytes::fromGibibytes(7);
    workers.diskOptions[u"data"_s].storage
        = proxmoxOf(picture.castle.providers.first()).diskStorage;
    QCOMPARE(picture.scene().find(hostPath(kPve))->capacity.at(2).text, u"21 GiB"_s);
}

void TestSceneBuilder::problemsMarkTheirItems()
{
    Picture picture;
    Diagnostic warning;
    warning.severity = Severity::Warning;
    warning.subject = u"groups.worker.addresses.lan"_s;
    warning.summary = u"narrow"_s;
    Diagnostic error = warning;
    error.severity = Severity::Error;
    error.summary = u"wrong"_s;
    Diagnostic provider = error;
    provider.subject = u"providers.home.pool"_s;
    picture.diagnostics = {warning, error, provider};
    const Scene scene = picture.scene();
    QCOMPARE(scene.find(u"groups.worker"_s)->problem, CanvasLook::Problem::Error);
    QCOMPARE(scene.find(u"groups.worker"_s)->problemText, u"narrow\nwrong"_s);
    QCOMPARE(scene.find(u"groups.controlplane"_s)->problem, CanvasLook::Problem::None);
    QCOMPARE(scene.find(hostPath(kPve))->problem, CanvasLook::Problem::Error);
}

void TestSceneBuilder::nothingOverlaps_data()
{
    QTest::addColumn<int>("workers");
    QTest::addColumn<int>("hosts");
    QTest::newRow("a few on one host") << 3 << 1;
    QTest::newRow("none") << 0 << 1;
    QTest::newRow("many on one host") << 200 << 1;
    QTest::newRow("on seven hosts") << 40 << 7;
}

void TestSceneBuilder::nothingOverlaps()
{
    QFETCH(int, workers);
    QFETCH(int, hosts);
    Picture picture;
    picture.castle = CastleBuilder().workers(workers).allComponents().castle();
    for (int i = 1; i < hosts; ++i) {
        picture.castle.groups[1].hosts.append({u"home"_s, u"pve%1"_s.arg(i)});
    }
    Network second = picture.castle.networks.value(u"lan"_s);
    second.cidr = parsed<Cidr>(u"10.0.0.0/24"_s);
    picture.castle.networks.insert(u"storage"_s, second);
    QCOMPARE(firstFault(picture.scene()), QString());
}

void TestSceneBuilder::placesOfAPersonWin()
{
    Picture picture;
    picture.castle.groups[1].hosts.append({u"home"_s, u"pve2"_s});
    const QString second = u"providers.home.hosts.pve2"_s;
    picture.layout.positions = {{u"components.longhorn"_s, {900, 300}},
        {u"gitops.workloads"_s, {-40, -200}},
        {second, {0, 0}},
        {hostPath(kPve), {1, 0}}};
    const Scene scene = picture.scene();
    QCOMPARE(scene.find(u"components.longhorn"_s)->area.topLeft(), QPointF(900, 300));
    QCOMPARE(scene.find(u"gitops.workloads"_s)->area.topLeft(), QPointF(-40, -200));
    QVERIFY(scene.find(second)->area.right() < scene.find(hostPath(kPve))->area.left());
}

void TestSceneBuilder::automaticItemsKeepClearOfPlacedOnes()
{
    Picture picture;
    const QRectF longhorn = picture.scene().find(u"components.longhorn"_s)->area;
    picture.layout.positions = {{u"versions.flux"_s, longhorn.topLeft()}};
    QCOMPARE(firstFault(picture.scene()), QString());
    QVERIFY(picture.scene().find(u"components.longhorn"_s)->area != longhorn);
}

void TestSceneBuilder::sameInputSameScene()
{
    const Picture picture;
    QVERIFY(picture.scene() == picture.scene());
}

void TestSceneBuilder::aMachineIsDrawnWhereItRuns()
{
    Picture picture;
    deploy(picture);
    picture.castle.groups[1].overrides[2].host = {u"home"_s, u"pve2"_s};
    QCOMPARE(
        picture.scene().find(u"groups.worker.machines.worker-2"_s)->detail, u"moves from pve"_s);
    picture.live.setDeployed(picture.castle); // without the migration
    const CanvasItem machine = *picture.scene().find(u"groups.worker.machines.worker-2"_s);
    QCOMPARE(machine.container, hostPath(kPve));
    QCOMPARE(machine.state, ItemState::Running); // no deploy would change it
    QCOMPARE(machine.problem, CanvasLook::Problem::Warning);
    QVERIFY(itemTip(machine).contains(u"places it on pve2"));
}

void TestSceneBuilder::anUnreadVmIsNoPendingEdit()
{
    Picture picture;
    deploy(picture);
    WorldView view = *picture.live.world();
    view.world.vms = {view.ownership.ours.take(machinesOf(picture.castle).first().id)};
    view.world.vms.first().trouble = u"its host is offline"_s;
    picture.live.publish({view});
    QVERIFY(pendingEdits(picture.castle, picture.live).isEmpty());
}

void TestSceneBuilder::editsAreMarkedWithoutAPlan()
{
    Picture picture;
    picture.castle.apps[u"blog"_s].image = u"blog:1"_s;
    QVERIFY(pendingEdits(picture.castle, picture.live).isEmpty());
    deploy(picture);
    const Castle deployed = picture.castle;
    picture.castle.apps[u"blog"_s].replicas = 3;
    picture.castle.apps[u"wiki"_s].image = u"wiki:1"_s;
    QCOMPARE(
        summaryOf(pendingEdits(picture.castle, picture.live)), u"~ blog replicas 1 → 3   + wiki"_s);
    picture.castle.groups[0].cores = 8;
    picture.castle.groups[1].count = 4;

    const Scene scene = picture.scene();
    QCOMPARE(scene.find(u"apps.blog"_s)->state, ItemState::Changing);
    QCOMPARE(scene.find(u"apps.wiki"_s)->state, ItemState::Planned);
    QCOMPARE(
        scene.find(u"groups.controlplane.machines.controlplane-1"_s)->state, ItemState::Changing);
    QCOMPARE(scene.find(u"groups.worker.machines.worker-3"_s)->state, ItemState::Running);
    QCOMPARE(scene.find(u"groups.worker.machines.worker-4"_s)->state, ItemState::Planned);
    QVERIFY(pendingEdits(deployed, picture.live).isEmpty());
    picture.live.publish({WorldView()}); // destroyed
    QVERIFY(pendingEdits(picture.castle, picture.live).isEmpty());
}

void TestSceneBuilder::survivalFollowsThePlacement()
{
    QCOMPARE(survivableFailures({3}), 0);
    QCOMPARE(survivableFailures({1, 2}), 0);
    QCOMPARE(survivableFailures({1, 1, 1}), 1);
    QCOMPARE(survivableFailures({1, 1, 1, 1}), 1);
    QCOMPARE(survivableFailures({1, 2, 2}), 1);
    QCOMPARE(survivableFailures({1, 1, 1, 1, 1}), 2);

    Picture picture;
    deploy(picture);
    picture.castle.groups[0].hosts = {kPve, {u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
    picture.live.setDeployed(picture.castle); // without the migrations
    QCOMPARE(picture.scene().find(u"groups.controlplane"_s)->footer, u"no host redundancy"_s);
    deploy(picture);
    QVERIFY(picture.scene().find(u"groups.controlplane"_s)->footer.startsWith(u"can lose 1 host"));
}

void TestSceneBuilder::aSmallEditMovesLittle()
{
    Picture picture;
    const Scene before = picture.scene();
    ++picture.castle.groups[1].count;
    const Scene after = picture.scene();
    for (const CanvasItem &item : before.items) {
        if (item.shape == CanvasLook::Shape::Machine || item.isFree()) {
            QCOMPARE(after.find(item.key)->area, item.area);
        }
    }
}

void TestSceneBuilder::aReleasedLayoutGivesATidyPicture()
{
    Picture picture;
    const Scene automatic = picture.scene();
    picture.layout
        = readLayout(sourcePath(u"tests/data/released/f583555/window/home.castle.layout.json"_s))
              .value();
    QCOMPARE(picture.layout.formerPositions.size(), 3);
    QVERIFY(picture.scene() == automatic);
}

QTEST_GUILESS_MAIN(TestSceneBuilder)

} // namespace tst_scenebuilder

#include "tst_scenebuilder.moc"
