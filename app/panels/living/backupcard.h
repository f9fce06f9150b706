// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

class QAction;
class QWidget;

namespace castello {

struct Workspace;

/// The age of the volumes' backups, with buttons for the two commands. All must outlive it.
[[nodiscard]] QWidget *newBackupCard(Workspace *workspace, QAction *backUp, QAction *restore);

} // namespace castello
