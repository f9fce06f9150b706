// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/palettepanel.h"
#include "tests/support/timeouts.h"

#include <QScrollArea>
#include <QTest>

namespace tst_palettepanel {

using namespace castello;

class TestPalettePanel : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void cutsNoTileOffInANarrowDock();
};

void TestPalettePanel::cutsNoTileOffInANarrowDock()
{
    Workspace workspace;
    PalettePanel panel(&workspace);
    panel.show();
    const auto *scroll = panel.findChild<QScrollArea *>();
    for (const int width : {260, 150}) {
        panel.resize(width, 300);
        QTRY_COMPARE(scroll->widget()->width(), scroll->viewport()->width());
    }
}

QTEST_MAIN(TestPalettePanel)

} // namespace tst_palettepanel

#include "tst_palettepanel.moc"
