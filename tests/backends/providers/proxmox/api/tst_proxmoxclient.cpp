// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxcapabilities.h"
#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "tests/backends/providers/proxmox/api/proxmoxfake.h"
#include "tests/backends/providers/proxmox/api/vmspecs.h"
#include "tests/support/await.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_proxmoxclient {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestProxmoxClient : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void changes_data();
    void changes();
    void changesRefused_data() { changes_data(); }
    void drivesGoWhereNoneIs();
    void changesRefused();
    void changesLost_data() { changes_data(); }
    void changesLost();
    void changesTimedOut_data() { changes_data(); }
    void changesTimedOut();
    void changesCancelled_data() { changes_data(); }
    void changesCancelled();
    void readsWhatThereIs();
    void readsRefusedLostAndCancelled();
    void releasesDiffer_data();
    void releasesDiffer();
    void findsImages();
    void uploadsAsTheServerReadsIt();
    void refusesTokens_data();
    void refusesTokens();
};

using Call = std::function<Result<void>(const ProxmoxClient &, std::stop_token)>;

template <class T>
static Result<void> outcome(Async<T> task)
{
    const auto result = await(std::move(task));
    return result ? Result<void>() : std::unexpected(result.error());
}

static QByteArray upidJson()
{
    return '"' + kTaskText.toLatin1() + '"';
}

