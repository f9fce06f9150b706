// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/outline/outlinetree.h"
#include "tests/app/panels/inspector/inspectorstage.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QApplication>
#include <QPushButton>
#include <QRegularExpression>
#include <QSpinBox>

namespace tst_inspectorfields {

using namespace castello;
using namespace Qt::StringLiterals;

/// A field changes the document only when the user has edited it, and only its own setting.
class TestInspectorFields : public QObject, test::InspectorStage
{
    Q_OBJECT
private Q_SLOTS:
    void init() { openPanel(); }
    void cleanup() { m_panel.reset(); }

    void visitingAFieldChangesNothing_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("every section of the schema")
            << u"tests/data/everykey/deployed.castle.yaml"_s;
        QTest::newRow("several hosts and networks") << u"resources/samples/homelab.castle.yaml"_s;
    }

    void visitingAFieldChangesNothing()
    {
        QFETCH(const QString, file);
        session().start(test::contentOf(test::sourcePath(file)));
        find<QPushButton>(u"inspectorAdvanced"_s)->setChecked(true);
        QList<QStringList> selections {
            {u"groups.worker"_s, u"groups."_s + session().castle().groups.first().key}};
        for (QList open {outlineOf(session().castle(), {}, m_workspace->live)}; !open.isEmpty();) {
            const OutlineItem item = open.takeLast();
            selections.append(item.path.isEmpty() ? QStringList() : QStringList {item.path});
            open += item.children;
        }
        int visits = 0;
        for (const QStringList &selection : std::as_const(selections)) {
            m_workspace->selection.set(selection);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            for (QWidget *input :
                m_panel->findChildren<QWidget *>(QRegularExpression(u"^field\\."_s))) {
                for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Return}) {
                    input->setFocus();
                    QVERIFY(input->hasFocus());
                    QTest::keyClick(input, key);
                    input->clearFocus();
                    QVERIFY2(session().undoStack()->count() == 0,
                        qPrintable(session().undoStack()->undoText()));
                }
                ++visits;
            }
        }
        QCOMPARE_GT(visits, 120);
    }

    void anOptionalNumberCanBeEmptied()
    {
        const QByteArray before = session().text();
        m_workspace->selection.select(u"networks.lan"_s);
        auto *vlan = find<QSpinBox>(u"field.vlan"_s);
        QCOMPARE(vlan->text(), QString());
        vlan->setFocus();
        QTest::keyClicks(vlan, u"20\r"_s);
        QCOMPARE(session().castle().networks.first().vlan, 20);
        vlan->selectAll();
        QTest::keyClick(vlan, Qt::Key_Delete);
        QTest::keyClick(vlan, Qt::Key_Tab);
        QCOMPARE(session().text(), before);
    }

    void renamingANetworkLeavesNoOldOne()
    {
        m_workspace->selection.select(u"networks.lan"_s);
        m_panel->editName();
        QTest::keyClicks(QApplication::focusWidget(), u"house\r"_s);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QVERIFY(session().isReadable());
        QCOMPARE(session().castle().networks.keys(), QStringList {u"house"_s});
        QCOMPARE(session().undoStack()->count(), 1);
    }

    void aLineShowsItsSetting()
    {
        m_workspace->selection.select(u"groups.worker.addresses.lan"_s);
        QVERIFY(find(u"field.addresses.lan"_s) && !find(u"field.count"_s));
        find<QPushButton>(u"removeItem"_s)->click();
        QVERIFY(session().castle().findGroup(u"worker")->addresses.isEmpty());
    }
};

QTEST_MAIN(TestInspectorFields)

} // namespace tst_inspectorfields

#include "tst_inspectorfields.moc"
