// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What looking at a castle again costs its provider, and what it brings, in virtual time.
#include "backends/engine/observation/observer.h"
#include "model/plan/ownership.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/proxmoxover.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_inventory {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPause = 15s; ///< between two looks: longer than the provider's lists lag
constexpr int kWorker = 420;
constexpr int kOtherWorker = 421;

Castle castleOf(int machines)
{
    Castle castle = stageCastle(3, machines - 3);
    castle.groups[1].addresses[u"lan"_s] = parsed<AddressRange>(u"192.168.1.155-192.168.1.229"_s);
    return castle;
}

/// A cluster of which one host is down: the others list its VMs, and cannot ask it.
class LonelyCluster : public HttpTransport
{
public:
    [[nodiscard]] SocketAddress endpoint() const override { return {u"pve2"_s, 8006}; }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token) const override
    {
        return answer(std::move(request));
    }

private:
    static Async<HttpResponse> answer(HttpRequest request)
    {
        if (!request.target.endsWith("/cluster/resources")) {
            co_return HttpResponse {595, u"No route to host"_s, {}, {}};
        }
        const QByteArray list = R"({"data":[{"type":"node","node":"pve1","status":"offline"},
            {"type":"node","node":"pve2","status":"online"},
            {"type":"qemu","node":"pve1","vmid":420,"pool":"tazlab","status":"unknown"}]})";
        co_return HttpResponse {200, u"OK"_s, {}, list};
    }
};

} // namespace

class TestInventory : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aQuietCastleCostsTwoRequests_data();
    void aQuietCastleCostsTwoRequests();
    void changesByHandAreSeenNextTime();
    void seesWhatTheProviderIsAt();
    void aHostThatIsDownTakesNobodyAlong();
    void tellsFailures();

private:
    /// A castle whose VMs run, and the first look at it.
    void deploy(int machines);
    /// The next look; what it asked is in m_asked.
    ObservedWorld look();
    const ObservedVm *seen(int vmid) const;
    QMap<MachineId, ObservedVm> owned() const
    {
        return classifyOwnership(m_site->castleId, m_site->castle.name, m_world.vms).ours;
    }
    lab::Vm &vm(int vmid) { return m_bench->world.vms.at(vmid); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<Site> m_site;
    std::function<Fate(const HttpRequest &)> m_fate;
    QList<QByteArray> m_asked;
    ObservedWorld m_world;
};

void TestInventory::deploy(int machines)
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_bench = std::make_unique<LabBench>();
    m_fate = [](const HttpRequest &) { return Fate::Answered; };
    const Castle castle = castleOf(machines);
    provideImage(*m_bench, castle);
    m_bench->world.hosts[u"pve1"_s].storages[u"vmdata"_s].total *= 10; // there are many disks
    m_site = openStage(*m_bench,
        castle,
        m_folder->path(),
        {m_bench->scheduler,
            m_bench->api,
            [] { return 5ms; },
            [this](const HttpRequest &request) { return m_fate(request); },
            [this](
                const HttpRequest &request) { m_asked << request.method + ' ' + request.target; }});
    const auto run = runOnStage(*m_bench, m_site, Plan::Purpose::Deploy);
    QVERIFY2(run && run->isComplete(), qPrintable(run ? run->words.join(u'\n') : u"no end"_s));
    m_bench->scheduler.advance(kPause);
    const auto world = runInVirtualTime(m_bench->scheduler, observe(m_site, {}, {}));
    QVERIFY(world && *world);
    m_world = (**world)->world;
    QCOMPARE(m_world.vms.size(), machines);
}

ObservedWorld TestInventory::look()
{
    m_bench->scheduler.advance(kPause);
    m_asked.clear();
    const auto world = runInVirtualTime(m_bench->scheduler, observe(m_site, m_world, {}));
    if (!world || !*world) {
        QTest::qFail("the look failed", __FILE__, __LINE__);
        return {};
    }
    return m_world = (**world)->world;
}

const ObservedVm *TestInventory::seen(int vmid) const
{
    const auto it = std::ranges::find(m_world.vms, QString::number(vmid), &ObservedVm::id);
    return it == m_world.vms.cend() ? nullptr : &*it;
}

void TestInventory::aQuietCastleCostsTwoRequests_data()
{
    QTest::addColumn<int>("machines");
    QTest::newRow("6 machines") << 6;
    QTest::newRow("50 machines") << 50;
}