void TestProxmoxClient::changes_data()
{
    QTest::addColumn<Call>("call");
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QString>("parameters"); // key=value, sorted, joined by |
    const auto row
        = [](const char *name, const char *line, const QString &parameters, const Call &call) {
              const QList<QByteArray> parts = QByteArray(line).split(' ');
              QTest::newRow(name) << call << parts.at(0) << parts.at(1) << parameters;
          };
    row("setTags",
        "PUT /api2/json/nodes/pve1/qemu/420/config",
        u"digest=abc|tags=castello-0b5c;worker"_s,
        [](const auto &client, auto stop) {
            return outcome(
                client.setTags(kHost, 420, {u"castello-0b5c"_s, u"worker"_s}, u"abc"_s, stop));
        });
    row("cloneVm",
        "POST /api2/json/nodes/pve1/qemu/9000/clone",
        u"description=ours|full=0|name=worker-1|newid=420|pool=tazlab"_s,
        [](const auto &client, auto stop) {
            return outcome(client.cloneVm(
                {kHost, 9000, 420, u"worker-1"_s, u"tazlab"_s, u"ours"_s, true, u"vmdata"_s},
                stop));
        });
    row("configureClone",
        "POST /api2/json/nodes/pve1/qemu/420/config",
        u"balloon=0|boot=order=scsi0|citype=nocloud|cores=4|description=a castle's "
        u"worker|digest=abc|ipconfig0=ip=192.168.1.155/"
        u"24,gw=192.168.1.1|memory=8192|nameserver=192."
        u"168.1.1|net0=virtio=BC:24:11:00:01:55,bridge=vmbr0|onboot=1|smbios1=uuid=6f1b0c52-3f5e-5a"
        u"53-9d0a-0f3c1f2b4a01|sockets=1|tags=castello-0b5c;worker"_s,
        [](const auto &client, auto stop) {
            ObservedVm clone;
            clone.proxmox.hasCloudInitDrive = true;
            clone.proxmox.cpuType = u"host"_s;
            clone.digest = u"abc"_s;
            return outcome(client.configureClone(
                workerSpec(), {u"castello-0b5c"_s, u"worker"_s}, clone, stop));
        });
    row("changeVm",
        "POST /api2/json/nodes/pve1/qemu/420/config",
        u"digest=abc|memory=8192"_s,
        [](const auto &client, auto stop) {
            ObservedVm vm;
            vm.cores = 4;
            vm.memory = Mebibytes::fromGibibytes(4);
            vm.macs = {workerSpec().cards.first().mac};
            vm.address = IpAddress::parse(u"192.168.1.155"_s).value();
            vm.digest = u"abc"_s;
            return outcome(client.changeVm(workerSpec(), {}, vm, stop));
        });
    row("setDescription",
        "PUT /api2/json/nodes/pve1/qemu/420/config",
        u"description=a\nb+c&d=é|digest=abc"_s,
        [](const auto &client, auto stop) {
            return outcome(client.setDescription(kHost, 420, u"a\nb+c&d=é"_s, u"abc"_s, stop));
        });
    row("ejectIso",
        "PUT /api2/json/nodes/pve1/qemu/420/config",
        u"digest=abc|ide0=none,media=cdrom"_s,
        [](const auto &client, auto stop) {
            return outcome(client.ejectIso(kHost, 420, u"abc"_s, stop));
        });
    row("resizeDisk",
        "PUT /api2/json/nodes/pve1/qemu/420/resize",
        u"digest=abc|disk=scsi0|size=40G"_s,
        [](const auto &client, auto stop) {
            return outcome(client.resizeDisk(
                kHost, 420, u"scsi0"_s, Mebibytes::fromGibibytes(40), u"abc"_s, stop));
        });
    row("startVm",
        "POST /api2/json/nodes/pve1/qemu/420/status/start",
        QString(),
        [](const auto &client, auto stop) { return outcome(client.startVm(kHost, 420, stop)); });
    row("shutDownVm",
        "POST /api2/json/nodes/pve1/qemu/420/status/shutdown",
        u"forceStop=1|timeout=90"_s,
        [](const auto &client, auto stop) {
            return outcome(client.shutDownVm(kHost, 420, 90s, stop));
        });
    row("stopVm",
        "POST /api2/json/nodes/pve1/qemu/420/status/stop",
        QString(),
        [](const auto &client, auto stop) {
            return outcome(client.stopVm(kHost, 420, ProxmoxClient::Stop::Plain, stop));
        });
    row("stopVm over a shutdown",
        "POST /api2/json/nodes/pve1/qemu/420/status/stop",
        u"overrule-shutdown=1"_s,
        [](const auto &client, auto stop) {
            return outcome(client.stopVm(kHost, 420, ProxmoxClient::Stop::OverruleShutdown, stop));
        });
    row("destroyVm",
        "DELETE /api2/json/nodes/pve1/qemu/420?purge=1",
        u"purge=1"_s,
        [](const auto &client, auto stop) { return outcome(client.destroyVm(kHost, 420, stop)); });
    row("removeVolume",
        "DELETE /api2/json/nodes/pve1/storage/local/content/local%3Aimport%2Ft.qcow2",
        QString(),
        [](const auto &client, auto stop) {
            return outcome(client.removeVolume(kHost, u"local:import/t.qcow2"_s, stop));
        });
    row("downloadImage",
        "POST /api2/json/nodes/pve1/storage/local/download-url",
        u"content=import|filename=t.qcow2|url=https://factory.example/image/x?y=%20"_s,
        [](const auto &client, auto stop) {
            return outcome(client.downloadImage(kHost,
                u"local"_s,
                QUrl(u"https://factory.example/image/x?y=%20"_s),
                u"t.qcow2"_s,
                stop));
        });
    row("downloadImage, an ISO",
        "POST /api2/json/nodes/pve1/storage/local/download-url",
        u"content=iso|filename=t.iso|url=https://factory.example/t"_s,
        [](const auto &client, auto stop) {
            return outcome(client.downloadImage(
                kHost, u"local"_s, QUrl(u"https://factory.example/t"_s), u"t.iso"_s, stop));
        });
}

void TestProxmoxClient::changes()
{
    QFETCH(Call, call);
    ScriptedServer server([](const ReceivedRequest &) { return data(upidJson()); });
    const auto done = call(clientOf(server), {});
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QCOMPARE(server.requests().size(), 1);
    const ReceivedRequest request = server.requests().first();
    QTEST(request.method, "method");
    QTEST(request.target, "target");
    QStringList parameters;
    for (const auto &[key, value] : request.parameters().asKeyValueRange()) {
        parameters << key + u'=' + value;
    }
    QTEST(parameters.join(u'|'), "parameters");
    QCOMPARE(request.header("Authorization"), "PVEAPIToken=ops@pve!ci=not-a-real-secret"_ba);
    QVERIFY(request.method != "DELETE" || request.body.isEmpty());
}

