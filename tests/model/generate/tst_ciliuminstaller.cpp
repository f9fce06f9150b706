// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What the Job that brings Cilium does to one that it finds, with a helm that says what we want.
#include "model/generate/cilium.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/platform.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace tst_ciliuminstaller {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestCiliumInstaller : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void leavesWhatEverRan_data();
    void leavesWhatEverRan();
    void livingClustersGetTheSameScript();
};

namespace {

QByteArray scriptOf(const YamlValue &files)
{
    const YamlValue *script = files.find(u"data", u"install.sh");
    return script != nullptr ? script->text().toUtf8() : QByteArray();
}

Castle castle()
{
    Castle castle = CastleBuilder().castle();
    castle.cluster.cni = Cni::Cilium;
    castle.versions.cilium = u"1.20.1"_s;
    return castle;
}

QByteArray revision(int number, const QByteArray &status)
{
    return "{\"revision\":" + QByteArray::number(number)
        + ",\"updated\":\"2026-12-23T05:53:03Z\",\"status\":\"" + status
        + "\",\"chart\":\"cilium-1.20.1\",\"app_version\":\"1.20.1\",\"description\":\"release "
          "\\\"cilium\\\" 10\"}";
}

} // namespace

void TestCiliumInstaller::leavesWhatEverRan_data()
{
    QTest::addColumn<QByteArray>("history");
    QTest::addColumn<QByteArray>("calls"); // after the question
    QTest::addColumn<bool>("isDone");
    const auto list
        = [](const QByteArrayList &revisions) { return "[" + revisions.join(',') + "]"; };
    const QByteArray installs = "install\n";
    const QByteArray anew = "uninstall\ninstall\n";
    QTest::newRow("nothing") << QByteArray("Error: release: not found") << installs << true;
    QTest::newRow("deployed") << list({revision(1, "deployed")}) << QByteArray() << true;
    QTest::newRow("an install that broke off")
        << list({revision(1, "pending-install")}) << anew << true;
    QTest::newRow("an install that failed") << list({revision(1, "failed")}) << anew << true;
    QTest::newRow("an end that broke off") << list({revision(1, "uninstalling")}) << anew << true;
    QTest::newRow("an upgrade that failed")
        << list({revision(1, "deployed"), revision(2, "failed")}) << QByteArray() << true;
    QTest::newRow("an upgrade that broke off") << list(
        {revision(7, "superseded"), revision(8, "deployed"), revision(9, "pending-upgrade")})
                                               << QByteArray() << true;
    QTest::newRow("a return that broke off")
        << list({revision(1, "superseded"), revision(2, "pending-rollback")}) << QByteArray()
        << true;
    QTest::newRow("only failures are remembered")
        << list({revision(10, "failed"), revision(11, "failed")}) << QByteArray() << true;
    QTest::newRow("taken over when half made")
        << list({revision(1, "failed"), revision(2, "failed")}) << QByteArray() << true;
    QTest::newRow("nobody answers")
        << QByteArray("Error: Kubernetes cluster unreachable: dial tcp 127.0.0.1:7445: connect: "
                      "connection refused")
        << QByteArray() << false;
}

void TestCiliumInstaller::leavesWhatEverRan()
{
    CASTELLO_SKIP_ON_WINDOWS("the script needs a POSIX shell");
    QFETCH(const QByteArray, history);
    QFETCH(const QByteArray, calls);
    QFETCH(const bool, isDone);
    const QTemporaryDir folder;
    const QString helm = folder.filePath(u"helm"_s);
    QVERIFY(writeFile(folder.filePath(u"history"_s), history));
    // Errors go to the other channel, and fail; whatever else is asked for is done.
    QVERIFY(writeFile(helm,
        "#!/bin/sh\ncd \"${0%/*}\" || exit 9\ncase $1 in\nhistory)\n  grep -v '^Error' history || "
        "{ cat "
        "history >&2; exit 1; } ;;\n*) echo \"$1\" >> calls ;;\nesac\n"));
    QVERIFY(QFile::setPermissions(helm, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    const QString script = folder.filePath(u"install.sh"_s);
    QVERIFY(writeFile(script, scriptOf(ciliumInstallerScript(castle()))));

    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, folder.path() + u':' + environment.value(u"PATH"_s));
    shell.setProcessEnvironment(environment);
    shell.start(u"sh"_s, {script});
    QVERIFY(shell.waitForFinished());
    QCOMPARE(shell.exitStatus(), QProcess::NormalExit);
    QCOMPARE(shell.exitCode() == 0, isDone);
    QFile called(folder.filePath(u"calls"_s));
    QCOMPARE(called.open(QIODevice::ReadOnly) ? called.readAll() : QByteArray(), calls);
}

void TestCiliumInstaller::livingClustersGetTheSameScript()
{
    const QByteArray script = scriptOf(ciliumInstallerScript(castle()));
    QVERIFY(script.contains("--version 1.20.1 "));
    QCOMPARE(scriptOf(ciliumInstaller(castle()).at(2)), script);
}

QTEST_GUILESS_MAIN(TestCiliumInstaller)

} // namespace tst_ciliuminstaller

#include "tst_ciliuminstaller.moc"