void TestInventory::aQuietCastleCostsTwoRequests()
{
    QFETCH(int, machines);
    deploy(machines);
    const ObservedWorld before = m_world;
    for (int poll = 0; poll < 3; ++poll) {
        QCOMPARE(look(), before);
        QCOMPARE(m_asked,
            (QList<QByteArray> {"GET /api2/json/cluster/resources",
                "GET /api2/json/nodes/pve1/tasks?source=active"}));
    }
    const HostCapacity capacity = m_world.hosts.value({u"home"_s, u"pve1"_s});
    QVERIFY(capacity.isOnline && capacity.usedCores >= machines && capacity.usedDisk.count > 0);
}

void TestInventory::changesByHandAreSeenNextTime()
{
    deploy(6);
    const MachineId machine = owned().key(*seen(kWorker));

    vm(kWorker).isRunning = false;
    vm(kWorker).powerChanged = m_bench->scheduler.now();
    look();
    QVERIFY(!seen(kWorker)->isRunning && seen(kOtherWorker)->isRunning);
    QCOMPARE(m_asked.size(), 2); // the list says so

    const QList<std::pair<QString, QString>> changes {
        {u"name"_s, u"renamed"_s}, {u"memory"_s, u"1024"_s}, {u"tags"_s, u"mine"_s}};
    for (const auto &[key, value] : changes) {
        vm(kWorker).config[key] = value;
        look();
        QCOMPARE(m_asked.size(), 4); // and this VM's state and configuration
        look();
        QCOMPARE(m_asked.size(), 2);
    }
    QCOMPARE(seen(kWorker)->name, u"renamed"_s);
    QCOMPARE(seen(kWorker)->memory, Mebibytes {1024});
    QVERIFY(!owned().contains(machine)); // without our tag it is not surely ours

    vm(kOtherWorker).lock = u"backup"_s;
    m_bench->world.vms.erase(kWorker);
    look();
    QCOMPARE(seen(kOtherWorker)->lock, u"backup"_s);
    QVERIFY(seen(kWorker) == nullptr);
    QCOMPARE(m_asked.size(), 4);
}

void TestInventory::seesWhatTheProviderIsAt()
{
    deploy(6);
    lab::Task &backup = m_bench->world.tasks.create(
        u"pve1"_s, u"vzdump"_s, QString::number(kWorker), {u"root@pam"_s, {}});
    QCOMPARE(look().tasks.size(), 1);
    QCOMPARE(m_world.tasks.first().text, u"backs VM 420 up"_s);
    QCOMPARE(m_world.tasks.first().subject, u"420"_s);
    QCOMPARE(m_world.tasks.first().host, (HostRef {u"home"_s, u"pve1"_s}));
    QVERIFY(m_world.tasks.first().startedAt.isValid());
    backup.exitStatus = u"OK"_s;
    QVERIFY(look().tasks.isEmpty());

    m_fate = [](const HttpRequest &request) {
        return request.target.contains("/tasks") ? Fate::NeverSent : Fate::Answered;
    };
    QCOMPARE(look().vms.size(), 6); // the rest is seen all the same
}

void TestInventory::aHostThatIsDownTakesNobodyAlong()
{
    deploy(6);
    m_site->providers[u"home"_s]
        = proxmoxOver(std::make_shared<const LonelyCluster>(), m_site->castle, m_site->clock);
    const ObservedVm before = *seen(kWorker);
    look();
    QCOMPARE(m_world.vms.size(), 1);
    QVERIFY(before.isRunning && !m_world.vms.first().isRunning);
    QCOMPARE(m_world.vms.first().description, before.description);
    QVERIFY(!m_world.hosts.value({u"home"_s, u"pve1"_s}).isOnline);
}

void TestInventory::tellsFailures()
{
    deploy(6);
    m_fate = [](const HttpRequest &) { return Fate::NeverSent; };
    const auto world = runInVirtualTime(m_bench->scheduler, observe(m_site, m_world, {}));
    QVERIFY(world && !*world);
    QCOMPARE((*world).error().code, ErrorCode::Unreachable);
    std::stop_source source;
    source.request_stop();
    const auto cancelled
        = runInVirtualTime(m_bench->scheduler, observe(m_site, m_world, source.get_token()));
    QVERIFY(cancelled && !*cancelled);
    QCOMPARE((*cancelled).error().code, ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestInventory)

} // namespace tst_inventory

#include "tst_inventory.moc"