void TestProxmoxClient::drivesGoWhereNoneIs()
{
    ScriptedServer server([](const ReceivedRequest &request) {
        return request.method == "GET"
            ? data(R"({"digest": "abc", "scsi0": "vmdata:x,size=40G", "scsi2": "none,media=cdrom",
                       "scsihw": "virtio-scsi-pci"})")
            : data(upidJson());
    });
    ObservedVm vm;
    vm.digest = u"abc"_s;
    const auto fifty = Mebibytes::fromGibibytes(50);
    const auto done = await(clientOf(server).changeVm(
        workerSpec(), {{u"scsi2"_s, fifty}, {u"scsi10"_s, fifty}}, vm, {}));
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QCOMPARE(server.requests().size(), 2);
    QCOMPARE(server.requests().first().target, "/api2/json/nodes/pve1/qemu/420/config"_ba);
    const auto parameters = server.requests().last().parameters();
    QVERIFY(!parameters.contains(u"scsi2"_s));
    QVERIFY(parameters.contains(u"scsi3"_s));
    QVERIFY(parameters.contains(u"scsi10"_s));
    QCOMPARE(parameters.value(u"digest"_s), u"abc"_s);
}

void TestProxmoxClient::changesRefused()
{
    QFETCH(Call, call);
    ScriptedServer server([](const ReceivedRequest &) {
        return answer("403 Permission check failed (/vms/420, VM.Config.Disk)");
    });
    const auto done = call(clientOf(server), {});
    QVERIFY(!done.has_value());
    QCOMPARE(done.error().code, ErrorCode::PermissionDenied);
    QVERIFY(done.error().message.contains(u"VM.Config.Disk"_s));
    QCOMPARE(server.requests().size(), 1);
}

void TestProxmoxClient::changesLost()
{
    QFETCH(Call, call);
    ScriptedServer server([](const ReceivedRequest &) { return closing(); });
    const auto done = call(clientOf(server), {});
    QVERIFY(!done.has_value());
    QCOMPARE(done.error().code, ErrorCode::UnknownOutcome);
    QCOMPARE(server.requests().size(), 1);
    QCOMPARE(server.connectionCount(), 1);
}

void TestProxmoxClient::changesTimedOut()
{
    QFETCH(Call, call);
    ScriptedServer server([](const ReceivedRequest &) { return silence(); });
    ProxmoxConnection connection = connectionTo(server);
    connection.changeDeadline = 500ms;
    const auto done = call(clientOf(connection), {});
    QVERIFY(!done.has_value());
    QCOMPARE(done.error().code,
        server.requests().isEmpty() ? ErrorCode::Unreachable : ErrorCode::UnknownOutcome);
}

void TestProxmoxClient::changesCancelled()
{
    QFETCH(Call, call);
    ScriptedServer server([](const ReceivedRequest &) { return silence(); });
    std::stop_source source;
    connect(&server, &ScriptedServer::requested, &server, [&source] { source.request_stop(); });
    const auto done = call(clientOf(server), source.get_token());
    QVERIFY(!done.has_value());
    QCOMPARE(done.error().code, ErrorCode::Cancelled);
}

