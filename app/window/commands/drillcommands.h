// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace castello {

class ActionRegistry;
class Workbench;
struct Workspace;

/// Registers `drill.*`, which begin a drill on the monitor's subject. All must outlive the
/// workbench.
void addDrillCommands(Workspace *workspace, ActionRegistry *actions, Workbench *workbench);

} // namespace castello
