// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/kubernetesclient.h"
#include "backends/kubernetes/kubernetesstreams.h"
#include "backends/kubernetes/podstreams.h"
#include "backends/secrets/pki/pki.h"
#include "tests/support/await.h"
#include "tests/support/says.h"
#include "tests/support/scriptedserver.h"

#include <QJsonDocument>
#include <QTest>

namespace tst_kubernetesstreams {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

KubernetesRoute routeTo(const ScriptedServer &server, std::chrono::milliseconds patience = 20s)
{
    const QUrl url(u"https://127.0.0.1:%1"_s.arg(server.port()));
    static const CertificateAndKey admin = createAuthority(
        {KeyType::EcdsaP256, {u"kubernetes"_s}, {}, {}, {}, QDateTime::currentDateTimeUtc()})
                                               .value();
    return KubernetesClient::create(
        {url, server.certificate(), admin}, std::make_shared<DirectAddressMap>(), patience)
        ->route();
}

/// In chunks that end anywhere; a stream that has not ended stays open.
ScriptedServer::Script streaming(const QByteArray &body, bool ends)
{
    QByteArray bytes = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    for (qsizetype at = 0; at < body.size(); at += 7) {
        bytes += QByteArray::number(body.mid(at, 7).size(), 16) + "\r\n" + body.mid(at, 7) + "\r\n";
    }
    const ScriptedReply reply {ends ? bytes + "0\r\n\r\n" : bytes, ScriptedReply::Then::StaySilent};
    return [reply](const ReceivedRequest &) { return reply; };
}

const QByteArray kPod
    = R"({"metadata":{"namespace":"a","name":"b","resourceVersion":"8"},"spec":{"containers":[{"name":"c","env":[{"value":"hunter2"}]}]}})";
const LogOrder kOrder {{LogSource::Kind::Container, {}, u"c"_s, u"a"_s, u"b/../c"_s}, 0};

/// Switches to WebSocket and sends these messages of channels at once, in the same packet.
ScriptedServer::Script switching(
    const QList<QByteArray> &messages, ScriptedReply::Then then = ScriptedReply::Then::Close)
{
    return [=](const ReceivedRequest &request) {
        QByteArray bytes = "HTTP/1.1 101 Switching Protocols\r\nSec-WebSocket-Accept: "
            + webSocketAccept(request.header("Sec-WebSocket-Key")) + "\r\n\r\n";
        for (const QByteArray &message : messages) {
            bytes += QByteArray(1, char(0x82)) + char(message.size()) + message;
        }
        return ScriptedReply {bytes, then};
    };
}

const QByteArray kExitStatus
    = "\x03"
      R"({"status":"Failure","details":{"causes":[{"reason":"ExitCode","message":"7"}]}})";
const ExecOrder kExec {kOrder.source, {u"sh"_s, u"a&b=c d"_s}};

} // namespace

