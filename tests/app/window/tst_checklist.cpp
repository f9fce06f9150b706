// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The set-up checklist leads to each missing step, and keeps the user's place.
#include "app/widgets/messagearea.h"
#include "app/widgets/style/appstyle.h"
#include "tests/app/window/examplewindow.h"
#include "tests/support/says.h"

#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace tst_checklist {

using namespace castello;
using namespace Qt::StringLiterals;

class TestChecklist : public QObject, test::ExampleWindow
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }
    void init() { openExample(); }
    void cleanup() { m_stage.reset(); }

    void theChecklistNamesExampleValuesAndLeadsToThem()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_VERIFY(find("setup.file.problems"));
        CASTELLO_SAYS(find("setup.file.problems")->accessibleDescription(), u"6 example value");
        CASTELLO_SAYS(find("setup.file.problems")->accessibleDescription(), u"host name (3)");
        workspace().selection.reveal(u"apps.blog"_s);
        QCOMPARE(workbench()->mode(), Workbench::Mode::Design);
    }

    void oneDialogReplacesTheExampleValuesInOneEdit()
    {
        DocumentSession &session = workspace().session;
        const QByteArray before = session.text();
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_VERIFY(find("setup.file.examples"));
        find<QPushButton>("setup.file.examples")->click();
        find<QLineEdit>("ownDomain")->setText(u"tazlab.net"_s);
        find<QLineEdit>("own.components.certManager.email")->setText(u"me"_s);
        find<QPushButton>("formAccept")->click();
        CASTELLO_SAYS(find<QLabel>("formError")->text(), u"not an e-mail address");
        QCOMPARE(session.text(), before);
        find<QLineEdit>("own.components.certManager.email")->setText(u"me@tazlab.net"_s);
        find<QPushButton>("formAccept")->click();
        QCOMPARE(session.text(),
            QByteArray(before)
                .replace("you@example", "me@example")
                .replace("example.org", "tazlab.net"));
        session.undoStack()->undo();
        QCOMPARE(session.text(), before);
    }

    void theDialogAlsoTakesTheBackupTargetAndTheImage()
    {
        const DocumentSession &session = workspace().session;
        workspace().access.setPlace(Place::Providers);
        Q_EMIT workbench()->fixWanted(SetupFix::ReplaceExamples, {});
        find<QLineEdit>("own.apps.blog.image")->setText(u"ghcr.io/taz/blog"_s);
        find<QLineEdit>("own.components.backups.target")->setText(u"my NAS"_s);
        find<QPushButton>("formAccept")->click();
        CASTELLO_SAYS(find<QLabel>("formError")->text(), u"nfs://");
        QVERIFY(!session.isModified());
        find<QLineEdit>("own.components.backups.target")->setText(u"nfs://nas.lan:/backups"_s);
        find<QPushButton>("formAccept")->click();
        QCOMPARE(session.castle().components.backups->target, u"nfs://nas.lan:/backups"_s);
        QCOMPARE(session.castle().apps.value(u"blog"_s).image, u"ghcr.io/taz/blog"_s);
        QCOMPARE(session.castle().apps.value(u"blog"_s).host, u"blog.example.org"_s);
    }

    void theChecklistOpensOnItsNextStep()
    {
        workspace().access.setPlace(Place::Providers);
        set(u"apps.blog.replicas"_s, u"3"_s);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_COMPARE(QApplication::focusWidget()->objectName(), u"setup.file.save"_s);
    }

    void theChecklistReturnsToAnUnfinishedCastleFile()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_VERIFY(find("setup.provider.connect"));
        find<QPushButton>("setup.provider.connect")->click();
        find<QDialog>("providerDialog")->reject();
        workbench()->setMode(Workbench::Mode::Design);
        set(u"apps.blog.replicas"_s, u"3"_s);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_COMPARE(m_stage->window->focusWidget()->objectName(), u"setup.file.save"_s);
    }

    void theChecklistSavesItsOwnEditsAndNoOthers()
    {
        DocumentSession &session = workspace().session;
        set(u"metadata.id"_s, u"5f0c7d0e-8f5b-4c53-9d55-0d6f3f1c2a77"_s);
        m_stage->window->actionRegistry()->action(u"file.save"_s)->trigger();
        QTRY_VERIFY(!session.isModified());
        workbench()->setMode(Workbench::Mode::Setup);
        set(u"apps.blog.replicas"_s, u"3"_s);
        QTRY_VERIFY(!session.isModified());
        const QByteArray saved = test::contentOf(session.path());
        QCOMPARE(saved, session.text());
        session.undoStack()->undo();
        QCoreApplication::processEvents(); // a save would be queued
        QCOMPARE(test::contentOf(session.path()), saved);
    }

    void theProblemsStayOpenWhenOneLeadsOutOfTheChecklist()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        workbench()->goTo(u"problems"_s);
        m_stage->window->actionRegistry()->action(u"castle.nextProblem"_s)->trigger();
        QCOMPARE(workbench()->mode(), Workbench::Mode::Design);
        QVERIFY(find("problems")->isVisible());
    }

    void aRepositoryUrlThatBreaksTheCastleIsRefused()
    {
        Q_EMIT workbench()->fixWanted(SetupFix::EditRepository, u"workloads"_s);
        find<QLineEdit>("repositoryUrl")->setText(u"https://127.0.0.1:1/homelab.git"_s);
        find<QPushButton>("formAccept")->click();
        CASTELLO_SAYS(find<QLabel>("formError")->text(), u"Use an ssh:// URL");
        QVERIFY(!workspace().session.isModified());
    }

    void aMessageCoversNothingOfTheChecklist()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        auto *messages = m_stage->window->findChild<MessageArea *>();
        messages->post({u"note"_s, Message::Kind::Success, u"Saved."_s, {}});
        QTRY_VERIFY(messages->height() > 0 && !areaOf(find("setup")).intersects(areaOf(messages)));
        workbench()->setMode(Workbench::Mode::Design);
        QCOMPARE(workbench()->center()->contentsMargins(), QMargins());
    }

    void theChecklistStaysWhereItWasScrolledWhenAMessageLeaves_data()
    {
        QTest::addColumn<int>("distanceFromEnd");
        QTest::addRow("middle") << 100;
        QTest::addRow("near the end") << 20;
        QTest::addRow("end") << 0;
    }

    void theChecklistStaysWhereItWasScrolledWhenAMessageLeaves()
    {
        QFETCH(const int, distanceFromEnd);
        workspace().access.setPlace(Place::Providers);
        m_stage->window->resize(1366, 600);
        workbench()->setMode(Workbench::Mode::Setup);
        QTRY_COMPARE(m_stage->window->focusWidget()->objectName(), u"setup.file.save"_s);
        auto *messages = m_stage->window->findChild<MessageArea *>();
        const int height = find("setup")->height();
        messages->post({u"note"_s, Message::Kind::Success, u"Saved."_s, {}});
        QTRY_VERIFY(find("setup")->height() < height);
        QScrollBar *bar = find("setup")->findChild<QScrollArea *>()->verticalScrollBar();
        const int position = bar->maximum() - distanceFromEnd;
        bar->setValue(position);
        messages->dismiss(u"note"_s);
        QTRY_COMPARE(find("setup")->height(), height);
        QCOMPARE(bar->value(), position);
    }

    void editingTheAddressesBeginsInTheirField()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->setMode(Workbench::Mode::Setup);
        Q_EMIT workbench()->fixWanted(SetupFix::EditItem, u"networks.lan.cidr"_s);
        QCOMPARE(m_stage->window->focusWidget()->objectName(), u"field.cidr"_s);
    }
};

QTEST_MAIN(TestChecklist)

} // namespace tst_checklist

#include "tst_checklist.moc"
