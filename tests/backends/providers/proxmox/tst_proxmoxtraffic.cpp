// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What the engine says to Proxmox, call for call and request for request, on the lab's core.
#include "backends/providers/proxmox/orphanedvolumes.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/shared.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QUrlQuery>

namespace tst_proxmoxtraffic {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A request that changes something: `PUT /nodes/pve1/qemu/420/config`, and what it carries.
struct Change
{
    QString call;
    QMap<QString, QString> parameters;
};

/// Parameters that are not in both, and why.
const QMap<QString, QString> kOtherParameters {
    {u"destroy-unreferenced-disks"_s, u"only recorded: on a shared storage they may be others'"_s},
    {u"digest"_s, u"of the configuration that was read: nobody else's change is overwritten"_s},
    {u"overrule-shutdown"_s, u"a shutdown that is under way holds the VM's lock"_s},
};
/// Calls that only we send.
const QMap<QString, QString> kMoreCalls {
    {u"PUT /nodes/pve1/qemu/420/config description"_s, u"notes that the machine has a config"_s},
};
/// Recordings of the chain that are no part of a deploy or a destroy.
const QMap<QString, QString> kMoreRecordings {
    {u"698-chain-delete-running"_s, u"tries what is refused: the VM still runs"_s},
};

/// Without what differs from machine to machine and from castle to castle.
QString normalised(const QString &name, const QString &value)
{
    static const QList<std::pair<QRegularExpression, QString>> own {
        {QRegularExpression(u"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"_s), u"UUID"_s},
        {QRegularExpression(u"([0-9A-F]{2}:){5}[0-9A-F]{2}"_s), u"MAC"_s},
        {QRegularExpression(u":import/[^,]+"_s), u":import/IMAGE"_s},
        {QRegularExpression(u"^castello-[0-9a-f]+;(worker|controlplane)$"_s), u"TAGS"_s},
    };
    if (name == u"description"_s) {
        return value.contains(u"{\"castello\":{"_s) ? u"CLAIM"_s : value;
    }
    QString text = value;
    for (const auto &[pattern, word] : own) {
        text.replace(pattern, word);
    }
    return text;
}

Change toChange(const QString &method, const QString &target, const QString &body)
{
    const QString query = target.contains(u'?') ? target.section(u'?', 1) : body;
    Change change {method + u' ' + target.section(u'?', 0, 0).mid(10), {}}; // after /api2/json
    for (const auto &[name, value] : QUrlQuery(query).queryItems(QUrl::FullyDecoded)) {
        if (!kOtherParameters.contains(name)) {
            change.parameters.insert(name, normalised(name, value));
        }
    }
    return change;
}

/// The chain's changes as they were recorded, in order.
QList<Change> recordedChain(const QString &folder)
{
    QStringList names;
    QDirIterator files(folder, {u"*-chain-*.json"_s});
    while (files.hasNext()) {
        names.append(files.next());
    }
    names.sort();
    QList<Change> changes;
    for (const QString &name : std::as_const(names)) {
        QFile file(name);
        if (kMoreRecordings.contains(QFileInfo(name).completeBaseName())
            || !file.open(QIODevice::ReadOnly)) {
            continue;
        }
        const QJsonValue request = QJsonDocument::fromJson(file.readAll())[u"request"];
        if (request[u"method"].toString() != u"GET"_s) {
            changes.append(toChange(request[u"method"].toString(),
                request[u"target"].toString(),
                request[u"body"].toString()));
        }
    }
    return changes;
}

/// The one machine of the chain, as a castle.
Castle recordedCastle()
{
    Castle castle = stageCastle(1, 0);
    Group &group = castle.groups.first();
    castle.groups = {group};
    castle.groups.first().key = castle.groups.first().id = u"worker"_s;
    castle.groups.first().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.155-192.168.1.156"_s).value();
    castle.groups.first().proxmox.vmids = {420, 421};
    castle.groups.first().cores = 1;
    castle.groups.first().memory = {512};
    castle.groups.first().systemDisk = Mebibytes::fromGibibytes(1);
    castle.groups.first().dataDisks.clear();
    return castle;
}

/// Nobody lives at any address.
class Nowhere : public AddressMap
{
public:
    [[nodiscard]] Async<SocketAddress> resolve(SocketAddress, std::stop_token) const override
    {
        co_return failure(ErrorCode::Unreachable, u"nobody is there"_s);
    }
};

} // namespace

