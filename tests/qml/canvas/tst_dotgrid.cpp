// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/painting/dotgrid.h"

#include <QQuickWindow>
#include <QTest>

namespace tst_dotgrid {

using namespace castello;

class TestDotGrid : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void hasADotInEachCellAndFollowsItsSpacing()
    {
        QQuickWindow window;
        window.resize(200, 120);
        DotGrid grid(window.contentItem());
        grid.setSize(window.size());
        grid.setProperty("color", QColor(Qt::black));
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        for (const int spacing : {20, 40}) {
            grid.setProperty("spacing", spacing);
            const QImage picture = window.grabWindow();
            for (int y = 0; y < window.height(); y += 10) {
                for (int x = 0; x < window.width(); x += 10) {
                    const bool isMiddle = x % spacing == spacing / 2 && y % spacing == spacing / 2;
                    QCOMPARE(picture.pixelColor(x, y) != Qt::white, isMiddle);
                }
            }
        }
    }
};

QTEST_MAIN(TestDotGrid)

} // namespace tst_dotgrid

#include "tst_dotgrid.moc"
