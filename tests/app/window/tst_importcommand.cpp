// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/style/appstyle.h"
#include "tests/support/sample.h"
#include "tests/support/sourcetree.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QAbstractButton>
#include <QDialog>
#include <QDropEvent>
#include <QLabel>
#include <QMimeData>
#include <QTest>
#include <QTreeWidget>

#include <optional>

namespace tst_importcommand {

using namespace castello;
using namespace Qt::StringLiterals;

class TestImportCommand : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyStyle(*qobject_cast<QApplication *>(QCoreApplication::instance())); }
    void init() { m_stage.emplace(); }
    void cleanup() { m_stage.reset(); }

    void thePageComesBeforeTheCastle()
    {
        choose(u"file.importFolder"_s, sample(u"talhelper"_s));
        QTRY_VERIFY(page());
        QVERIFY(session().castle().groups.isEmpty());
        QVERIFY(!page()->findChild<QAbstractButton *>(u"importAsk"_s));
        auto *table = page()->findChild<QTreeWidget *>();
        const auto rows = table->findItems(u"metadata.name"_s, Qt::MatchRecursive);
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows.first()->text(1), u"Cantina Über"_s);
        QCOMPARE(rows.first()->text(2), u"cantina-uber"_s);
        table->setCurrentItem(rows.first());
        QVERIFY(
            page()->findChild<QLabel *>(u"importRow"_s)->text().startsWith(u"talconfig.yaml:1: "));
        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(session().castle().name, u"cantina-uber"_s);
        QVERIFY(session().castle().id);
    }

    void whatIsOpenStaysAfterCancelOrFailure()
    {
        QVERIFY(!m_stage->open(test::sampleCastleText()).isEmpty());
        choose(u"file.import"_s, sample(u"shown.json"_s));
        QTRY_VERIFY(page());
        QTest::keyClick(page(), Qt::Key_Escape);
        QCOMPARE(session().castle().name, u"tazlab"_s);
        choose(u"file.import"_s, sample(u"missing.tf"_s));
        QTRY_VERIFY(says(u"Nothing was imported"_s));
        QCOMPARE(session().castle().name, u"tazlab"_s);
    }

    void aDroppedFolderIsImportedAndACastleOpened()
    {
        drop(sample(u"bpg"_s));
        QTRY_VERIFY(page());
        page()->reject();
        drop(sample(u"small/04-cputype-with-flags.castle.yaml"_s));
        QTRY_COMPARE(session().castle().name, u"cputype"_s);
    }

    void aTalosconfigOffersToAskTheMachines()
    {
        const QString path = m_stage->home.filePath(u"talosconfig"_s);
        QVERIFY(test::writeFile(path, "context: a\ncontexts: {a: {endpoints: [127.0.0.1]}}\n"));
        drop(path);
        QTRY_VERIFY(page());
        page()->findChild<QAbstractButton *>(u"importAsk"_s)->click();
        QTRY_VERIFY(says(u"lacks ca, crt or key"_s));
    }

private:
    static QString sample(const QString &name)
    {
        return test::sourcePath(u"tests/data/import/"_s + name);
    }
    [[nodiscard]] const DocumentSession &session() const
    {
        return m_stage->window->workspace()->session;
    }

    [[nodiscard]] QDialog *visible(const QString &name) const
    {
        const auto all = m_stage->window->findChildren<QDialog *>(name);
        const auto found = std::ranges::find_if(all, &QDialog::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    [[nodiscard]] QDialog *page() const { return visible(u"importReport"_s); }

    [[nodiscard]] bool says(const QString &text) const
    {
        return std::ranges::any_of(m_stage->window->findChildren<QLabel *>(),
            [&text](const QLabel *label) { return label->text().contains(text); });
    }

    void choose(const QString &command, const QString &path) const
    {
        m_stage->window->actionRegistry()->action(command)->trigger();
        QDialog *dialog = visible(u"importDialog"_s);
        QMetaObject::invokeMethod(dialog, "filesSelected", Q_ARG(QStringList, {path}));
        dialog->close();
    }

    void drop(const QString &path) const
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        QWidget *target = m_stage->window->centralWidget();
        QDragEnterEvent enter(
            {5, 5}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
        QCoreApplication::sendEvent(target, &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent dropped(
            {5, 5}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
        QCoreApplication::sendEvent(target, &dropped);
        QCOMPARE(dropped.dropAction(), Qt::CopyAction);
    }

    std::optional<test::WindowStage> m_stage;
};

QTEST_MAIN(TestImportCommand)

} // namespace tst_importcommand

#include "tst_importcommand.moc"
