// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Seeded histories of a cluster with data: edits, migrations, deploys, kills, lost VMs, failed
// backups, destroys and redeploys. Whatever fails, Castello's own steps lose no data and no quorum
// unless the confirmed plan said so, and a deploy that succeeds leaves an API server that answers.
// Exit code 0 means that VMs, Git and pods match the castle, and a failed run names each machine
// that it leaves stopped or cordoned.
// CASTELLO_HISTORIES sets their number, and CASTELLO_SEED runs one.

#include "backends/engine/flux/workloads.h"
#include "model/providers/providerkind.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/engine/volumes/datacopies.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/shard.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

namespace tst_histories {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kEpisodes = 4;
const QString kClaim = u"shop/data-1"_s;

Castle randomCastle(QRandomGenerator &random)
{
    Castle castle = DataStage::dataCastle(random.bounded(1, 4));
    castle.apps.clear();
    hostsOf(castle.providers.first()) = {u"pve2"_s};
    castle.components.backups->hasSnapshotController = false;
    castle.components.longhorn->replicas = random.bounded(1, castle.groups[1].count + 1);
    castle.groups[0].count = random.bounded(3) == 0 ? 1 : 3;
    if (random.bounded(3) == 0) { // the control planes hold data, too
        castle.cluster.workloadsOnControlPlanes = true;
        castle.groups[0].dataDisks = castle.groups[1].dataDisks;
    }
    return castle;
}

/// What the lab has at one moment. None of the client's code is used to find out.
struct Facts
{
    QStringList volumesWithData;
    qsizetype members = 0;
    bool hasQuorum = false;
    bool isServing = false;
};

class History
{
public:
    explicit History(int seed)
        : m_random(quint32(seed))
        , m_stage(1, randomCastle(m_random))
    {
        log << u"%1 control planes, %2 workers, %3 replicas"_s.arg(controlPlanes().count)
                   .arg(workers().count)
                   .arg(m_stage.castle.components.longhorn->replicas);
        m_stage.confirmed = [this](const Plan &plan) { m_plan = plan; };
    }

    void playEpisode()
    {
        if (oneIn(3)) {
            haveAccident();
        }
        if (oneIn(5)) {
            destroy();
        } else {
            edit();
        }
        if (oneIn(3)) {
            deploy(true);
        }
        deploy(false);
    }

    /// One machine or a whole group, live or offline, sometimes together with other trouble.
    void playMigration()
    {
        Group &group = oneIn(2) ? controlPlanes() : workers();
        const HostRef other {u"home"_s, u"pve2"_s};
        if (oneIn(2)) {
            group.hosts = {other};
        } else {
            group.overrides[1].host = other;
        }
        const bool isOffline = oneIn(2);
        for (auto &[vmid, vm] : m_stage.universe.world.vms) {
            if (isOffline) {
                vm.config[u"cpu"_s] = u"host"_s;
            }
        }
        std::ranges::transform(
            machinesOf(m_stage.castle), std::back_inserter(m_stage.migrations), &Machine::id);
        log << u"%1 migrates %2"_s.arg(group.key, isOffline ? u"offline"_s : u"live"_s);
        if (oneIn(3)) {
            playEpisode();
            return;
        }
        deploy(true);
        deploy(false);
    }