class TestProxmoxTraffic : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void sendsTheRecordedChain();
    void fetchesAnImageOnceAStorage_data();
    void fetchesAnImageOnceAStorage();
    void asksLittleBeforeFiftyMachines();
    void goesAroundAHiddenVm();
    void tellsWhatADestroyWarnedOf();

private:
    [[nodiscard]] std::shared_ptr<Site> open(const Castle &castle)
    {
        m_requests.clear();
        return openStage(*m_bench,
            castle,
            m_folder->path(),
            {m_bench->scheduler,
                m_bench->api,
                [] { return 20ms; },
                [](const HttpRequest &) { return Fate::Answered; },
                [this](const HttpRequest &request) { m_requests.append(request); }});
    }
    [[nodiscard]] StageRun run(const Castle &castle, Plan::Purpose purpose)
    {
        return runOnStage(*m_bench, open(castle), purpose).value_or(StageRun {});
    }
    /// How many of the last requests had this in their first line.
    [[nodiscard]] qsizetype count(const QByteArray &text) const
    {
        return std::ranges::count_if(m_requests, [&text](const HttpRequest &request) {
            return (request.method + ' ' + request.target).contains(text);
        });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LabBench> m_bench;
    QList<HttpRequest> m_requests;
};

void TestProxmoxTraffic::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_bench = std::make_unique<LabBench>();
}

void TestProxmoxTraffic::sendsTheRecordedChain()
{
    CASTELLO_NEED_SHARED(folder, "pve/transcripts");
    const Castle castle = recordedCastle();
    provideImage(*m_bench, castle);
    QList<Change> sent;
    for (const auto purpose : {Plan::Purpose::Deploy, Plan::Purpose::Destroy}) {
        const StageRun done = run(castle, purpose);
        QVERIFY2(done.isComplete(), qPrintable(done.words.join(u'\n')));
        for (const HttpRequest &request : std::as_const(m_requests)) {
            const Change change = toChange(QString::fromLatin1(request.method),
                QString::fromLatin1(request.target),
                // The recorded VM has raw disks, with which it cannot have snapshots.
                QString::fromUtf8(request.body.value_or(QByteArray()))
                    .remove(u"%2Cformat%3Dqcow2"_s));
            const QString kind = change.call + u' ' + change.parameters.keys().join(u' ');
            if (!request.isRead() && !kMoreCalls.contains(kind)) {
                sent.append(change);
            }
        }
    }
    const QList<Change> recorded = recordedChain(folder);
    QCOMPARE(recorded.size(), 6);
    for (qsizetype i = 0; i < std::min(sent.size(), recorded.size()); ++i) {
        QCOMPARE(sent.at(i).call, recorded.at(i).call);
        QCOMPARE(sent.at(i).parameters, recorded.at(i).parameters);
    }
    QCOMPARE(sent.size(), recorded.size());
}

void TestProxmoxTraffic::fetchesAnImageOnceAStorage_data()
{
    QTest::addColumn<bool>("isShared");
    QTest::addColumn<int>("downloads");
    QTest::newRow("each host has its own") << false << 3;
    QTest::newRow("all share one") << true << 1;
}

void TestProxmoxTraffic::fetchesAnImageOnceAStorage()
{
    QFETCH(const bool, isShared);
    const QStringList hosts {u"pve1"_s, u"pve2"_s, u"pve3"_s};
    if (isShared) {
        lab::Storage shared = m_bench->world.hosts[u"pve1"_s].storages.take(u"local"_s);
        shared.type = u"nfs"_s;
        m_bench->world.sharedStorages.insert(shared.name, shared);
    }
    addHost(*m_bench, hosts.at(1));
    addHost(*m_bench, hosts.at(2));
    const Castle castle = stageCastle(3, 3, hosts);
    const StageRun deployed = run(castle, Plan::Purpose::Deploy);
    QVERIFY2(deployed.isComplete(), qPrintable(deployed.words.join(u'\n')));
    QTEST(int(count("/download-url")), "downloads");
    const StageRun destroyed = run(castle, Plan::Purpose::Destroy);
    QVERIFY2(destroyed.isComplete(), qPrintable(destroyed.words.join(u'\n')));
    QVERIFY(m_bench->world.vms.empty());
}