// Answers by path, with data; what is not listed does not exist.
void TestProxmoxClient::readsWhatThereIs()
{
    ScriptedServer server(table({
        {"/version", R"({"version":"9.2.11","release":"9.2","repoid":"x"})"},
        {"/access/permissions", R"({"/pool/tazlab":{"VM.Audit":0,"VM.Allocate":1},"/nodes":{}})"},
        {"/nodes", R"([{"node":"pve1","status":"online"},{"node":"pve2","status":"offline"}])"},
        {"/nodes/pve1/storage?enabled=1",
            R"([{"storage":"vmdata","type":"lvmthin","content":"rootdir,images","active":1,"avail":5000000000,"total":9000000000},
                {"storage":"nas","type":"nfs","content":"import","active":0}])"},
        {"/nodes/pve1/network?type=any_bridge", R"([{"iface":"vmbr1"},{"iface":"vmbr0"}])"},
        {"/cluster/resources?type=storage",
            R"([{"type":"storage","storage":"tank","node":"pve2","shared":1},{"type":"storage","storage":"local","node":"pve1","shared":0},{"type":"storage","storage":"nas","node":"pve1","shared":1},{"type":"storage","storage":"nas","node":"pve2","shared":1}])"},
        {"/cluster/resources?type=vm",
            R"([{"type":"lxc","vmid":500,"node":"pve1"},{"type":"qemu","vmid":420,"node":"pve1","name":"worker-1","pool":"tazlab"}])"},
        {"/cluster/resources",
            R"([{"type":"pool","pool":"tazlab"},{"type":"node","node":"pve1","status":"online","maxcpu":8},
            {"type":"storage","node":"pve1","storage":"vmdata","plugintype":"dir","content":"rootdir,images","status":"available","disk":3,"maxdisk":9,"shared":1},
            {"type":"qemu","vmid":420,"node":"pve1","status":"running","lock":"backup","maxdisk":1073741824,"template":1}])"},
        {"/nodes/pve1/tasks?source=active",
            R"([{"upid":"UPID:pve1:0000AF12:00ABCDEF:6B000001:vzdump:420:root@pam:","starttime":1795162113,"status":"RUNNING"}])"},
        {"/nodes/pve1/tasks?since=1795162113&limit=500",
            R"([{"upid":"UPID:pve1:0000AF12:00ABCDEF:6B000001:vzdump:420:root@pam:","starttime":1795162113,"user":"root@pam","status":"job errors"}])"},
        {"/cluster/tasks",
            R"([{"upid":"UPID:pve2:0000AF12:00ABCDEF:6B000001:qmstart:421:root@pam:","starttime":1795162113},
            {"upid":"UPID:pve1:0000AF12:00ABCDEF:6B000001:qmstop:420:root@pam:","starttime":1795162113,"endtime":1795162114,"status":"OK"}])"},
        {"/nodes/pve1/storage/vmdata/content?vmid=420",
            R"([{"volid":"vmdata:vm-420-disk-0","size":1073741824}])"},
        {"/cluster/nextid?vmid=420", R"("420")"},
    }));
    const ProxmoxClient client = clientOf(server);
    QCOMPARE(await(client.release({})), (ProxmoxRelease {u"9.2.11"_s, u"9.2"_s}));
    QCOMPARE(await(client.permissions({})),
        (ProxmoxPermissions {{u"/nodes"_s, {}},
            {u"/pool/tazlab"_s, {{u"VM.Allocate"_s, true}, {u"VM.Audit"_s, false}}}}));
    QCOMPARE(await(client.hosts({})), (QList<ProxmoxHost> {{u"pve1"_s, true}, {u"pve2"_s, false}}));
    QCOMPARE(await(client.storages(kHost, {})),
        (QList<ProxmoxStorage> {{u"vmdata"_s,
                                    u"lvmthin"_s,
                                    {u"images"_s, u"rootdir"_s},
                                    true,
                                    5'000'000'000,
                                    9'000'000'000},
            {u"nas"_s, u"nfs"_s, {u"import"_s}, false, 0, 0}}));
    QCOMPARE(await(client.bridges(kHost, {}))->keys(), (QStringList {u"vmbr0"_s, u"vmbr1"_s}));
    QCOMPARE(await(client.listVms({})),
        (QList<VmSummary> {{VmSummary::Kind::Vm, kHost, 420, u"worker-1"_s, u"tazlab"_s},
            {VmSummary::Kind::Container, kHost, 500, {}, {}}}));
    const auto inventory = await(client.inventory({}));
    QVERIFY(inventory.has_value());
    QCOMPARE(inventory->hosts, (QList<ProxmoxHost> {{u"pve1"_s, true, 8}}));
    QCOMPARE(inventory->storages.value(u"pve1"_s),
        (QList<ProxmoxStorage> {
            {u"vmdata"_s, u"dir"_s, {u"images"_s, u"rootdir"_s}, true, 6, 9, true}}));
    QCOMPARE(inventory->vms.size(), 1);
    const VmSummary &vm = inventory->vms.first();
    QVERIFY(vm.isRunning && vm.isPowerKnown && vm.isTemplate);
    QCOMPARE(vm.lock, u"backup"_s);
    QCOMPARE(vm.disk, Mebibytes {1024});
    const auto since = QDateTime::fromSecsSinceEpoch(1'795'162'113);
    QCOMPARE(await(client.runningTasks({u"pve1"_s}, {})),
        (QList<ObservedTask> {{kHost, u"backs VM 420 up"_s, u"420"_s, since}}));
    QCOMPARE(await(client.runningTasks({u"pve1"_s, u"pve2"_s}, {})),
        (QList<ObservedTask> {{{u"home"_s, u"pve2"_s}, u"starts VM 421"_s, u"421"_s, since}}));
    const EndedTask backup = await(client.endedTasks({kHost}, since, {})).value().value(0);
    QCOMPARE((QStringList {backup.who, backup.text, backup.failure}),
        (QStringList {u"root@pam"_s, u"backs VM 420 up"_s, u"job errors"_s}));
    QCOMPARE(await(client.volumesOf(kHost, u"vmdata"_s, 420, {})),
        (QList<ProxmoxVolume> {{u"vmdata:vm-420-disk-0"_s, 1'073'741'824}}));
    QCOMPARE(await(client.isVmidFree(420, {})), true);
    for (const ReceivedRequest &request : server.requests()) {
        QCOMPARE(request.method, "GET"_ba);
    }
}

void TestProxmoxClient::readsRefusedLostAndCancelled()
{
    ScriptedServer refusing(
        [](const ReceivedRequest &) { return answer("401 Authentication failed!"); });
    const auto refused = await(clientOf(refusing).hosts({}));
    QVERIFY(!refused.has_value());
    QCOMPARE(refused.error().code, ErrorCode::PermissionDenied);
    QVERIFY(!refused.error().toString().contains(u"not-a-real-secret"_s));

    ScriptedServer broken([](const ReceivedRequest &) { return closing(); });
    QCOMPARE(codeOf(await(clientOf(broken).hosts({}))), ErrorCode::Unreachable);

    ScriptedServer stranger([](const ReceivedRequest &) { return answer("200 OK", "<html>"); });
    QCOMPARE(codeOf(await(clientOf(stranger).hosts({}))), ErrorCode::Unexpected);

    ScriptedServer silent([](const ReceivedRequest &) { return silence(); });
    std::stop_source source;
    connect(&silent, &ScriptedServer::requested, &silent, [&source] { source.request_stop(); });
    QCOMPARE(codeOf(await(clientOf(silent).hosts(source.get_token()))), ErrorCode::Cancelled);

    ProxmoxConnection impatient = connectionTo(silent);
    impatient.readDeadline = 2s;
    QCOMPARE(codeOf(await(clientOf(impatient).hosts({}))), ErrorCode::Timeout);
}

void TestProxmoxClient::releasesDiffer_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<QString>("can"); ///< - = Castello cannot use it
    QTest::newRow("7.4") << u"7.4"_s << u"-"_s;
    QTest::newRow("8.0") << u"8.0"_s << QString();
    QTest::newRow("8.1") << u"8.1"_s << QString();
    QTest::newRow("8.2") << u"8.2"_s << u"overrule network"_s;
    QTest::newRow("8.3") << u"8.3"_s << u"overrule network"_s;
    QTest::newRow("8.4") << u"8.4"_s << u"import overrule network"_s;
    QTest::newRow("9.0") << u"9.0"_s << u"import overrule network"_s;
    QTest::newRow("10.0") << u"10.0"_s << u"import overrule network"_s;
    QTest::newRow("none") << QString() << u"-"_s;
}

void TestProxmoxClient::releasesDiffer()
{
    QFETCH(QString, release);
    const auto server = ProxmoxCapabilities::of({release, release});
    QStringList can;
    if (!server) {
        QVERIFY(server.error().message.contains("8.0"_L1));
        can = {u"-"_s};
    } else {
        can = QStringList {server->canImportImages() ? u"import"_s : QString(),
            server->canOverruleShutdown() ? u"overrule"_s : QString(),
            server->hasNetworkPrivilege() ? u"network"_s : QString()};
        can.removeAll(QString());
    }
    QTEST(can.join(u' '), "can");
}

void TestProxmoxClient::findsImages()
{
    ScriptedServer server(
        table({{"/nodes/pve1/storage/local/content?content=import",
                   R"([{"volid":"local:import/a.qcow2"},{"volid":"local:import/b.qcow2"}])"},
            {"/nodes/pve1/storage/local/content?content=iso",
                R"([{"volid":"local:iso/c.iso"}])"}}));
    QCOMPARE(await(clientOf(server).findImage(kHost, u"local"_s, u"b.qcow2"_s, {})).value(),
        std::optional(u"local:import/b.qcow2"_s));
    QCOMPARE(await(clientOf(server).findImage(kHost, u"local"_s, u".qcow2"_s, {})).value(),
        std::optional<QString>());
    QCOMPARE(await(clientOf(server).findImage(kHost, u"local"_s, u"c.iso"_s, {})).value(),
        std::optional(u"local:iso/c.iso"_s));
}

void TestProxmoxClient::uploadsAsTheServerReadsIt()
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"x"_s));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("the\r\nimage") > 0);
    file.close();
    ScriptedServer server([](const ReceivedRequest &) { return data(upidJson()); });
    const auto task = await(clientOf(server).uploadImage(
        kHost, u"local"_s, u"talos.iso"_s, HttpFile {file.fileName()}, {}));
    QVERIFY2(task.has_value(), qPrintable(task ? QString() : task.error().toString()));
    const ReceivedRequest request = server.requests().first();
    QCOMPARE(request.target, "/api2/json/nodes/pve1/storage/local/upload"_ba);
    const QByteArray type = request.header("Content-Type");
    const QByteArray prefix = "multipart/form-data; boundary=";
    QVERIFY(type.startsWith(prefix));
    const QByteArray boundary = type.sliced(prefix.size()); // without quotes
    QCOMPARE(request.body,
        "--" + boundary + "\r\nContent-Disposition: form-data; name=\"content\"\r\n\r\niso\r\n--"
            + boundary
            + "\r\nContent-Disposition: form-data; name=\"filename\"; filename=\"talos.iso\"\r\n"
              "Content-Type: application/octet-stream\r\n\r\nthe\r\nimage\r\n--"
            + boundary + "--\r\n");
}

void TestProxmoxClient::refusesTokens_data()
{
    QTest::addColumn<QByteArray>("token");
    for (const char *token : {"",
             "s3cret",
             "ops@pve=s3cret",
             "ops@pve!ci",
             "ops@pve!ci=",
             "ops!ci=s3cret",
             "ops@pve!ci=s3c;ret",
             "ops@pve!ci=s3\ncret"}) {
        QTest::newRow(token) << QByteArray(token);
    }
}

void TestProxmoxClient::refusesTokens()
{
    QFETCH(QByteArray, token);
    const ProxmoxConnection connection {QUrl(u"https://192.0.2.1:8006"_s), {}, Secret(token)};
    const auto client
        = ProxmoxClient::create(u"home"_s, connection, std::make_shared<DirectAddressMap>());
    QVERIFY(!client.has_value());
    QCOMPARE(client.error().code, ErrorCode::InvalidInput);
    QVERIFY(!client.error().toString().contains(u"s3c"_s));
}

QTEST_GUILESS_MAIN(TestProxmoxClient)

} // namespace tst_proxmoxclient

#include "tst_proxmoxclient.moc"
