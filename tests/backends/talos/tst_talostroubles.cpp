// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/pki.h"
#include "backends/talos/containers.h"
#include "backends/talos/talosclient.h"
#include "machine.pb.h"
#include "state.pb.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"
#include "tests/support/shared.h"
#include "tests/support/timeouts.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_talostroubles {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

namespace wire = ::machine;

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

GrpcReply replyOf(const google::protobuf::MessageLite &message)
{
    return {{QByteArray::fromStdString(message.SerializeAsString())}};
}

/// Events as `STATE: MESSAGE`; health is not known.
wire::ServiceInfo service(const QString &id, const QStringList &lines)
{
    wire::ServiceInfo info;
    wire::ServiceEvents events;
    for (const QString &line : lines) {
        wire::ServiceEvent event;
        event.set_state(line.section(u": "_s, 0, 0).toStdString());
        event.set_msg(line.section(u": "_s, 1).toStdString());
        *events.add_events() = event;
        info.set_state(event.state());
    }
    wire::ServiceHealth health;
    health.set_unknown(true);
    info.set_id(id.toStdString());
    *info.mutable_events() = events;
    *info.mutable_health() = health;
    return info;
}

/// The answer to Containers that `talosctl containers -k` printed in this text.
GrpcReply containersIn(const QString &text)
{
    static const QRegularExpression line(
        uR"((kube-system/\S+) +\S+ +\d+ +((?:CONTAINER|SANDBOX)_\w+))"_s);
    wire::Container message;
    for (const QRegularExpressionMatch &match : line.globalMatch(text)) {
        wire::ContainerInfo info;
        info.set_id(match.captured(1).toStdString());
        info.set_status(match.captured(2).toStdString());
        *message.add_containers() = info;
    }
    wire::ContainersResponse response;
    *response.add_messages() = message;
    return replyOf(response);
}

/// A machine with healthy services, no status of static pods, and the containers of a recording.
ScriptedGrpcServer::Script recorded(const QString &path)
{
    return
        [text = QString::fromUtf8(contentOf(path))](const QByteArray &method, const QByteArray &) {
            wire::ServiceListResponse services;
            *services.add_messages() = wire::ServiceList();
            if (method.endsWith("Containers")) {
                return containersIn(text);
            }
            return method.endsWith("ServiceList") ? replyOf(services) : GrpcReply();
        };
}

GrpcReply unwell(const QByteArray &method, const QByteArray &request)
{
    if (method.endsWith("ServiceList")) {
        wire::ServiceList list;
        for (const wire::ServiceInfo &info :
            {service(u"dashboard"_s, {u"Running: Process started"_s}),
                service(u"ext-once"_s, {u"Finished: Service finished successfully"_s}),
                service(u"etcd"_s, {u"Preparing: Running pre state"_s}),
                service(u"kubelet"_s,
                    {u"Waiting: Error running kubelet"_s, u"Running: Started task"_s})}) {
            *list.add_services() = info;
        }
        wire::ServiceListResponse response;
        *response.add_messages() = list;
        return replyOf(response);
    }
    if (method.endsWith("Containers")) {
        return containersIn({});
    }
    if (method.endsWith("Logs")) {
        ::common::Data data;
        data.set_bytes("exec format error\n");
        return request.contains("kube-system/api-a:api") ? replyOf(data)
                                                         : GrpcReply {{}, 2, "not found"};
    }
    namespace cosi = ::cosi::resource;
    cosi::Metadata metadata;
    metadata.set_id("kube-system/api-a");
    cosi::Spec spec;
    spec.set_yaml_spec("containerStatuses: [{name: well, ready: true}, {name: api, state: "
                       "{waiting: {reason: CrashLoopBackOff, message: back-off}}}]");
    cosi::Resource pod;
    *pod.mutable_metadata() = metadata;
    *pod.mutable_spec() = spec;
    cosi::ListResponse response;
    *response.mutable_resource() = pod;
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

    void namesAnApiServerThatNeverStarted()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/api-server-down.txt");
        const QList<Trouble> troubles = await(ScriptedMachine(recorded(path)).troubles()).value();
        QCOMPARE(troubles.size(), 3);
        QCOMPARE(troubles.first().part, u"kube-apiserver"_s);
        QCOMPARE(troubles.first().state, u"Error"_s);
    }

    void tellsTheRunningContainerFromTheExitedOne()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/static-pod-logs.txt");
        const ScriptedMachine machine(recorded(path));
        const auto talos = std::make_shared<const TalosClient>(machine.client());
        const LogSource scheduler {LogSource::Kind::Container,
            {},
            u"kube-scheduler"_s,
            u"kube-system"_s,
            u"kube-scheduler-controlplane-1"_s};
        QCOMPARE(await(machine.troubles()).value().size(), 0);
        QCOMPARE(
            await(pickContainer(talos, scheduler, ContainerRun::Newest, {})).value().containerId,
            u"9d613b57411c"_s);
        QCOMPARE(
            await(pickContainer(talos, scheduler, ContainerRun::Previous, {})).value().containerId,
            u"3a4d69e9f3c5"_s);
    }

    void anEtcdThatIsStartingMayAnswerLater()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/etcd-member-list-early.txt");
        const QString words
            = QString::fromUtf8(contentOf(path)).section(u"follow. ("_s, 1).section(u')', 0, 0);
        QVERIFY(!words.isEmpty());
        const ScriptedMachine machine(
            [words](const auto &, const auto &) { return GrpcReply {{}, 2, words.toUtf8()}; });
        QCOMPARE(codeOf(await(machine.client().etcdMembers({}))), ErrorCode::Conflict);
    }

    void asksTheLocalEtcdMember()
    {
        const ScriptedMachine machine([](const QByteArray &, const QByteArray &bytes) {
            wire::EtcdMemberListRequest request;
            wire::EtcdMemberListResponse response;
            *response.add_messages() = wire::EtcdMembers();
            return request.ParseFromString(bytes.toStdString()) && request.query_local()
                ? replyOf(response)
                : GrpcReply {{}, 14};
        });
        QVERIFY(await(machine.client().etcdMembers({})));
    }

    void followsTheKernelUntilItIsCancelled()
    {
        const ScriptedMachine machine([](const QByteArray &method, const QByteArray &request) {
            ::common::Data data;
            data.set_bytes("kern: info: one message without its line break");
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