/// Whatever the number of machines.
void TestProxmoxTraffic::asksLittleBeforeFiftyMachines()
{
    const QStringList hosts {u"pve1"_s, u"pve2"_s, u"pve3"_s};
    addHost(*m_bench, hosts.at(1));
    addHost(*m_bench, hosts.at(2));
    Castle castle = stageCastle(3, 47, hosts);
    castle.groups.last().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.155-192.168.1.239"_s).value();
    const auto site = open(castle);
    site->addresses = std::make_shared<const Nowhere>();
    const auto planned
        = runInVirtualTime(m_bench->scheduler, makePlan(site, Plan::Purpose::Deploy, {}));
    QVERIFY(planned);
    QVERIFY2(
        planned->has_value(), planned->has_value() ? "" : qPrintable(planned->error().toString()));
    QCOMPARE((*planned)->plan.summary().create, 50);
    QVERIFY2(m_requests.size() <= 25, qPrintable(QString::number(m_requests.size())));
    QVERIFY(count("/cluster/nextid") > 0);

    // The preflight alone, with a token that may ask about tags too.
    for (const lab::Identity &who : {stageToken(), lab::Identity {stageToken().user, {}}}) {
        m_bench->world.access.grant(who, u"/"_s, {u"Sys.Audit"_s});
    }
    const auto provider = open(castle)->providers.first();
    m_requests.clear();
    QVERIFY(
        runInVirtualTime(m_bench->scheduler, provider->preflight(machinesOf(castle), {})).value());
    QVERIFY2(m_requests.size() <= 25, qPrintable(QString::number(m_requests.size())));
    QCOMPARE(count("/cluster/options"), 1);
}

/// A VMID that was not asked about, and that a VM has which the token may not see.
void TestProxmoxTraffic::goesAroundAHiddenVm()
{
    const Castle castle = stageCastle(3, 5);
    provideImage(*m_bench, castle);
    lab::Vm hidden;
    hidden.vmid = 424; // the last worker's
    hidden.host = u"pve1"_s;
    m_bench->world.vms.emplace(hidden.vmid, hidden);
    const StageRun first = run(castle, Plan::Purpose::Deploy);
    QCOMPARE(first.outcome.rootFailures.size(), 1);
    QCOMPARE(first.outcome.rootFailures.first().second.code, ErrorCode::Occupied);
    forgetConfigs(*m_bench);
    const StageRun second = run(castle, Plan::Purpose::Deploy);
    QVERIFY2(second.isComplete(), qPrintable(second.words.join(u'\n')));
    QCOMPARE(m_bench->world.vms.size(), 9U);
    QVERIFY(m_bench->world.vms.at(424).config.isEmpty());
}

/// A disk that stays, on a storage that only the VM's configuration names.
void TestProxmoxTraffic::tellsWhatADestroyWarnedOf()
{
    const Castle castle = stageCastle(1, 0);
    provideImage(*m_bench, castle);
    QVERIFY(run(castle, Plan::Purpose::Deploy).isComplete());
    lab::Host &host = m_bench->world.hosts[u"pve1"_s];
    lab::Storage fast = host.storages.value(u"vmdata"_s);
    fast.name = u"fast"_s;
    lab::Volume disk;
    disk.content = u"images"_s;
    disk.vmid = 400;
    fast.volumes = {{u"400/vm-400-disk-7.raw"_s, disk}};
    fast.stuckVolumes = fast.volumes.keys();
    host.storages.insert(fast.name, fast);
    for (const lab::Identity &who : {stageToken(), lab::Identity {stageToken().user, {}}}) {
        m_bench->world.access.grant(
            who, u"/storage/fast"_s, {u"Datastore.Audit"_s, u"Datastore.Allocate"_s});
    }
    m_bench->world.vms.at(400).config[u"scsi7"_s] = u"fast:400/vm-400-disk-7.raw,size=1G"_s;

    const auto site = open(castle);
    const auto planned
        = runInVirtualTime(m_bench->scheduler, observeAndPlan(site, Plan::Purpose::Destroy, {}));
    QVERIFY(planned && planned->has_value());
    const StageRun done = run(castle, Plan::Purpose::Destroy);
    QVERIFY2(done.isComplete(), qPrintable(done.words.join(u'\n')));
    QCOMPARE(done.outcome.warnings.size(), 1);
    const QString warning = done.outcome.warnings.first().second;
    QVERIFY2(warning.contains(u"fast:400/vm-400-disk-7.raw"_s), qPrintable(warning));
    const auto left
        = runInVirtualTime(m_bench->scheduler, findLeftovers(homeOf(*site), (*planned)->plan, {}));
    QVERIFY(left && left->has_value());
    QCOMPARE((**left).things, QStringList {u"volume fast:400/vm-400-disk-7.raw on home/pve1"_s});
}

QTEST_GUILESS_MAIN(TestProxmoxTraffic)

} // namespace tst_proxmoxtraffic

#include "tst_proxmoxtraffic.moc"
