// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plan.h"

#include <functional>

class QWidget;

namespace castello {

/// A plan's changes in sections: machines, volumes, services, Git and notes. Machines with the same
/// change share a row. If `showDiff` is set, rows get a link that calls it with their item's path.
[[nodiscard]] QWidget *newChangeList(const Plan &plan,
    const Castle &castle,
    const std::function<void(const QString &)> &showDiff = {});

} // namespace castello
