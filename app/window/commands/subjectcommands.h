// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

struct HealthItem;
struct Workspace;

/// The ids of the commands for the monitor's subject, the most used first; none while nothing
/// lives. They depend on what it is, not on what can be done just now, so that no button comes and
/// goes.
[[nodiscard]] QStringList subjectCommandIds(const Workspace &workspace);

/// The same for the buttons below a root cause: its remedy, and the ways to investigate it.
[[nodiscard]] QStringList remedyCommandIds(const Workspace &workspace, const HealthItem &item);

} // namespace castello