    /// A change that restarts machines meets trouble from outside, and is deployed again after it.
    void playTrouble()
    {
        lab::Universe &universe = m_stage.universe;
        const auto soon = std::chrono::seconds(m_random.bounded(1, 120));
        Group &group = oneIn(2) ? controlPlanes() : workers();
        group.memory.count += 512;
        log << u"more memory for "_s + group.key;
        switch (m_random.bounded(7)) {
        case 0:
            log << u"Proxmox VE loses its quorum"_s;
            universe.scheduler.after(soon,
                [&universe] { universe.world.quorumReturns = universe.scheduler.now() + 20min; });
            break;
        case 1:
            hinderMigration(group, true);
            break;
        case 2:
            hinderMigration(group, false);
            break;
        case 3:
            log << u"Longhorn's webhook is absent, and a worker is removed"_s;
            workers().overrides.clear();
            workers().count = std::max(1, workers().count - 1);
            if (lab::TalosCluster *living = m_stage.living()) {
                living->objects.longhornWebhookReturns = universe.scheduler.now() + soon * 3;
            }
            break;
        case 4:
            if (lab::TalosCluster *living = m_stage.living();
                living && !living->kubernetes.members().isEmpty()) {
                const auto &members = living->kubernetes.members();
                const QString name = members.at(m_random.bounded(members.size())).info.name;
                log << name + u" is cordoned"_s;
                living->kubernetes.setUnschedulable(name, true);
            }
            break;
        case 5:
            log << u"Ctrl+C"_s;
            m_cancelAfter = soon;
            break;
        default:
            editInGit();
        }
        deploy(false);
        m_stage.pass(25min);
        deploy(false);
    }

    QStringList log;
    QStringList violations;
    int successes = 0;

private:
    bool oneIn(int chances) { return m_random.bounded(chances) == 0; }
    Group &controlPlanes() { return m_stage.castle.groups[0]; }
    Group &workers() { return m_stage.castle.groups[1]; }

    void toggleAddresses(Group &group, const QString &one, const QString &other)
    {
        AddressList &range = group.addresses[u"lan"_s];
        range = parsed<AddressRange>(range == parsed<AddressRange>(one) ? other : one);
        log << u"new addresses for "_s + group.key;
    }

    void edit()
    {
        QList<TalosPatch> &patches = controlPlanes().patches;
        if (!patches.isEmpty() && !oneIn(3)) {
            patches.clear();
            log << u"the bad patch is removed"_s;
            return;
        }
        switch (m_random.bounded(9)) {
        case 0:
            patches = {crashingApiServerPatch()};
            log << u"a bad patch"_s;
            break;
        case 1:
            controlPlanes().count = 4 - controlPlanes().count;
            log << u"%1 control planes"_s.arg(controlPlanes().count);
            break;
        case 2:
            toggleAddresses(controlPlanes(),
                u"192.168.1.151-192.168.1.154"_s,
                u"192.168.1.201-192.168.1.204"_s);
            break;
        case 3:
            toggleAddresses(
                workers(), u"192.168.1.155-192.168.1.179"_s, u"192.168.1.180-192.168.1.199"_s);
            break;
        case 4: {
            Group &group = oneIn(2) ? controlPlanes() : workers();
            group.memory.count += 512;
            log << u"more memory for "_s + group.key;
            break;
        }
        case 5:
            workers().overrides.clear();
            if (workers().count > 1) {
                const int number = m_random.bounded(1, workers().count + 1);
                workers().overrides[number].absent = true;
                log << u"worker-%1 is absent"_s.arg(number);
            }
            break;
        case 6:
            workers().id += u'x';
            log << u"the workers are replaced"_s;
            break;
        default:
            workers().overrides.clear();
            workers().count = m_random.bounded(1, 4);
            log << u"%1 workers"_s.arg(workers().count);
        }
    }

    void hinderMigration(Group &group, bool isByHa)
    {
        group.overrides[1].host = HostRef {u"home"_s, u"pve2"_s};
        m_stage.migrations << machineId(castleIdOrRehearsalId(m_stage.castle), group.id, 1);
        lab::World &world = m_stage.universe.world;
        for (auto &[vmid, vm] : world.vms) {
            if (isByHa) {
                world.ha.add(vmid);
                world.ha.prefer(vmid, u"pve"_s);
            } else {
                vm.snapshots.insert(u"before"_s, {vm.config, {}, {}, 0});
                vm.parentSnapshot = u"before"_s;
            }
        }
        log << (isByHa ? u"a migration against an HA rule"_s : u"a migration with snapshots"_s);
    }

