// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/labaddressmap.h"
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "tests/support/places.h"
#include "tests/support/platform.h"
#include "tests/support/timeouts.h"

#include <QCoroTask>
#include <QFile>
#include <QProcess>
#include <QSslSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

namespace tst_labprocess {

using namespace castello;
using namespace Qt::StringLiterals;

/// The real process behind its control socket.
class TestLabProcess : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void saysThatNoneRuns();
    void startsOnceAndKeepsItsWorld();
    void takesScenariosFromFilesAndTests();
    void resetEndsConnections();
    void shortensLongSocketPaths();
};

void TestLabProcess::saysThatNoneRuns()
{
    const QTemporaryDir folder;
    const auto none = QCoro::waitFor(connectToLab(folder.path(), {}));
    QVERIFY(!none);
    QCOMPARE(none.error().code, ErrorCode::Unreachable);
}

void TestLabProcess::startsOnceAndKeepsItsWorld()
{
    const QTemporaryDir folder;
    const LabProgram program {test::buildPath(u"bin/castello-lab"_s), 50};
    const auto lab = QCoro::waitFor(startLab(folder.path(), program, {}));
    QVERIFY2(lab.has_value(), lab ? "" : qPrintable(lab.error().toString()));
    const auto again = QCoro::waitFor(startLab(folder.path(), program, {}));
    QVERIFY(again.has_value());

    const auto early = QCoro::waitFor(lab->addVm({9000, u"early"_s, {}, {}, {}, {}, false}, {}));
    QVERIFY(early.error().detail.contains(u"no hosts yet"));
    const LabFurniture furniture {
        u"tazlab"_s, {u"pve"_s}, {{u"local-lvm"_s, {u"images"_s}}}, {u"vmbr0"_s}, {u"tazlab"_s}};
    QVERIFY(QCoro::waitFor(lab->furnish(furniture, {})).has_value());
    QVERIFY(
        QCoro::waitFor(lab->addVm({9000, u"foreign"_s, u"pve"_s, {}, {}, u"tazlab"_s, true}, {}))
            .has_value());
    QVERIFY(QCoro::waitFor(lab->cloneVm(9000, 9001, u"clone"_s, {})).has_value());
    const auto status = QCoro::waitFor(again->status({}));
    QVERIFY(status.has_value());
    QCOMPARE(status->vms.size(), 2);
    QCOMPARE(status->vms[0].name, u"foreign"_s);
    QVERIFY(status->vms[0].isRunning);
    QCOMPARE(status->castles, QStringList {u"tazlab"_s});

    const auto refused
        = QCoro::waitFor(lab->addVm({9000, u"twice"_s, u"pve"_s, {}, {}, {}, false}, {}));
    QCOMPARE(refused.error().code, ErrorCode::InvalidInput);

    QVERIFY(QCoro::waitFor(lab->writeSecret(u"proxmox"_s, Secret("planted"), {})).has_value());
    const auto secret = QCoro::waitFor(lab->readSecret(u"proxmox"_s, {}));
    QVERIFY(secret.has_value() && secret->has_value());
    QVERIFY(**secret == Secret("planted"));
    const auto credentials = QCoro::waitFor(lab->credentials({}));
    QVERIFY(credentials.has_value());

    const LabAddressMap map(*lab);
    const QUrl url(credentials->url);
    const auto own = QCoro::waitFor(map.resolve({url.host(), quint16(url.port())}, {}));
    QCOMPARE(own.value(), (SocketAddress {u"127.0.0.1"_s, quint16(url.port())}));
    const auto nobody = QCoro::waitFor(map.resolve({u"192.168.1.151"_s, 50000}, {}));
    QCOMPARE(nobody.error().code, ErrorCode::Unreachable);

    QFile log(folder.filePath(u"lab.log"_s));
    QVERIFY(log.open(QIODevice::ReadOnly));
    QVERIFY(!log.readAll().contains("planted"));
    QVERIFY(QCoro::waitFor(lab->reset({})).has_value());
    QVERIFY(QCoro::waitFor(lab->status({}))->vms.isEmpty());
    QVERIFY(QCoro::waitFor(lab->stop({})).has_value());
    QTRY_VERIFY(!QCoro::waitFor(connectToLab(folder.path(), {})).has_value());
}

