// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/pki.h"
#include "backends/talos/talosclient.h"
#include "machine.qpb.h"
#include "state.qpb.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"
#include "tests/support/timeouts.h"

#include <QProtobufSerializer>
#include <QTest>

namespace tst_talostroubles {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

namespace wire = talosapi::machine;

struct ScriptedMachine
{
    explicit ScriptedMachine(ScriptedGrpcServer::Script script)
        : server(*createAuthority(
                     {KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, QDateTime::currentDateTimeUtc()}),
              {},
              std::move(script))
    { }

    [[nodiscard]] TalosClient client(TalosPatience patience = {}) const
    {
        return {{u"10.0.0.5"_s, kTalosApiPort},
            TalosMaintenance(),
            std::make_shared<ToLoopback>(server.port()),
            patience};
    }

    [[nodiscard]] Async<QList<Trouble>> troubles(
        TalosPatience patience = {}, std::stop_token stop = {}) const
    {
        return client(patience).troubles(std::move(stop));
    }

    ScriptedGrpcServer server;
};

GrpcReply replyOf(const QProtobufMessage &message)
{
    QProtobufSerializer serializer;
    return {{message.serialize(&serializer)}};
}

/// Events as `STATE: MESSAGE`; health is not known.
wire::ServiceInfo service(const QString &id, const QStringList &lines)
{
    wire::ServiceInfo info;
    wire::ServiceEvents events;
    for (const QString &line : lines) {
        wire::ServiceEvent event;
        event.setState(line.section(u": "_s, 0, 0));
        event.setMsg(line.section(u": "_s, 1));
        events.setEvents(events.events() + QList {event});
        info.setState(event.state());
    }
    wire::ServiceHealth health;
    health.setUnknown(true);
    info.setId_proto(id);
    info.setEvents(events);
    info.setHealth(health);
    return info;
}

GrpcReply unwell(const QByteArray &method, const QByteArray &request)
{
    if (method.endsWith("ServiceList")) {
        wire::ServiceList list;
        list.setServices({service(u"dashboard"_s, {u"Running: Process started"_s}),
            service(u"ext-once"_s, {u"Finished: Service finished successfully"_s}),
            service(u"etcd"_s, {u"Preparing: Running pre state"_s}),
            service(
                u"kubelet"_s, {u"Waiting: Error running kubelet"_s, u"Running: Started task"_s})});
        wire::ServiceListResponse response;
        response.setMessages({list});
        return replyOf(response);
    }
    if (method.endsWith("Logs")) {
        talosapi::common::Data data;
        data.setBytes("exec format error\n");
        return request.contains("kube-system/api-a:api") ? replyOf(data)
                                                         : GrpcReply {{}, 2, "not found"};
    }
    namespace cosi = talosapi::cosi::resource;
    cosi::Metadata metadata;
    metadata.setId_proto(u"kube-system/api-a"_s);
    cosi::Spec spec;
    spec.setYamlSpec(
        u"containerStatuses: [{name: well, ready: true}, {name: api, state: {waiting: {reason: CrashLoopBackOff, message: back-off}}}]"_s);
    cosi::Resource pod;
    pod.setMetadata(metadata);
    pod.setSpec(spec);
    cosi::ListResponse response;
    response.setResource(pod);
    return replyOf(response);
}

GrpcReply silent(const QByteArray &, const QByteArray &)
{
    return {.isSilent = true};
}

} // namespace

/// Answers in the forms of Talos v1.13.9: system/service_runner.go, runner/restart, adapters/k8s.
class TestTalosTroubles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tellsWhatDoesNotRun()
    {
        const auto troubles = await(ScriptedMachine(unwell).troubles());
        QStringList lines;
        std::ranges::transform(troubles.value(), std::back_inserter(lines), &Trouble::toString);
        QCOMPARE(lines,
            (QStringList {u"etcd [Preparing]: Running pre state"_s,
                u"kubelet [Waiting]: Error running kubelet"_s,
                u"api [CrashLoopBackOff]: back-off | exec format error"_s}));
    }

    void followsTheKernelUntilItIsCancelled()
    {
        const ScriptedMachine machine([](const QByteArray &method, const QByteArray &request) {
            talosapi::common::Data data;
            data.setBytes("kern: info: one message without its line break");
            GrpcReply reply = method.endsWith("Dmesg") ? replyOf(data) : unwell(method, request);
            reply.isSilent = method.endsWith("Dmesg") && !request.isEmpty(); // follow
            return reply;
        });
        std::stop_source stop;
        QByteArray log;
        const TakePiece take = [&](QByteArrayView piece) {
            log += piece;
            stop.request_stop();
            return Result<void>();
        };
        QCOMPARE(codeOf(await(machine.client().log({}, -1, true, take, stop.get_token()))),
            ErrorCode::Cancelled);
        QVERIFY(log.endsWith("line break\n"));
        QCOMPARE(codeOf(await(ScriptedMachine(silent)
                         .client({std::chrono::seconds(1)})
                         .log({}, -1, true, take, {}))),
            ErrorCode::Unreachable);
    }

    void isRefused()
    {
        const ScriptedMachine machine([](const auto &, const auto &) { return GrpcReply {{}, 7}; });
        QCOMPARE(await(machine.troubles()).error().code, ErrorCode::PermissionDenied);
    }

    void timesOut()
    {
        QCOMPARE(await(ScriptedMachine(silent).troubles({std::chrono::seconds(2)})).error().code,
            ErrorCode::Timeout);
    }

    void isCancelled()
    {
        const ScriptedMachine machine(silent);
        std::stop_source stop;
        auto task = machine.troubles({}, stop.get_token());
        QTRY_COMPARE(machine.server.calls().size(), 1);
        stop.request_stop();
        QCOMPARE(await(std::move(task)).error().code, ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestTalosTroubles)

} // namespace tst_talostroubles

#include "tst_talostroubles.moc"
