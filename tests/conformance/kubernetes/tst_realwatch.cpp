// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Lists, watches, health, exec and port-forward against Kubernetes' own API server, controller
// manager and scheduler.
#include "backends/kubernetes/kubernetesstreams.h"
#include "backends/kubernetes/podstreams.h"
#include "model/health/assess.h"
#include "model/health/castleevent.h"
#include "tests/conformance/kubernetes/realcontrolplane.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

namespace tst_realwatch {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QByteArray deployment(const QByteArray &name, const QByteArray &container)
{
    return "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: web, name: " + name
        + "}, spec: {selector: {matchLabels: {a: " + name + "}}, template: {metadata: {labels: {a: "
        + name + "}}, spec: {containers: [{name: c, image: i, " + container + "}]}}}}";
}

} // namespace

class TestRealWatch : public QObject, RealControlPlane
{
    Q_OBJECT
    /// One that runs on a kubelet's own streaming code; made once.
    void havePod()
    {
        if (exec({u"true"_s})) {
            return;
        }
        const QString port = freePort();
        start(u"kubelet-streams %1 crt key"_s.arg(port));
        HttpRequest machine {"POST",
            "/api/v1/nodes",
            {{"Content-Type", "application/yaml"}},
            {},
            "metadata: {name: here}\nstatus: {addresses: [{type: InternalIP, address: 127.0.0.1}], "
            "daemonEndpoints: {kubeletEndpoint: {Port: "
                + port.toLatin1() + "}}}"};
        QVERIFY(await(askKubernetes(m_client->route(), machine, {})));
        QTRY_VERIFY_WITH_TIMEOUT(
            apply("{apiVersion: v1, kind: Pod, metadata: {namespace: web, name: p}, spec: "
                  "{nodeName: here, containers: [{name: c, image: i}]}}"),
            kPatience);
        QTRY_VERIFY_WITH_TIMEOUT(exec({u"true"_s}).has_value(), kPatience);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!isInstalled()) {
            QSKIP("needs etcd and Kubernetes' servers, which ./dev conformance brings");
        }
        startControlPlane();
        QVERIFY(apply("{apiVersion: v1, kind: Namespace, metadata: {name: web, labels: "
                      "{pod-security.kubernetes.io/enforce: baseline}}}"));
    }

    void watchesFromTheVersionOfAList()
    {
        const auto list = await(listWatched(m_client->route(), Watched::Deployments, {}));
        QVERIFY(apply(deployment("brief", "env: [{name: A, value: hunter2}]")));
        QVERIFY(await(
            m_client->objects().remove({u"apps/v1"_s, u"Deployment"_s, u"web"_s, u"brief"_s}, {})));
        std::stop_source stop;
        QList<QJsonObject> told;
        const OnObject tell = [&](const QString &name, const QJsonObject &object) {
            QCOMPARE(name, u"web/brief"_s);
            told << object;
            if (object.isEmpty()) {
                stop.request_stop();
            }
        };
        QCOMPARE(codeOf(await(watchKubernetes(m_client->route(),
                     Watched::Deployments,
                     list.value().version,
                     tell,
                     stop.get_token()))),
            ErrorCode::Cancelled);
        QCOMPARE(told.first().value(u"spec")[u"replicas"].toInt(), 1);
        QVERIFY(!QJsonDocument(told.first()).toJson().contains("hunter2"));
    }

    void understandsItsRefusals()
    {
        const KubernetesRoute route = m_client->route();
        QCOMPARE(codeOf(await(listWatched(route, Watched::Volumes, {}))), ErrorCode::NotFound);
        const LogOrder order {
            {LogSource::Kind::Container, {}, u"c"_s, u"web"_s, u"gone"_s}, 5, true};
        QCOMPARE(codeOf(await(streamPodLog(route, order, [](QByteArrayView) { }, {}))),
            ErrorCode::NotFound);
    }

    void namesWhatItsControllersSay()
    {
        QVERIFY(apply(deployment("root", "securityContext: {privileged: true}")));
        QVERIFY(apply(deployment("homeless", "tty: false")));
        QTRY_VERIFY_WITH_TIMEOUT(look() && healthNamed(u"root"_s).reason == u"FailedCreate"
                && healthNamed(u"homeless"_s).reason == u"Unschedulable"
                && m_events.contains(u"FailedScheduling"_s),
            kPatience);
        CASTELLO_SAYS(healthNamed(u"root"_s).diagnosis.cause, u"Pod Security");
        CASTELLO_SAYS(healthNamed(u"homeless"_s).diagnosis.remedy.toString(), u"add a worker");
        const CastleEvent event
            = m_events[u"FailedScheduling"_s]; // written by the newer events API
        QVERIFY(event.isWarning && event.subject.startsWith(u"pod/web/homeless-"));
        QCOMPARE_LT(event.time.secsTo(QDateTime::currentDateTimeUtc()), kPatience / 1000);
    }

    void runsCommandsThroughAKubeletsOwnCode()
    {
        if (QStandardPaths::findExecutable(u"kubelet-streams"_s).isEmpty()) {
            QSKIP("needs kubelet-streams, which ./dev conformance builds");
        }
        havePod();

        const QByteArray data = noise();
        QCOMPARE(exec({u"sh"_s, u"-c"_s, u"cat; echo 'a&b +c' >&2; exit 7"_s}, data).value(), 7);
        QVERIFY(m_output[ExecChannel::Output] == data);
        QCOMPARE(m_output[ExecChannel::ErrorOutput], "a&b +c\n");
        CASTELLO_SAYS(exec({u"nothing"_s}).error().toString(), u"executable file not found");
        QCOMPARE(exec({u"sh"_s}, {}, true).value(), 0);
        QCOMPARE(m_output[ExecChannel::Output], "81x25");
    }

    void forwardsThroughAKubeletsOwnCode()
    {
        if (QStandardPaths::findExecutable(u"kubelet-streams"_s).isEmpty()) {
            QSKIP("needs kubelet-streams, which ./dev conformance builds");
        }
        havePod();
        const QByteArray data = noise();
        QTcpServer inPod; // says it all back, and hangs up
        QTcpServer here;
        QVERIFY(inPod.listen(QHostAddress::LocalHost) && here.listen(QHostAddress::LocalHost));
        connect(&inPod, &QTcpServer::pendingConnectionAvailable, this, [&] {
            QTcpSocket *asker = inPod.nextPendingConnection();
            connect(asker, &QIODevice::readyRead, asker, [asker, &data] {
                if (asker->bytesAvailable() == data.size()) {
                    asker->write(asker->readAll());
                    asker->disconnectFromHost();
                }
            });
        });
        QTcpSocket browser;
        browser.connectToHost(QHostAddress::LocalHost, here.serverPort());
        browser.write(data);
        QTRY_VERIFY(here.hasPendingConnections());
        QTcpSocket *connection = here.nextPendingConnection();
        QVERIFY(
            await(forwardConnection(m_client->route(), m_pod, inPod.serverPort(), connection, {})));
        QTRY_COMPARE_WITH_TIMEOUT(browser.bytesAvailable(), data.size(), kPatience);
        QVERIFY(browser.readAll() == data);
        CASTELLO_SAYS(await(forwardConnection(
                                m_client->route(), m_pod, freePort().toUShort(), connection, {}))
                          .error()
                          .toString(),
            u"connection refused");
    }

