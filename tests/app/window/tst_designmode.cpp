// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/deployedfields.h"
#include "app/widgets/codeview.h"
#include "app/widgets/style/appstyle.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/castle/machine.h"
#include "model/edit/rename.h"
#include "model/preview/preview.h"
#include "qml/canvas/models/paletteentries.h"
#include "tests/support/panels.h"
#include "tests/support/says.h"
#include "tests/support/windowstage.h"

#include <QAbstractButton>
#include <QLabel>
#include <QObject>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTest>
#include <QWidget>

namespace tst_designmode {

using namespace castello;
using namespace Qt::StringLiterals;

class TestDesignMode : public QObject
{
    Q_OBJECT

    std::optional<test::WindowStage> m_stage;

    template <class T = QWidget>
    [[nodiscard]] T *find(const char *name) const
    {
        return m_stage->window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] DocumentSession &session() const { return m_stage->window->workspace()->session; }
    void set(const QString &path, const QString &value)
    {
        QVERIFY(session().change({path, {{path, value}}}));
    }
    /// Makes the open castle the deployed one, and selects one of its items.
    Castle pretendDeployed(const QString &item)
    {
        Workspace *workspace = m_stage->window->workspace();
        const Castle castle = session().castle();
        writeDeployedSnapshot(
            workspace->access.journalFolder(), previewOf(castle, session().text()).files)
            .value();
        // The monitor would look at the lab, and find no cluster.
        workspace->run.disconnect(&workspace->monitor);
        workspace->live.disconnect(&workspace->monitor);
        workspace->monitor.poller().disconnect(&workspace->monitor);
        WorldView world;
        world.ownership.ours.insert(machinesOf(castle).first().id, {});
        workspace->live.publish({world});
        workspace->live.setDeployed(castle);
        const QSignalSpy read(
            m_stage->window->findChild<DeployedFields *>(), &DeployedFields::changed);
        workspace->selection.select(item);
        std::ignore = QTest::qWaitFor([&read] { return !read.isEmpty(); });
        return castle;
    }

private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }
    void init()
    {
        m_stage.emplace();
        m_stage->window->openSample();
        QVERIFY(test::waitForPanels(m_stage->window.get()));
    }
    void cleanup() { m_stage.reset(); }

    void thePaletteHasEveryEntryAndFindsProductNames()
    {
        QTest::keyClicks(find("paletteSearch"), u"metallb"_s);
        for (const PaletteEntry &entry : paletteEntries()) {
            const QWidget *tile = find(qPrintable(u"paletteTile."_s + entry.id));
            QVERIFY2(tile && tile->isVisible() == (entry.kind == PaletteKind::LoadBalancer),
                qPrintable(entry.id));
        }
    }

    void theYamlTabMarksOnlyTheLastEdit()
    {
        m_stage->window->workspace()->selection.select(u"groups.worker.machines.worker-2"_s);
        set(u"networks.lan.gateway"_s, u"192.168.1.2"_s);
        set(u"networks.lan.dns"_s, u"[192.168.1.77]"_s);
        test::clickTab(m_stage->window.get(), "inspectorPagesTabs", "YAML");
        const auto *code = find<CodeView>("inspectorYaml");
        QTRY_COMPARE(code->marks(CodeView::Layer::Difference).size(), 1);
        const CodeMark mark = code->marks(CodeView::Layer::Difference).first();
        CASTELLO_SAYS(code->toPlainText().mid(mark.start, mark.end - mark.start), u"192.168.1.77");
        find<QPushButton>("openInCode")->click();
        QTRY_COMPARE(find<QLabel>("previewName")->text(), u"worker-2.yaml"_s);
        find<QPushButton>("showInDesign")->click();
        QVERIFY(code->isVisible());
    }

    void helmValuesAreAppliedOnlyWhenValid()
    {
        find<QAbstractButton>("paletteTile.headlamp")->click();
        find<QPushButton>("editYamlBlock")->click();
        auto *editor = find<CodeView>("yamlBlockText");
        QTest::keyClicks(editor, u"config: {a: 1"_s);
        QCOMPARE(editor->marks(CodeView::Layer::Problems).size(), 1);
        find<QPushButton>("formAccept")->click();
        QVERIFY(editor->isVisible());
        QTest::keyClicks(editor, u"}"_s);
        QCOMPARE(find<QLabel>("formError")->text(), QString());
        find<QPushButton>("formAccept")->click();
        QVERIFY(session().castle().charts.first().values.find(u"config", u"a"));
    }

    void anEditedFieldNamesItsDeployedValue()
    {
        const Castle deployed = pretendDeployed(u"groups.worker"_s);
        QCOMPARE(find("revert.cores"), nullptr);
        set(u"groups.worker.cores"_s, u"11"_s);
        QCOMPARE(find<QLabel>("deployed.cores")->text(),
            u"was %1"_s.arg(deployed.findGroup(u"worker"_s)->cores));
        find<QPushButton>("revert.cores")->click();
        QVERIFY(session().castle() == deployed);
        QVERIFY(!find("revert.cores")->isVisible());
    }

    void revertKeepsCommasInValues()
    {
        set(u"apps.shop"_s, u"{image: 'shop:1', env: {DSN: 'host=db,port=5432'}}"_s);
        const Castle deployed = pretendDeployed(u"apps.shop"_s);
        set(u"apps.shop.env.DSN"_s, u"other"_s);
        find<QPushButton>("revert.env")->click();
        QVERIFY(session().castle() == deployed);
    }

    void revertIsNotOfferedWhereItWouldBreakTheCastle()
    {
        set(u"apps.shop"_s, u"{image: 'shop:1'}"_s);
        pretendDeployed(u"apps.shop"_s);
        set(u"apps.shop.volumes"_s, u"{data: {size: 1GiB, mountPath: /data}}"_s);
        const QRegularExpression reverts(u"^revert\\."_s);
        QCOMPARE(m_stage->window->findChildren<QWidget *>(reverts).size(), 0);

        m_stage->window->workspace()->selection.select(u"groups.worker"_s);
        QVERIFY(
            session().change(renameItem(session().castle(), u"networks.lan"_s, u"home"_s)->change));
        QCOMPARE(m_stage->window->findChildren<QWidget *>(reverts).size(), 0);
    }

    void editsAreDiscardedOneByOne()
    {
        QVERIFY(writeDeployedSnapshot(m_stage->window->workspace()->access.journalFolder(),
            previewOf(session().castle(), session().text()).files));
        set(u"groups.worker.count"_s, u"5"_s);
        const QByteArray withOneEdit = session().text();
        set(u"versions.talos"_s, u"v1.14.0"_s);
        m_stage->window->actionRegistry()->action(u"edit.discard"_s)->trigger();
        QCOMPARE(find("discardMenu")->actions().size(), 2);
        QTest::keyClick(find("discardMenu"), Qt::Key_Return);
        QCOMPARE(session().text(), withOneEdit);
    }
};

QTEST_MAIN(TestDesignMode)

} // namespace tst_designmode

#include "tst_designmode.moc"