    /// The user changes the replicas in Git; the castle changes the image, and maybe the replicas.
    void editInGit()
    {
        App &page = m_stage.castle.apps[u"page"_s];
        page.image = u"page:1"_s;
        deploy(false);
        const QString path = u"apps/tazlab/page/page.yaml"_s;
        QByteArray text
            = m_stage.wait(fetchWorkloads(m_stage.open(), {})).value().branch.value(path);
        if (!text.isEmpty()) {
            Person(m_stage.open()->workloads->remote.url)
                .change({{path, text.replace("replicas: 1", "replicas: 2")}});
        }
        page.image = u"page:2"_s;
        page.replicas = oneIn(2) ? 3 : 1;
        log << u"2 replicas in Git, %1 in the castle"_s.arg(page.replicas);
    }

    void haveAccident()
    {
        auto &vms = m_stage.universe.world.vms;
        if (vms.empty()) {
            return;
        }
        auto &[key, vm] = *std::next(vms.begin(), m_random.bounded(int(vms.size())));
        const int vmid = key;
        const bool isLost = !oneIn(3);
        log << vm.name() + (isLost ? u" is lost"_s : u" is switched off"_s);
        if (isLost) {
            m_stage.universe.world.removeVm(vmid);
        } else {
            m_stage.universe.guests.poweredOff(vmid);
            vm.isRunning = false;
        }
        m_stage.pass(std::chrono::seconds(m_random.bounded(5, 120)));
    }

    [[nodiscard]] Facts facts()
    {
        const lab::TalosCluster *living = m_stage.living();
        if (living == nullptr) {
            return {};
        }
        QStringList volumes = living->volumes.all().keys();
        volumes.removeIf(
            [&](const QString &it) { return machinesWithData(m_stage, *living, it).isEmpty(); });
        return {
            volumes, living->etcd.members().size(), living->etcd.hasQuorum(), living->isServing};
    }

    [[nodiscard]] bool hasJoinedMachine() const
    {
        return std::ranges::any_of(m_stage.universe.guests.machines(), [](const auto &entry) {
            return entry.second->disk().hasKubeletCertificate
                && entry.second->stage() == lab::TalosMachine::Stage::Running;
        });
    }

    [[nodiscard]] bool hasUnusableDisk()
    {
        const lab::TalosCluster *living = m_stage.living();
        return living != nullptr
            && std::ranges::any_of(
                lab::longhornObjects(living->objects, u"Node"_s), [](const QJsonObject &object) {
                    return QJsonDocument(object).toJson().contains("DiskFilesystemChanged");
                });
    }

    void require(bool holds, const QString &violation)
    {
        if (!holds && !violations.contains(violation)) {
            violations << violation;
        }
    }

    /// A single control plane is down while the plan changes it.
    void compare(const Facts &before, const Facts &now)
    {
        const bool isLossAccepted = m_plan.allowsDataLoss && m_plan.lostVolumes().contains(kClaim);
        for (const QString &volume : before.volumesWithData) {
            require(now.volumesWithData.contains(volume) || isLossAccepted,
                u"a volume lost its last copy"_s);
        }
        require(
            now.hasQuorum || !before.hasQuorum || before.members == 1, u"etcd lost its quorum"_s);
    }

    /// The names of the stopped VMs and the cordoned nodes.
    QSet<QString> outOfService()
    {
        QSet<QString> names;
        const lab::TalosCluster *living = m_stage.living();
        for (const auto &[vmid, vm] : m_stage.universe.world.vms) {
            const lab::KubernetesNode *member
                = living ? living->kubernetes.findNode(vm.name()) : nullptr;
            if (!vm.isRunning || (member != nullptr && member->isUnschedulable)) {
                names.insert(vm.name());
            }
        }
        return names;
    }

