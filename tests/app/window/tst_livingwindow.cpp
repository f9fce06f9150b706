// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The window beside a castle that lives in a lab: it sees trouble, shows logs and acts.
#include "app/panels/living/livingtable.h"
#include "app/panels/living/logview.h"
#include "app/run/sidejob.h"
#include "app/window/workbench.h"
#include "backends/engine/core/site.h"
#include "backends/lab/client/labpaths.h"
#include "backends/opening/target.h"
#include "tests/backends/git/person.h"
#include "tests/support/labend.h"
#include "tests/support/panels.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QApplication>
#include <QDesktopServices>
#include <QFileDialog>
#include <QInputDialog>
#include <QLabel>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTcpSocket>

namespace tst_livingwindow {

using namespace castello;
using namespace Qt::StringLiterals;
using Phase = CastleMonitor::Phase;

namespace {

constexpr int kLong = 120'000;

} // namespace

class TestLivingWindow : public QObject
{
    Q_OBJECT
    std::optional<test::WindowStage> m_stage;
    QString m_file;
    QUrl m_opened;

    template <class T>
    [[nodiscard]] T *find(const char *name) const
    {
        return m_stage->window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] Workspace &workspace() const { return *m_stage->window->workspace(); }
    [[nodiscard]] CastleMonitor &monitor() const { return workspace().monitor; }
    [[nodiscard]] QAction *command(const char *id) const
    {
        return m_stage->window->actionRegistry()->action(QLatin1StringView(id));
    }
    [[nodiscard]] HealthItem item(const QString &id) const
    {
        return monitor().health()->items().value(monitor().health()->rowOf(id));
    }
    [[nodiscard]] QString message(const char *id) const
    {
        QString text;
        for (const QLabel *label :
            find<QWidget>(id) ? find<QWidget>(id)->findChildren<QLabel *>() : QList<QLabel *>()) {
            text += label->text();
        }
        return text;
    }

    /// Waits for the question, whose explanation has these words, and agrees.
    void agree(const char *button, const QString &words)
    {
        QTRY_VERIFY_WITH_TIMEOUT(find<QPushButton>(button), kLong);
        CASTELLO_SAYS(
            qobject_cast<QMessageBox *>(find<QPushButton>(button)->window())->informativeText(),
            words);
        QTest::mouseClick(find<QPushButton>(button), Qt::LeftButton);
        QTRY_VERIFY(!find<QPushButton>(button));
    }

    static void mishap(const QString &kind, const QString &subject = {})
    {
        QVERIFY(test::await(
            test::await(connectToLab(labFolder(), {})).value().addMishap(kind, subject, {})));
    }

    void runToItsEnd(Plan::Purpose purpose)
    {
        RunController &run = workspace().run;
        run.makePlan(purpose);
        QTRY_VERIFY_WITH_TIMEOUT(!run.isBusy(), kLong);
        QSignalSpy ended(&run, &RunController::runEnded);
        const Phase before = monitor().phase();
        run.carryOut();
        QVERIFY(!command("cluster.restart")->isEnabled());
        QCOMPARE(monitor().phase(), before); // the watch goes on during the run
        QVERIFY(ended.wait(kLong));
    }

public Q_SLOTS:
    void browse(const QUrl &address) { m_opened = address; }

private Q_SLOTS:
    void initTestCase()
    {
        QDesktopServices::setUrlHandler(u"http"_s, this, "browse");
        m_stage.emplace();
        m_file = m_stage->open(test::sampleCastleText()
                                   .replace("count: 3", "count: 1")
                                   .replace("replicas: 3}",
                                       "replicas: 1}\n  backups: {target: 'nfs://nas.lan:/castle', "
                                       "schedule: '*/2 * * * *', retain: 100}")
            + "apps: {blog: {image: ghcr.io/tazlab/blog:1.4}}\n");
        workspace().access.setSpeed(60);
        runToItsEnd(Plan::Purpose::Deploy);
        QTRY_COMPARE_WITH_TIMEOUT(
            find<QPushButton>("healthState")->text() + monitor().summary().left(10),
            u"HealthyEverything"_s,
            kLong);
    }

    void cleanupTestCase()
    {
        QDesktopServices::unsetUrlHandler(u"http"_s);
        m_stage->window.reset();
        test::endLab();
    }

    void leadsFromTroubleToItsLog()
    {
        mishap(u"crashing-image"_s, u"blog"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            item(u"deployment/blog/blog"_s).reason, u"CrashLoopBackOff"_s, kLong);
        CASTELLO_SAYS(find<QPushButton>("healthState")->text(), u"attention");
        QTest::mouseClick(find<QPushButton>("healthState"), Qt::LeftButton);
        QVERIFY(find<QWidget>("health")->isAncestorOf(QApplication::focusWidget()));
        CASTELLO_SAYS(test::labelsIn(find<QWidget>("cause.deployment/blog/blog")), u"REMEDY");
        find<QWidget>("cause.deployment/blog/blog")->findChild<QPushButton *>()->click();
        QTRY_VERIFY_WITH_TIMEOUT(
            find<LogView>("logText")->toPlainText().contains(u"told to crash"), kLong);

        find<QPushButton>("logSave")->click();
        const QString path = m_stage->home.filePath(u"blog.log"_s);
        Q_EMIT find<QFileDialog>("logDialog")->fileSelected(path);
        find<QFileDialog>("logDialog")->close();
        QVERIFY(test::contentOf(path).contains("told to crash"));
        QVERIFY(test::isPrivateFile(path));
        mishap(u"none"_s);
        QTRY_COMPARE_WITH_TIMEOUT(monitor().health()->attentionCount(), 0, kLong);
    }

