// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "tests/backends/providers/proxmox/api/proxmoxfake.h"
#include "tests/support/await.h"
#include "tests/support/timeouts.h"

#include <QTest>

namespace tst_proxmoxvmreads {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kConfig
    = R"({"name":"worker-1","memory":"512","digest":"abc","smbios1":"uuid=6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"})";

Async<QList<ObservedVm>> observe(ProxmoxClient client,
    QString pool,
    QList<VmidRange> ranges,
    QList<ObservedVm> known,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(listed, client.listVms(stop));
    CASTELLO_CO_TRY(vms, client.observeVms(listed, pool, ranges, known, stop));
    co_return vms;
}

} // namespace

class TestProxmoxVmReads : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsAVm();
    void tellsAVmThatIsGoneFromOneThatIsHidden();
    void observesPoolAndRanges();
    void aSilentHostHidesOnlyItsOwn();
    void readsOnlyWhatLooksDifferent();
    void keepsToFourRequests();
};

void TestProxmoxVmReads::readsAVm()
{
    ScriptedServer server(table({{"/nodes/pve1/qemu/420/config", kConfig},
        {"/nodes/pve1/qemu/420/status/current", R"({"status":"running"})"}}));
    const auto vm = await(clientOf(server).readVm(kHost, 420, {}));
    QVERIFY(vm.has_value() && vm->has_value());
    QCOMPARE((*vm)->host, kHost);
    QCOMPARE((*vm)->id, u"420"_s);
    QCOMPARE((*vm)->name, u"worker-1"_s);
    QVERIFY((*vm)->isRunning);
}

void TestProxmoxVmReads::tellsAVmThatIsGoneFromOneThatIsHidden()
{
    for (const bool isGone : {true, false}) {
        ScriptedServer server([isGone](const ReceivedRequest &request) {
            if (!request.target.contains("nextid")) {
                return answer("403 Permission check failed (/vms/420, VM.Audit)");
            }
            return isGone
                ? data(R"("420")")
                : answer("400 Parameter verification failed.",
                      R"({"data":null,"errors":{"vmid":"VM 420 already exists"},"message":"Parameter verification failed.\n"})");
        });
        const auto vm = await(clientOf(server).readVm(kHost, 420, {}));
        QCOMPARE(vm.has_value(), isGone);
        if (isGone) {
            QVERIFY(!vm->has_value());
        } else {
            QCOMPARE(vm.error().code, ErrorCode::PermissionDenied);
        }
    }
}

void TestProxmoxVmReads::observesPoolAndRanges()
{
    // 420 in pool and range, 421 only in the range, 900 only in the pool, 901 in neither, 422
    // vanishes, 423 a container.
    ScriptedServer server([](const ReceivedRequest &request) {
        if (request.target.contains("resources")) {
            return data(
                R"([{"type":"qemu","vmid":900,"node":"pve2","pool":"tazlab"},{"type":"qemu","vmid":420,"node":"pve1","pool":"tazlab"},
                {"type":"qemu","vmid":421,"node":"pve1"},{"type":"qemu","vmid":901,"node":"pve1","pool":"other"},
                {"type":"qemu","vmid":422,"node":"pve1"},{"type":"lxc","vmid":423,"node":"pve1","name":"box"}])");
        }
        if (request.target.contains("422/")) {
            return answer(
                "500 Configuration file 'nodes/pve1/qemu-server/422.conf' does not exist");
        }
        return data(request.target.contains("nextid") ? R"("422")"
                : request.target.endsWith("config")   ? kConfig
                                                      : R"({"status":"stopped"})");
    });
    const auto vms
        = await(observe(clientOf(server), u"tazlab"_s, {{400, 419}, {420, 499}}, {}, {}));
    QVERIFY2(vms.has_value(), qPrintable(vms ? QString() : vms.error().toString()));
    QStringList seen;
    for (const ObservedVm &vm : *vms) {
        seen << u"%1 %2 %3 %4"_s.arg(vm.id, vm.host.toString(), vm.pool, vm.name);
    }
    QCOMPARE(seen,
        (QStringList {u"420 home/pve1 tazlab worker-1"_s,
            u"421 home/pve1  worker-1"_s,
            u"423 home/pve1  box"_s,
            u"900 home/pve2 tazlab worker-1"_s}));
    for (const ReceivedRequest &request : server.requests()) {
        QVERIFY(!request.target.contains("901")); // nobody's business
    }
}