    void requireMatch()
    {
        const auto &vms = m_stage.universe.world.vms;
        const QList<Machine> machines = machinesOf(m_stage.castle);
        require(
            std::ssize(vms) == machines.size(), u"exit code 0 with other VMs than the castle's"_s);
        for (const Machine &machine : machines) {
            const auto matches = [&machine](const auto &entry) {
                const lab::Vm &vm = entry.second;
                return vm.config.value(u"smbios1"_s)
                           .contains(machine.id.uuid.toString(QUuid::WithoutBraces))
                    && vm.isRunning
                    && vm.config.value(u"memory"_s).toLongLong() == machine.memory.count;
            };
            require(std::ranges::any_of(vms, matches),
                u"exit code 0, but a VM differs: "_s + machine.name);
        }
        for (const auto &[name, app] : m_stage.castle.apps.asKeyValueRange()) {
            const auto isCurrent
                = [&](const lab::Pod &pod) { return pod.app == name && pod.image == app.image; };
            require(std::ranges::count_if(m_stage.living()->kubernetes.pods(), isCurrent)
                    >= app.replicas,
                u"exit code 0, but Git or the pods differ from the castle"_s);
        }
    }

    /// True if Castello would exit with 0.
    bool run(Plan::Purpose purpose, bool isKilled)
    {
        m_plan = {};
        const Blow blow = oneIn(2) ? Blow::DeathBeforeCall : Blow::DeathAfterCall;
        Moment moment(
            m_stage, blow, isKilled ? m_random.bounded(30, 100 << m_random.bounded(4)) : 0);
        std::stop_source stop;
        const std::stop_callback death(moment.stop(), [&stop] { stop.request_stop(); });
        if (const auto delay = std::exchange(m_cancelAfter, {})) {
            m_stage.universe.scheduler.after(*delay, [stop]() mutable { stop.request_stop(); });
        }
        QSet<QString> inService;
        for (const auto &[vmid, vm] : m_stage.universe.world.vms) {
            inService.insert(vm.name());
        }
        inService -= outOfService();
        const auto outcome = m_stage.run(purpose, stop.get_token());
        moment.settle();
        require(outcome.has_value(), u"a run never ended"_s);
        const bool isDone = outcome && *outcome && (*outcome)->isComplete() && !moment.hasCome();
        QString result = u"done"_s;
        if (moment.hasCome()) {
            result = u"killed at "_s + moment.what().left(80);
        } else if (outcome && !*outcome) {
            result = outcome->error().message;
        } else if (outcome && !isDone) {
            result = u"cancelled"_s;
            for (const auto &[step, error] : (*outcome)->run.rootFailures.mid(0, 1)) {
                result = step + u": "_s + error.toString();
            }
            QString warnings;
            for (const auto &warning : (*outcome)->run.warnings) {
                warnings += warning.second;
            }
            for (const QString &name :
                purpose == Plan::Purpose::Deploy ? outOfService() & inService : QSet<QString>()) {
                require(warnings.contains(name + u" may be left"_s),
                    name + u" is left out of service without a word"_s);
            }
        } else if (isDone && purpose == Plan::Purpose::Deploy && (*outcome)->objection.isEmpty()) {
            requireMatch();
        }
        log << (purpose == Plan::Purpose::Deploy ? u"deploy: "_s : u"destroy: "_s) + result;
        successes += isDone ? 1 : 0;
        return isDone;
    }

    void deploy(bool isKilled)
    {
        m_stage.allowsDataLoss = oneIn(2);
        m_stage.everySecond = [this, before = facts()]() mutable {
            const Facts now = facts();
            compare(std::exchange(before, now), now);
        };
        const bool hadCluster = hasJoinedMachine();
        const bool couldAskLonghorn = facts().isServing; // else the next plan finds such a disk
        const int bootstraps = m_stage.universe.guests.bootstrapCount();
        const bool isDone = run(Plan::Purpose::Deploy, isKilled);
        require(!hadCluster || m_stage.universe.guests.bootstrapCount() == bootstraps,
            u"an empty cluster replaced one whose machines still ran"_s);
        m_stage.everySecond = {};
        require(!isDone || facts().isServing, u"no API server answers after a successful deploy"_s);
        m_stage.pass(1min);
        require(!isDone || facts().isServing,
            u"no API server answers a minute after a successful deploy"_s);
        require(!isDone || !couldAskLonghorn || !hasUnusableDisk(),
            u"Longhorn cannot use the disk of a recreated machine"_s);
        if (isDone && m_backedUp) {
            require(m_stage.first[kClaim] == *m_backedUp,
                u"the redeployed volume lacks the data of its last backup"_s);
        }
        if (isDone || !m_stage.universe.world.vms.empty()) {
            m_backedUp.reset();
        }
    }

