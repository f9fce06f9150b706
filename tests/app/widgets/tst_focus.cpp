// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/focus.h"
#include "app/window/actionregistry.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QSpinBox>
#include <QTest>

namespace tst_focus {

using namespace castello;
using namespace Qt::StringLiterals;

class TestFocus : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aCommandTakesWhatIsBeingTyped();
};

void TestFocus::aCommandTakesWhatIsBeingTyped()
{
    QWidget window;
    auto *row = new QHBoxLayout(&window);
    auto *line = new QLineEdit(&window);
    auto *number = new QSpinBox(&window);
    number->setKeyboardTracking(false);
    row->addWidget(line);
    row->addWidget(number);
    QString told;
    connect(line, &QLineEdit::editingFinished, &window, [&] { told = line->text(); });
    connect(number, &QSpinBox::valueChanged, &window, [&](int value) {
        told = QString::number(value);
    });
    ActionRegistry registry;
    QString seen;
    connect(registry.add(u"save"_s, u"Save"_s), &QAction::triggered, &window, [&] { seen = told; });
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));

    line->setFocus();
    QTest::keyClicks(line, u"abc"_s);
    registry.action(u"save"_s)->trigger();
    QCOMPARE(seen, u"abc"_s);
    QVERIFY(line->hasFocus());

    number->setFocus();
    number->selectAll();
    QTest::keyClicks(number, u"16"_s);
    registry.action(u"save"_s)->trigger();
    QCOMPARE(seen, u"16"_s);
    QVERIFY(number->hasFocus());
}

QTEST_MAIN(TestFocus)

} // namespace tst_focus

#include "tst_focus.moc"
