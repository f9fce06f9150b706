// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/flowlayout.h"

#include <QTest>
#include <QWidget>

namespace tst_flowlayout {

using namespace castello;

class TestFlowLayout : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void beginsANewLineWhenOneIsFull()
    {
        FlowLayout layout(10);
        for (int i = 0; i < 3; ++i) {
            layout.addItem(new QSpacerItem(100, 30));
        }
        QCOMPARE(layout.heightForWidth(320), 30);
        QCOMPARE(layout.heightForWidth(319), 70);
        QCOMPARE(layout.heightForWidth(50), 110);
        layout.setGeometry({5, 5, 250, 70});
        QCOMPARE(layout.itemAt(1)->geometry(), QRect(115, 5, 100, 30));
        QCOMPARE(layout.itemAt(2)->geometry(), QRect(5, 45, 100, 30));
    }
};

QTEST_MAIN(TestFlowLayout)

} // namespace tst_flowlayout

#include "tst_flowlayout.moc"
