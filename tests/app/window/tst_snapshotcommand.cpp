// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The window's backup of etcd, of a small cluster in a lab.
#include "app/run/enginethread.h"
#include "app/window/commands/snapshotcommand.h"
#include "tests/support/files.h"
#include "tests/support/labend.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"

#include <QDirIterator>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <barrier>

namespace tst_snapshotcommand {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

constexpr int kLong = 120'000;

/// The sample with one control plane and nothing else.
QByteArray smallCastle()
{
    QByteArray text = test::sampleCastleText().replace("count: 3", "count: 1");
    const auto cut = [&text](const char *from, const char *to) {
        const qsizetype begin = text.indexOf(from);
        text.remove(begin, text.indexOf(to, begin) - begin);
    };
    cut("  worker:", "\ncomponents:");
    cut("components:", "secrets:");
    return text;
}

} // namespace

class TestSnapshotCommand : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void keepsAndSaysWhere();
    void canBeStopped();
    void saysWhyNot();

private:
    /// The text of its message; empty while there is none.
    [[nodiscard]] QString said() const
    {
        const auto *message = m_messages->findChild<QWidget *>(u"snapshotMessage"_s);
        QString text;
        for (const QLabel *label :
            message ? message->findChildren<QLabel *>() : QList<QLabel *>()) {
            text += label->text();
        }
        return text;
    }
    [[nodiscard]] int snapshots() const
    {
        int count = 0;
        QDirIterator files(
            m_home.path(), {u"*.snapshot.age*"_s}, QDir::Files, QDirIterator::Subdirectories);
        for (; files.hasNext(); files.next()) {
            ++count;
        }
        return count;
    }

    QTemporaryDir m_home;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MessageArea> m_messages;
    std::unique_ptr<ActionRegistry> m_actions;
    std::unique_ptr<SnapshotCommand> m_command;
    QAction *m_action = nullptr;
};

void TestSnapshotCommand::initTestCase()
{
    test::useUserHome(m_home.path());
    m_workspace = std::make_unique<Workspace>();
    m_messages = std::make_unique<MessageArea>();
    m_actions = std::make_unique<ActionRegistry>();
    m_command = std::make_unique<SnapshotCommand>(
        m_workspace.get(), m_actions.get(), m_messages.get(), nullptr);
    m_action = m_actions->action(u"castle.snapshot"_s);
    m_workspace->session.start(smallCastle());
    RunController &run = m_workspace->run;
    run.access().setSpeed(60);
    QSignalSpy consent(&run, &RunController::consentWanted);
    QSignalSpy ended(&run, &RunController::runEnded);
    run.deploy();
    QTRY_VERIFY_WITH_TIMEOUT(!consent.isEmpty(), kLong);
    run.carryOut();
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
    QCOMPARE(ended.first().first().value<RunReport>().kind, RunReport::Kind::Deployed);
}

void TestSnapshotCommand::cleanupTestCase()
{
    m_command.reset();
    m_workspace.reset();
    test::endLab();
}

void TestSnapshotCommand::keepsAndSaysWhere()
{
    m_action->trigger();
    QVERIFY(!m_action->isEnabled());
    QTRY_VERIFY_WITH_TIMEOUT(m_action->isEnabled(), kLong);
    QVERIFY2(said().contains(u"backups/etcd/tazlab-"_s), qPrintable(said()));
    QCOMPARE(snapshots(), 1);
}

void TestSnapshotCommand::canBeStopped()
{
    m_action->trigger();
    auto *stop = m_messages->findChild<QPushButton *>(u"stopSnapshot"_s);
    QVERIFY(stop);
    // While the engine is held with a socket open, nobody else may touch that socket.
    QTest::failOnWarning(QRegularExpression(u"another thread"_s));
    const auto meeting = std::make_shared<std::barrier<>>(2);
    m_workspace->run.engine().post([meeting] {
        meeting->arrive_and_wait();
        meeting->arrive_and_wait();
    });
    meeting->arrive_and_wait();
    stop->click();
    meeting->arrive_and_wait();
    QTRY_VERIFY_WITH_TIMEOUT(m_action->isEnabled(), kLong);
    QTRY_COMPARE(said(), QString());
    QCOMPARE(snapshots(), 1);
}

void TestSnapshotCommand::saysWhyNot()
{
    test::endLab();
    m_action->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(m_action->isEnabled(), kLong);
    QVERIFY(!said().isEmpty());
    QVERIFY(!said().contains(u"backups/etcd"_s));
}

QTEST_MAIN(TestSnapshotCommand)

} // namespace tst_snapshotcommand

#include "tst_snapshotcommand.moc"
