// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/workbench.h"

#include <QTest>

namespace castello::test {

/// Panels come after the first picture of the canvas; those that are folded away are made too.
[[nodiscard]] inline bool waitForPanels(const QWidget *window)
{
    auto *panels = window->findChild<LazyPanels *>();
    const bool isSettled = QTest::qWaitFor([panels] { return panels->isSettled(); });
    panels->makeAll();
    return isSettled;
}

} // namespace castello::test