void TestProxmoxVmReads::aSilentHostHidesOnlyItsOwn()
{
    ScriptedServer server([](const ReceivedRequest &request) {
        if (request.target.contains("resources")) {
            return data(
                R"([{"type":"qemu","vmid":420,"node":"pve1"},
                {"type":"qemu","vmid":421,"node":"pve2","name":"a","tags":"ours","pool":"tazlab"},
                {"type":"qemu","vmid":422,"node":"pve2","name":"b"}])");
        }
        return request.target.contains("/pve2/")
            ? answer("595 No route to host")
            : data(request.target.endsWith("config") ? kConfig : R"({"status":"stopped"})");
    });
    const auto vms = await(observe(clientOf(server), {}, {{400, 499}}, {}, {}));
    QVERIFY2(vms.has_value(), qPrintable(vms ? QString() : vms.error().toString()));
    QCOMPARE(vms->size(), 3);
    QVERIFY(vms->at(0).trouble.isEmpty());
    QVERIFY(!vms->at(1).trouble.isEmpty());
    QCOMPARE(vms->at(1).tags, QStringList {u"ours"_s});
    QCOMPARE(vms->at(1).host.host, u"pve2"_s);
    QVERIFY(!vms->at(2).trouble.isEmpty());
    const auto again = await(observe(clientOf(server), {}, {{400, 499}}, *vms, {}));
    QVERIFY(!again->at(1).trouble.isEmpty()); // asked anew: it may be back
    QVERIFY(server.requests().last().target.contains("/pve2/"));
}

void TestProxmoxVmReads::readsOnlyWhatLooksDifferent()
{
    QByteArray list
        = R"([{"type":"qemu","vmid":420,"node":"pve1","status":"running","cpu":0.1},{"type":"qemu","vmid":421,"node":"pve1","status":"unknown"},
        {"type":"qemu","vmid":422,"node":"pve1","name":"a"},{"type":"qemu","vmid":423,"node":"pve1","lock":"backup"}])";
    ScriptedServer server([&list](const ReceivedRequest &request) {
        return request.target.contains("resources") ? data(list)
            : request.target.endsWith("config")     ? data(R"({"name":"a"})")
                                                    : data(R"({"status":"running"})");
    });
    const auto known = await(observe(clientOf(server), {}, {{400, 499}}, {}, {}));
    QVERIFY(known.has_value());
    const qsizetype before = server.requests().size();
    list
        = R"([{"type":"qemu","vmid":423,"node":"pve1"},{"type":"qemu","vmid":422,"node":"pve2","name":"a"},
        {"type":"qemu","vmid":421,"node":"pve1","status":"unknown"},{"type":"qemu","vmid":420,"node":"pve1","status":"stopped","cpu":0}])";
    const auto vms = await(observe(clientOf(server), {}, {{400, 499}}, *known, {}));
    QVERIFY(vms && vms->size() == 4);
    QVERIFY(!vms->at(0).isRunning); // the list says so
    QVERIFY(vms->at(1).isRunning); // it does not say
    QStringList read;
    for (const ReceivedRequest &request : server.requests().sliced(before)) {
        if (request.target.endsWith("config")) {
            read << QString::fromLatin1(request.target).section(u'/', 4, 6);
        }
    }
    read.sort();
    QCOMPARE(read, (QStringList {u"pve1/qemu/423"_s, u"pve2/qemu/422"_s})); // moved, unlocked

    QList<ObservedVm> retagged = *vms;
    retagged[0].tags = {u"other"_s}; // changed right after the list was read
    const auto again = await(observe(clientOf(server), {}, {{400, 499}}, retagged, {}));
    QVERIFY(again && again->at(0).tags.isEmpty());
}

void TestProxmoxVmReads::keepsToFourRequests()
{
    QByteArray list;
    for (int vmid = 400; vmid < 420; ++vmid) {
        list += (list.isEmpty() ? "[" : ",") + QByteArray(R"({"type":"qemu","node":"pve1","vmid":)")
            + QByteArray::number(vmid) + '}';
    }
    ScriptedServer server([list](const ReceivedRequest &request) {
        return request.target.contains("resources") ? data(list + ']') : silence();
    });
    std::stop_source source;
    auto observing = observe(clientOf(server), {}, {{400, 499}}, {}, source.get_token());
    QTRY_COMPARE(server.requests().size(), 5); // the list, and four that are never answered
    QCOMPARE(server.connectionCount(), 5);
    source.request_stop();
    QCOMPARE(codeOf(await(std::move(observing))), ErrorCode::Cancelled);
    QCOMPARE(server.connectionCount(), 5);
}

QTEST_GUILESS_MAIN(TestProxmoxVmReads)

} // namespace tst_proxmoxvmreads

#include "tst_proxmoxvmreads.moc"