private:
    /// More than all buffers on the way hold.
    static QByteArray noise()
    {
        QList<quint32> numbers(8 << 20);
        QRandomGenerator(1).fillRange(numbers.data(), numbers.size());
        return {reinterpret_cast<const char *>(numbers.constData()), numbers.size() * 4};
    }

    Result<int> exec(
        const QStringList &command, const QByteArray &input = {}, bool hasTerminal = false)
    {
        m_output.clear();
        const auto use = [&](ChannelSocket *channels) {
            connect(channels,
                &ChannelSocket::received,
                this,
                [this](quint8 channel, const QByteArray &bytes) { m_output[channel] += bytes; });
            if (hasTerminal) {
                channels->send(ExecChannel::Resize, "{\"Width\":81,\"Height\":25}");
            }
            for (qsizetype at = 0; at < input.size(); at += 70'000) {
                channels->send(ExecChannel::Input, input.mid(at, 70'000));
            }
            channels->send(ExecChannel::End, QByteArray(1, ExecChannel::Input));
        };
        return await(execInPod(m_client->route(), {m_pod, command, hasTerminal}, use, {}));
    }

    /// As if two minutes later.
    bool look()
    {
        m_seen.now = QDateTime::currentDateTimeUtc().addSecs(120);
        for (const Watched kind : {Watched::Pods, Watched::Deployments, Watched::Events}) {
            m_seen.objects[kind] = await(listWatched(m_client->route(), kind, {})).value().objects;
        }
        for (const QJsonObject &object : std::as_const(m_seen.objects[Watched::Events])) {
            const CastleEvent event = kubernetesEvent(m_seen, object);
            if (!event.subject.contains(u"brief")) {
                m_events.insert(event.reason, event);
            }
        }
        return true;
    }

    [[nodiscard]] HealthItem healthNamed(const QString &name) const
    {
        return healthOf(m_seen, findWorkload(m_seen, name).value());
    }

    ObservedCastle m_seen {Castle()};
    QMap<QString, CastleEvent> m_events; ///< by reason
    LogSource m_pod {LogSource::Kind::Container, {}, u"c"_s, u"web"_s, u"p"_s};
    QMap<quint8, QByteArray> m_output; ///< of the last command, by channel
};

QTEST_GUILESS_MAIN(TestRealWatch)

} // namespace tst_realwatch

#include "tst_realwatch.moc"
