// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/reviewsheet.h"
#include "app/widgets/style/appstyle.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/plan/planner.h"
#include "model/preview/preview.h"
#include "qml/canvas/models/examples.h"
#include "tests/support/cutlabels.h"
#include "tests/support/madeupnews.h"
#include "tests/support/panels.h"
#include "tests/support/windowstage.h"

#include <QCoreApplication>
#include <QLabel>
#include <QObject>
#include <QTabBar>
#include <QTest>
#include <QTranslator>
#include <QWidget>

namespace tst_cutlabels {

using namespace castello;
using namespace Qt::StringLiterals;

class TestCutLabels : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }

    void findsACutLabel()
    {
        QWidget window;
        QLabel label(u"A label that is too long"_s, &window);
        label.resize(40, 30);
        window.show();
        QCOMPARE(test::cutLabelsIn(&window), QStringList {label.text()});
    }

    void noLabelIsCut_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        for (const QSize size : {QSize(1920, 1080), QSize(1440, 900), QSize(1366, 768)}) {
            for (const char *language : {"en", "it"}) {
                QTest::addRow("%d %s", size.width(), language)
                    << size << QString::fromLatin1(language);
            }
        }
    }

    void noLabelIsCut()
    {
        QFETCH(const QSize, size);
        QFETCH(const QString, language);
        QTranslator translator;
        QVERIFY(translator.load(u":/i18n/castello_"_s + language));
        QCoreApplication::installTranslator(&translator);
        const test::WindowStage stage;
        MainWindow *window = stage.window.get();
        Workspace *workspace = window->workspace();
        window->resize(size);
        QVERIFY(window->openFile(exampleFile(kFirstExample)));
        const Castle castle = workspace->session.castle();
        QVERIFY(writeDeployedSnapshot(
            workspace->access.journalFolder(), previewOf(castle, workspace->session.text()).files));
        QVERIFY(workspace->session.change({u"Edit"_s,
            {{u"networks.lan.dns"_s, u"[192.168.1.2]"_s},
                {u"providers.cloud"_s, u"{type: aws, region: eu-central-1}"_s}}}));
        const HealthNews news = test::madeUpNews(2);
        test::playNews(workspace, news);
        test::playNews(workspace, test::failureOf(news, u"machine/worker-1"_s));
        workspace->selection.select(u"groups.worker.machines.worker-1"_s);

        auto *workbench = window->findChild<Workbench *>();
        QVERIFY(test::waitForPanels(window));
        QStringList cut = test::cutLabelsIn(window); // with the closed sidebar, if it is narrow
        for (const QString &id : Workbench::panelIds()) {
            workbench->reveal(id);
            QTRY_VERIFY(
                id != u"preview" || window->findChild<QWidget *>(u"nextChange"_s)->isVisible());
            cut += test::cutLabelsIn(window);
        }
        workbench->reveal(u"inspector"_s);
        auto *tabs = window->findChild<QTabBar *>(u"inspectorPagesTabs"_s);
        for (int tab = 0; tab < tabs->count(); ++tab) {
            tabs->setCurrentIndex(tab);
            cut += test::cutLabelsIn(window);
        }
        workbench->setMode(Workbench::Mode::Setup);
        ReviewSheet sheet(planDeploy(castle, {}).value(), {castle}, Place::Lab, 20, window);
        sheet.open();
        cut += test::cutLabelsIn(window);
        cut.removeDuplicates();
        QVERIFY2(cut.isEmpty(), qPrintable(cut.join(u" | ")));
        QCOMPARE(window->size(), size);
    }
};

QTEST_MAIN(TestCutLabels)

} // namespace tst_cutlabels

#include "tst_cutlabels.moc"