void TestLabProcess::takesScenariosFromFilesAndTests()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"scenario.json"_s);
    const auto runWith = [&](const QByteArray &scenario) {
        QFile file(path);
        if (file.open(QIODevice::WriteOnly)) {
            file.write(scenario);
        }
        file.close();
        QProcess lab;
        lab.start(test::buildPath(u"bin/castello-lab"_s),
            {u"--state"_s, folder.path(), u"--scenario"_s, path});
        lab.waitForFinished();
        return QString::fromUtf8(lab.readAllStandardError());
    };
    const QString said = runWith("{\"faults\": [\n  {\"task\": \"*\", \"fault\": \"fire\"}]}");
    QVERIFY2(said.contains(path + u":2:"_s) && said.contains(u"worker-death"_s), qPrintable(said));

    const auto lab
        = QCoro::waitFor(startLab(folder.path(), {test::buildPath(u"bin/castello-lab"_s), 50}, {}));
    QVERIFY2(lab.has_value(), lab ? "" : qPrintable(lab.error().toString()));
    const auto scenario = [](const char *fault, const char *when) {
        return QJsonObject {{u"faults"_s,
            QJsonArray {QJsonObject {{u"request"_s, u"GET /version"_s},
                {u"fault"_s, QString::fromLatin1(fault)},
                {u"when"_s, QString::fromLatin1(when)}}}}};
    };
    const auto refused = QCoro::waitFor(lab->setScenario(scenario("worker-death", "after"), {}));
    QCOMPARE(refused.error().code, ErrorCode::InvalidInput);
    QVERIFY2(refused.error().detail.contains(u"faults.0"_s), qPrintable(refused.error().detail));

    // On the wire: nothing at all comes back, and the next request is answered.
    QVERIFY(QCoro::waitFor(lab->setScenario(scenario("closed", "after"), {})).has_value());
    QCOMPARE(QCoro::waitFor(lab->status({}))->faults, QList<int> {0});
    const QUrl url(QCoro::waitFor(lab->credentials({}))->url);
    const auto ask = [&url] {
        QSslSocket socket;
        socket.setPeerVerifyMode(QSslSocket::VerifyNone);
        socket.connectToHostEncrypted(url.host(), quint16(url.port()));
        socket.waitForEncrypted();
        socket.write("GET /api2/json/version HTTP/1.1\r\nHost: lab\r\nConnection: close\r\n\r\n");
        QByteArray answer;
        while (socket.waitForReadyRead()) {
            answer += socket.readAll();
        }
        return answer;
    };
    QCOMPARE(ask(), QByteArray());
    QVERIFY(ask().startsWith("HTTP/1.1 401 "));
    QCOMPARE(QCoro::waitFor(lab->status({}))->faults, QList<int> {1});
    QVERIFY(QCoro::waitFor(lab->stop({})).has_value());
}

// Else a request that a cancelled run had sent could make its VM in the new world.
void TestLabProcess::resetEndsConnections()
{
    const QTemporaryDir folder;
    const auto lab
        = QCoro::waitFor(startLab(folder.path(), {test::buildPath(u"bin/castello-lab"_s), 50}, {}));
    QVERIFY(lab.has_value());
    const auto credentials = QCoro::waitFor(lab->credentials({}));
    QVERIFY(credentials.has_value());
    QSslSocket socket;
    QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
    configuration.setCaCertificates(QSslCertificate::fromData(credentials->authority));
    socket.setSslConfiguration(configuration);
    socket.connectToHostEncrypted(u"127.0.0.1"_s, quint16(QUrl(credentials->url).port()));
    QVERIFY(socket.waitForEncrypted());
    socket.write("GET /api2/json/version HTTP/1.1\r\nHost: lab\r\n"); // and no end yet
    QVERIFY(socket.waitForBytesWritten());
    QVERIFY(QCoro::waitFor(lab->reset({})).has_value());
    QTRY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
    QVERIFY(socket.readAll().isEmpty());
    QVERIFY(QCoro::waitFor(lab->stop({})).has_value());
}

void TestLabProcess::shortensLongSocketPaths()
{
    QVERIFY(test::kIsWindows || labSocketPath(u"/tmp/lab"_s) == u"/tmp/lab/lab.sock");
    const QString longFolder = u"/tmp/"_s + QString(120, u'x');
    QVERIFY(labSocketPath(longFolder).size() < 100);
    QVERIFY(labSocketPath(longFolder) != labSocketPath(longFolder + u'x'));
}

QTEST_GUILESS_MAIN(TestLabProcess)

} // namespace tst_labprocess

#include "tst_labprocess.moc"