class TestKubernetesStreams : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void listsWithoutWhatMayBeSecret()
    {
        const ScriptedServer server([](const auto &) {
            return answer(
                "200 OK", R"({"metadata":{"resourceVersion":"9"},"items":[)" + kPod + "]}");
        });
        const auto list = await(listWatched(routeTo(server), Watched::Pods, {}));
        QCOMPARE(list->version, u"9"_s);
        const QByteArray kept = QJsonDocument(list->objects[u"a/b"_s]).toJson();
        QVERIFY(kept.contains("\"c\"") && !kept.contains("hunter2"));
    }

    void watchesToTheBookmark()
    {
        const ScriptedServer server(streaming(R"({"type":"ADDED","object":)" + kPod + "}\n"
                + R"({"type":"DELETED","object":)" + kPod + "}\n"
                + R"({"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"12"}}})" + '\n',
            true));
        QStringList told;
        const OnObject tell = [&told](const QString &name, const QJsonObject &object) {
            told << (object.isEmpty() ? u'-' : u'+') + name;
        };
        QCOMPARE(await(watchKubernetes(routeTo(server), Watched::Pods, u"7"_s, tell, {})).value(),
            u"12"_s);
        QCOMPARE(told, (QStringList {u"+a/b"_s, u"-a/b"_s}));
        QCOMPARE(server.requests().first().parameters()[u"resourceVersion"_s], u"7"_s);
    }

    void aWatchThatExpiredOrIsGarbledEndsAtOnce()
    {
        for (const QByteArray &line :
            {R"({"type":"ERROR","object":{"code":410,"message":"too old resource version"}})"_ba,
                "<html>"_ba}) {
            const ScriptedServer server(streaming(line + '\n', false));
            QCOMPARE(codeOf(await(watchKubernetes(routeTo(server), Watched::Pods, u"7"_s, {}, {}))),
                ErrorCode::Conflict);
        }
    }

    void isCancelledMidway()
    {
        const ScriptedServer server(
            streaming(R"({"type":"ADDED","object":)" + kPod + "}\n", false));
        std::stop_source watching;
        const OnObject tell = [&watching](const auto &, const auto &) { watching.request_stop(); };
        QCOMPARE(codeOf(await(watchKubernetes(
                     routeTo(server), Watched::Pods, u"7"_s, tell, watching.get_token()))),
            ErrorCode::Cancelled);
        std::stop_source reading;
        const auto take = [&reading](QByteArrayView) { reading.request_stop(); };
        QCOMPARE(codeOf(await(streamPodLog(routeTo(server), kOrder, take, reading.get_token()))),
            ErrorCode::Cancelled);
        QCOMPARE(server.requests().last().target,
            "/api/v1/namespaces/a/pods/b%2F..%2Fc/log?container=c&timestamps=true&tailLines=0");
    }

    void isRefusedOrTimesOut()
    {
        const ScriptedServer refusing([](const auto &) { return answer("403 Forbidden", "{}"); });
        const ScriptedServer silent([](const auto &) { return silence(); });
        const auto take = [](QByteArrayView) { QFAIL("a refusal is no log"); };
        for (const auto &[route, code] : {std::pair(routeTo(refusing), ErrorCode::PermissionDenied),
                 std::pair(routeTo(silent, 1s), ErrorCode::Timeout)}) {
            QCOMPARE(codeOf(await(listWatched(route, Watched::Volumes, {}))), code);
            QCOMPARE(codeOf(await(streamPodLog(route, kOrder, take, {}))), code);
            QCOMPARE(codeOf(await(askStatsSummary(route, u"oak"_s, {}))), code);
        }
        QCOMPARE(codeOf(await(watchKubernetes(routeTo(refusing), Watched::Pods, u"7"_s, {}, {}))),
            ErrorCode::PermissionDenied);
    }

    void runsACommandToItsExitCode()
    {
        const ScriptedServer server(switching({"\x01", "\x01out", kExitStatus}));
        QByteArray output;
        const auto use = [&output](ChannelSocket *channels) {
            connect(channels,
                &ChannelSocket::received,
                channels,
                [&output](quint8 channel, const QByteArray &bytes) {
                    output += channel == ExecChannel::Output ? bytes : QByteArray();
                });
        };
        QCOMPARE(await(execInPod(routeTo(server), kExec, use, {})).value(), 7);
        QCOMPARE(output, "out");
        const ReceivedRequest request = server.requests().first();
        QVERIFY(request.target.startsWith("/api/v1/namespaces/a/pods/b%2F..%2Fc/exec?"));
        QCOMPARE(request.parameters()[u"command"_s], u"a&b=c d"_s);
    }

    void saysWhyACommandHasNoExitCode()
    {
        const auto outcome = [](const ScriptedServer::Script &script,
                                 std::chrono::milliseconds patience = 20s) {
            const ScriptedServer server(script);
            return codeOf(
                await(execInPod(routeTo(server, patience), kExec, [](ChannelSocket *) { }, {})));
        };
        QCOMPARE(outcome(switching({"\x01out"})), ErrorCode::Unreachable);
        QCOMPARE(outcome([](const auto &) { return answer("403 Forbidden", "{}"); }),
            ErrorCode::PermissionDenied);
        QCOMPARE(
            outcome([](const auto &) { return answer("200 OK", "{}"); }), ErrorCode::Unexpected);
        QCOMPARE(
            outcome([](const auto &) { return ScriptedReply {"HTTP/1.1 101 Switching\r\n\r\n"}; }),
            ErrorCode::Unexpected);
        QCOMPARE(outcome([](const auto &) { return silence(); }, 2s), ErrorCode::Timeout);
    }

    void leavesACommandWhenStopped()
    {
        const ScriptedServer server(switching({}, ScriptedReply::Then::StaySilent));
        std::stop_source stop;
        const auto use = [&stop](ChannelSocket *) { stop.request_stop(); };
        QCOMPARE(codeOf(await(execInPod(routeTo(server), kExec, use, stop.get_token()))),
            ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestKubernetesStreams)

} // namespace tst_kubernetesstreams

#include "tst_kubernetesstreams.moc"
