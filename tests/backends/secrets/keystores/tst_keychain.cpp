// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/keystores/keychainkeystore.h"
#include "tests/support/platform.h"

#include <QProcess>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QStandardPaths>
#include <qt6keychain/keychain.h>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>

namespace tst_keychain {

using namespace castello;
using namespace Qt::StringLiterals;

/// The test runs itself again inside a bus of its own with a keyring of its own: never the user's.
namespace {

constexpr const char *kInside = "CASTELLO_TEST_INSIDE_SESSION";

} // namespace

class TestKeychain : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keepsEntriesInASession();
    void saysThatItIsLocked();
    void saysSoWithoutABus();
    void leavesOtherProgramsEntriesAlone();

private:
    static void runInASession(const char *function);
};

/// One of the tests, inside a session with an unlocked keyring.
void TestKeychain::runInASession(const char *function)
{
    if (test::kIsWindows || test::kIsMac) {
        QSKIP("only Linux reaches its keychain through D-Bus");
    }
    for (const auto &program : {u"dbus-run-session"_s, u"gnome-keyring-daemon"_s, u"bash"_s}) {
        if (QStandardPaths::findExecutable(program).isEmpty()) {
            QSKIP(qPrintable(u"needs "_s + program));
        }
    }
    const QTemporaryDir home;
    auto environment = QProcessEnvironment::systemEnvironment();
    for (const auto &name : {u"HOME"_s,
             u"XDG_DATA_HOME"_s,
             u"XDG_RUNTIME_DIR"_s,
             u"XDG_CONFIG_HOME"_s,
             u"XDG_CACHE_HOME"_s}) {
        environment.insert(name, home.path());
    }
    environment.insert(QString::fromLatin1(kInside), u"1"_s);
    QProcess session;
    session.setProcessEnvironment(environment);
    session.setProcessChannelMode(QProcess::MergedChannels);
    session.start(u"dbus-run-session"_s,
        {u"--"_s,
            u"bash"_s,
            u"-c"_s,
            u"printf pw | gnome-keyring-daemon --unlock --components=secrets >/dev/null && exec \"$0\" tst_keychain \"$1\""_s,
            QCoreApplication::applicationFilePath(),
            QString::fromLatin1(function)});
    QVERIFY(session.waitForFinished(200'000));
    QVERIFY2(session.exitCode() == 0, session.readAll().constData());
}

void TestKeychain::keepsEntriesInASession()
{
    if (qEnvironmentVariableIsSet(kInside)) {
        KeychainKeyStore store;
        const Secret token("tf@pve!castle=6f0b\n\0binary"_ba);
        QVERIFY(!QCoro::waitFor(store.read(u"proxmox"_s))->has_value());
        const auto written = QCoro::waitFor(store.write(u"proxmox"_s, token));
        QVERIFY2(written.has_value(), written ? "" : qPrintable(written.error().toString()));
        QVERIFY(**QCoro::waitFor(store.read(u"proxmox"_s)) == token);
        QVERIFY(QCoro::waitFor(store.remove(u"proxmox"_s)).has_value());
        QVERIFY(QCoro::waitFor(store.remove(u"proxmox"_s)).has_value());
        QVERIFY(!QCoro::waitFor(store.read(u"proxmox"_s))->has_value());
        return;
    }
    runInASession("keepsEntriesInASession");
}

void TestKeychain::saysThatItIsLocked()
{
    if (qEnvironmentVariableIsSet(kInside)) {
        KeychainKeyStore store;
        const Secret token("tf@pve!castle=6f0b"_ba);
        QVERIFY(QCoro::waitFor(store.write(u"proxmox"_s, token)).has_value());
        const QStringList lock {u"--session"_s,
            u"--print-reply"_s,
            u"--dest=org.freedesktop.secrets"_s,
            u"/org/freedesktop/secrets"_s,
            u"org.freedesktop.Secret.Service.Lock"_s,
            u"array:objpath:/org/freedesktop/secrets/collection/login"_s};
        QCOMPARE(QProcess::execute(u"dbus-send"_s, lock), 0);
        // Nobody is there to unlock it: that is an error, and not a secret that is missing.
        const auto read = QCoro::waitFor(store.read(u"proxmox"_s));
        QVERIFY(!read.has_value());
        QVERIFY2(read.error().message.contains(u"unlock"_s), qPrintable(read.error().toString()));
        const auto written = QCoro::waitFor(store.write(u"other"_s, token));
        QVERIFY(!written.has_value());
        QVERIFY(!written.error().toString().contains(u"6f0b"_s));
        return;
    }
    runInASession("saysThatItIsLocked");
}

void TestKeychain::saysSoWithoutABus()
{
    if (test::kIsWindows || test::kIsMac) {
        QSKIP("only Linux reaches its keychain through D-Bus");
    }
    qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent/bus");
    KeychainKeyStore store;
    const auto read = QCoro::waitFor(store.read(u"proxmox"_s));
    QVERIFY(!read.has_value());
    QCOMPARE(read.error().code, ErrorCode::Unreachable);
    QVERIFY(read.error().message.contains(u"keychain"_s));
    const auto written = QCoro::waitFor(store.write(u"proxmox"_s, Secret("hush"_ba)));
    QVERIFY(!written.has_value());
    QVERIFY(!written.error().toString().contains(u"hush"_s));
    QVERIFY(!QCoro::waitFor(store.remove(u"proxmox"_s)).has_value());
}

/// Windows has no separate keychain for a test, so this uses a random name and removes its entries.
void TestKeychain::leavesOtherProgramsEntriesAlone()
{
    if (!test::kIsWindows && !qEnvironmentVariableIsSet(kInside)) {
        runInASession("leavesOtherProgramsEntriesAlone");
        return;
    }
    const QString name = QUuid::createUuid().toString();
    const auto run = [](QKeychain::Job &job, const QString &key) {
        job.setAutoDelete(false);
        job.setKey(key);
        QSignalSpy finished(&job, &QKeychain::Job::finished);
        job.start();
        return finished.wait(60'000) && job.error() == QKeychain::NoError;
    };
    QKeychain::WritePasswordJob foreign(u"other"_s);
    foreign.setBinaryData("theirs");
    QVERIFY(run(foreign, name));
    const auto cleanUp = qScopeGuard([&] {
        QKeychain::DeletePasswordJob job(u"other"_s);
        run(job, name);
    });

    KeychainKeyStore store;
    QVERIFY(!QCoro::waitFor(store.read(name)).value());
    QVERIFY(QCoro::waitFor(store.write(name, Secret("ours"_ba))));
    QVERIFY(QCoro::waitFor(store.read(name)).value() == Secret("ours"_ba));
    QKeychain::ReadPasswordJob ours(u"castello"_s);
    QVERIFY(run(ours, test::kIsWindows ? u"castello/"_s + name : name)); // Linux keeps its names
    if (test::kIsWindows) {
        const auto tooLong = QCoro::waitFor(store.write(name, Secret(QByteArray(20'000, 'x'))));
        QVERIFY(!tooLong && tooLong.error().message.contains(u"Credential Manager"));
    }
    QVERIFY(QCoro::waitFor(store.remove(name)));
    QKeychain::ReadPasswordJob theirs(u"other"_s);
    QVERIFY(run(theirs, name));
    QCOMPARE(theirs.binaryData(), "theirs");
}

QTEST_GUILESS_MAIN(TestKeychain)

} // namespace tst_keychain

#include "tst_keychain.moc"