    void destroy()
    {
        const bool failsBackup = oneIn(3);
        if (failsBackup) {
            m_stage.universe.guests.mishaps.add(
                oneIn(2) ? lab::Mishap::BackupTargetFull : lab::Mishap::BackupTargetAway);
            log << u"backups fail"_s;
        }
        const bool hadData = !facts().volumesWithData.isEmpty();
        QByteArray content; // including what a pod wrote just before it ended
        m_stage.everySecond = [this, &content] {
            if (const lab::TalosCluster *living = m_stage.living();
                living != nullptr && !living->volumes.all().isEmpty()) {
                content = living->volumes.all().first().content;
            }
        };
        const bool isDone = run(Plan::Purpose::Destroy, oneIn(4));
        m_stage.everySecond = {};
        m_stage.universe.guests.mishaps = {};
        m_stage.pass(10s);
        const auto promisesBackup
            = [](const VolumeChange &it) { return it.fate == VolumeChange::Fate::BackedUp; };
        if (!hadData || !facts().volumesWithData.isEmpty()) {
            return;
        }
        require(!m_plan.volumes.isEmpty(), u"a destroy lost a volume that its plan did not name"_s);
        if (std::ranges::any_of(m_plan.volumes, promisesBackup)) {
            require(std::ranges::contains(m_stage.stored(), content, &lab::StoredBackup::content),
                u"a destroy lost data that its plan promised to back up"_s);
            m_backedUp = isDone ? std::optional(content) : std::nullopt;
        }
    }

    QRandomGenerator m_random;
    DataStage m_stage;
    std::optional<std::chrono::seconds> m_cancelAfter; ///< for the next run
    Plan m_plan; ///< of the current run
    std::optional<QByteArray> m_backedUp; ///< by a destroy, until the next deploy
};

} // namespace

class TestHistories : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void loseNothing_data()
    {
        QTest::addColumn<int>("seed");
        if (const int only = qEnvironmentVariableIntValue("CASTELLO_SEED"); only > 0) {
            QTest::newRow(QByteArray::number(only)) << only;
            return;
        }
        const int count = qEnvironmentVariable("CASTELLO_HISTORIES", u"200"_s).toInt();
        Shard shard;
        for (int seed = 1; seed <= count; ++seed) {
            shard.addRow(QByteArray::number(seed), seed);
        }
    }

    void loseNothing()
    {
        QFETCH(const int, seed);
        History history(seed);
        for (int i = 0; i < kEpisodes && history.violations.isEmpty(); ++i) {
            history.playEpisode();
        }
        if (seed % 2 == 1 && history.violations.isEmpty()) {
            history.playMigration();
        } else if (history.violations.isEmpty()) {
            history.playTrouble();
        }
        QVERIFY2(history.violations.isEmpty(),
            qPrintable((history.violations + history.log).join(u'\n').left(3500)));
        m_successes += history.successes;
        ++m_histories;
    }

    // A client that refuses everything would lose nothing either.
    void cleanupTestCase()
    {
        qInfo("%d runs succeeded in %d histories", m_successes, m_histories);
        QVERIFY(m_histories < 10 || m_successes >= m_histories);
    }

private:
    int m_successes = 0;
    int m_histories = 0;
};

QTEST_GUILESS_MAIN(TestHistories)

} // namespace tst_histories

#include "tst_histories.moc"
