// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace castello {

class ActionRegistry;
class CanvasView;
struct Workspace;

/// Registers `edit.discard`: a menu of the edits since the last deploy, to discard them one by one.
void addDiscardCommand(Workspace *workspace, ActionRegistry *actions, CanvasView *canvas);

} // namespace castello
