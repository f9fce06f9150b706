// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/lazypanel.h"
#include "app/window/workbench.h"

#include <QLabel>
#include <QTabBar>
#include <QTest>
#include <QWidget>

namespace castello::test {

/// Waits for the panels that follow the canvas's first frame, and creates the hidden ones too.
[[nodiscard]] inline bool waitForPanels(const QWidget *window)
{
    const auto *workbench = window->inherits("castello::Workbench")
        ? qobject_cast<const Workbench *>(window)
        : window->findChild<Workbench *>();
    const bool isSettled = QTest::qWaitFor([workbench] { return workbench->isSettled(); });
    for (const QString &id : Workbench::panelIds()) {
        if (auto *panel = workbench->findChild<LazyPanel *>(id)) {
            panel->content();
        }
    }
    return isSettled;
}

/// Clicks the tab with this title in the tab bar of that name.
inline void clickTab(const QWidget *window, const char *bar, const char *title)
{
    auto *tabs = window->findChild<QTabBar *>(QLatin1StringView(bar));
    QVERIFY2(tabs && tabs->isVisible(), bar);
    for (int tab = 0; tab < tabs->count(); ++tab) {
        if (tabs->tabText(tab) == QLatin1StringView(title)) {
            QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
            return;
        }
    }
    QFAIL(title);
}

/// The texts of the labels that would be seen in a widget, one a line.
[[nodiscard]] inline QString labelsIn(const QWidget *widget)
{
    QStringList texts;
    for (const QLabel *label : widget ? widget->findChildren<QLabel *>() : QList<QLabel *>()) {
        if (label->isVisibleTo(widget)) {
            texts << label->text();
        }
    }
    return texts.join(u'\n');
}

} // namespace castello::test