    void followsALogUntilItsPanelIsClosed()
    {
        const auto *view = find<LogView>("logText");
        monitor().setSubject(u"service/worker-1/kubelet"_s);
        QTRY_VERIFY_WITH_TIMEOUT(view->blockCount() > 1, kLong);
        const int lines = view->blockCount();
        QTRY_VERIFY_WITH_TIMEOUT(view->blockCount() > lines, kLong);
        command("view.logs")->trigger();
        QCOMPARE(view->keptText(), QString());
    }

    void asksBeforeItActs()
    {
        workspace().selection.select(u"groups.worker.machines.worker-1"_s);
        QVERIFY(!command("cluster.scale")->isEnabled());
        command("cluster.cordon")->trigger();
        agree("performOperation", u"until you uncordon it"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            item(u"machine/worker-1"_s).reason, u"SchedulingDisabled"_s, kLong);
        QTRY_VERIFY_WITH_TIMEOUT(command("cluster.uncordon")->isEnabled(), kLong);
        command("cluster.uncordon")->trigger();
        agree("performOperation", u"Uncordon worker-1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            message("operationMessage"), u"tazlab: Done: Uncordon worker-1"_s, kLong);

        workspace().selection.select(u"apps.blog"_s);
        QVERIFY(!command("cluster.drain")->isEnabled());
        command("cluster.scale")->trigger();
        find<QInputDialog>("replicasQuestion")->setIntValue(2);
        find<QInputDialog>("replicasQuestion")->accept();
        agree("performOperation", u"from 1 to 2"_s);
        QTRY_VERIFY_WITH_TIMEOUT(
            message("operationMessage").startsWith(u"tazlab: Done: Scale"), kLong);
    }

    void forwardsAPortUntilItIsStopped()
    {
        command("cluster.open")->trigger();
        agree("forwardPort", u"every user"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_opened.host(), u"127.0.0.1"_s, kLong);
        CASTELLO_SAYS(message("forwardMessage"), m_opened.toString());
        const auto page = [this] {
            QTcpSocket browser;
            browser.connectToHost(m_opened.host(), quint16(m_opened.port()));
            browser.write("GET / HTTP/1.1\r\n\r\n");
            (void)QTest::qWaitFor(
                [&browser] { return browser.state() == QAbstractSocket::UnconnectedState; }, kLong);
            return browser.bytesAvailable() > 0 ? browser.readAll() : QByteArray();
        };
        QVERIFY(page().contains("blog-"));
        command("cluster.stopForwarding")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(page().isEmpty(), kLong);
    }

    void opensAShellInTheOwnTerminal()
    {
        if (test::kIsWindows || test::kIsMac) {
            QSKIP("only Linux lets TERMINAL choose the terminal");
        }
        const QString terminal = m_stage->home.filePath(u"terminal"_s);
        QVERIFY(
            test::writeFile(terminal, "#!/bin/sh\nshift\necho hostname | \"$@\" >\"$0.out\"\n"));
        QVERIFY(QFile::setPermissions(terminal, QFile::ReadOwner | QFile::ExeOwner));
        qputenv("TERMINAL", terminal.toUtf8());
        command("cluster.shell")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(test::contentOf(terminal + u".out"_s).startsWith("blog-"), kLong);
    }

    void anOperationsErrorSuggestsCommandsForTheLab()
    {
        SideJob job(&workspace().run);
        QString said;
        job.startAt<void>(
            workspace().access.livingSite().value(),
            [](SitePointer site, std::stop_token) -> Async<void> {
                co_return failureWithRemedy(ErrorCode::Conflict,
                    {},
                    {u"Run"_s, site->suggest(Suggestion::Uncordon, {u"worker-1"_s})});
            },
            [&said](const Result<void> &outcome) {
                said = outcome.error().remedy.command->toString();
            });
        QTRY_VERIFY_WITH_TIMEOUT(said.startsWith(u"castello uncordon "), kLong);
        QVERIFY2(said.endsWith(u" worker-1 --provider lab"), qPrintable(said));
    }

    void asksBeforeItLeavesARestart()
    {
        workspace().selection.select(u"groups.worker.machines.worker-1"_s);
        command("cluster.restart")->trigger();
        agree("performOperation", u"Effect on the cluster while the machine is down"_s);
        m_stage->window->close();
        QVERIFY(find<QPushButton>("leaveOperation"));
        find<QMessageBox>("leaveOperationQuestion")->reject();
        QTRY_COMPARE_WITH_TIMEOUT(
            message("operationMessage"), u"tazlab: Done: Restart worker-1"_s, kLong);
    }

    void takesAVolumeBack()
    {
        const QString remote = workspace().session.castle().gitops.workloads->remote;
        test::Person(labRepositoryPath(labFolder() + u"/git"_s, remote))
            .change({{u"apps/tazlab/shop.yaml"_s,
                         test::contentOf(test::sourcePath(u"tests/data/shop.yaml"_s))},
                {u"apps/tazlab/kustomization.yaml"_s, "resources: [shop.yaml]\n"}});
        const QString volume = u"volume/shop/data"_s;
        QTRY_VERIFY_WITH_TIMEOUT(item(volume).words.contains(u"backed up"), kLong);
        CASTELLO_SAYS(find<QLabel>("backupAge")->text(), u"ago, for 1 of 1 volume");
        find<QPushButton>("restoreBackup")->click();
        find<QDialog>("volumeQuestion")->accept();
        QTRY_VERIFY_WITH_TIMEOUT(find<QInputDialog>("backupQuestion"), kLong);
        find<QInputDialog>("backupQuestion")->accept();
        agree("performOperation", u"no longer see data written after the backup"_s);
        QTRY_VERIFY_WITH_TIMEOUT(message("operationMessage")
                                     .startsWith(u"tazlab: Done: Restore shop/data to the backup"),
            kLong);
    }

    void deletesTheVolumeThatTheRestoreLeftBehind()
    {
        QTRY_VERIFY_WITH_TIMEOUT(command("cluster.leftVolumes")->isEnabled(), kLong);
        command("cluster.leftVolumes")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(find<QListWidget>("leftVolumes"), kLong);
        QCOMPARE(find<QListWidget>("leftVolumes")->count(), 1);
        find<QPushButton>("deleteVolume")->click();
        agree("performOperation", u"Its backups are kept"_s);
        QTRY_VERIFY_WITH_TIMEOUT(
            message("operationMessage").startsWith(u"tazlab: Done: Delete the volume"), kLong);
    }

    void offersBothSidesOfAConflictInGit()
    {
        const QString remote = workspace().session.castle().gitops.workloads->remote;
        test::Person user(labRepositoryPath(labFolder() + u"/git"_s, remote));
        user.change({{u"apps/tazlab/blog/blog.yaml"_s,
            "{apiVersion: v1, kind: Namespace, metadata: {name: blog}}\n"}});
        QVERIFY(workspace().session.change({u"Scale"_s, {{u"apps.blog.replicas"_s, u"2"_s}}}));
        command("run.deploy")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(find<QPushButton>("resolve-castle"), kLong);
        QVERIFY(find<QPushButton>("resolve-git"));
        find<QPushButton>("resolve-castle")->click();
        QTRY_VERIFY_WITH_TIMEOUT(
            !find<QPushButton>("resolve-castle") && find<QPushButton>("consentGo"), kLong);
        QSignalSpy ended(&workspace().run, &RunController::runEnded);
        find<QPushButton>("consentGo")->click();
        QVERIFY(ended.wait(kLong));
        QTRY_COMPARE_WITH_TIMEOUT(item(u"deployment/blog/blog"_s).replicas, 2, kLong);
        QVERIFY(workspace().session.save());
    }

    void remembersOverARestartOfItsOwn()
    {
        QVERIFY(m_stage->restart());
        QTRY_COMPARE_WITH_TIMEOUT(monitor().phase(), Phase::Watching, kLong);
        QStringList messages;
        for (int row = 0; row < monitor().events()->rowCount(); ++row) {
            messages << monitor().events()->at(row).message;
        }
        QVERIFY(messages.contains(u"Cordon worker-1"_s));
        QVERIFY(monitor().usage().contains(u"machine/worker-1"_s));
    }

    void showsNothingOfOneCastleInAnother()
    {
        workspace().session.start(test::sampleCastleText().replace("name: tazlab", "name: other"));
        QCOMPARE(monitor().health()->rowCount() + monitor().events()->rowCount()
                + monitor().usage().size(),
            0);
        QVERIFY(find<QPushButton>("healthState")->isHidden());
        QVERIFY(m_stage->window->openFile(m_file));
        QTRY_COMPARE_WITH_TIMEOUT(monitor().phase(), Phase::Watching, kLong);
    }

    void endsWithTheCastle()
    {
        workspace().access.setSpeed(60);
        int mostTroubles = 0;
        const QObject listening;
        connect(&monitor(), &CastleMonitor::changed, &listening, [&] {
            if (workspace().live.isRunning()) {
                mostTroubles = std::max(mostTroubles, monitor().health()->attentionCount());
            }
        });
        const int before = monitor().health()->attentionCount();
        runToItsEnd(Plan::Purpose::Destroy);
        QCOMPARE_GT(mostTroubles, before); // Health showed the machines going down
        QTRY_COMPARE_WITH_TIMEOUT(monitor().phase(), Phase::NotDeployed, kLong);
        QCOMPARE(monitor().health()->rowCount(), 0);
    }
};

QTEST_MAIN(TestLivingWindow)

} // namespace tst_livingwindow

#include "tst_livingwindow.moc"
