// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QAction;
class QObject;

namespace castello {

class ActionRegistry;
class Workbench;
struct Workspace;

/// What the command palette finds besides commands: the items of the castle, their logs, what can
/// be added, and settings. They belong to `owner`.
[[nodiscard]] QList<QAction *> findablesOf(
    Workspace *workspace, Workbench *workbench, const ActionRegistry &actions, QObject *owner);

} // namespace castello
