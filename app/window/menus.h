// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

class QMenu;
class QMenuBar;

namespace castello {

class ActionRegistry;
class FileCommands;
class PanelCommands;
class Settings;

struct TopBarMenus
{
    QMenu *castles;
    QMenu *exports;
    QMenu *main; ///< has the menus of the menu bar
};

/// Fills the menu bar from the registered commands. Everything must outlive the bar.
TopBarMenus makeMenus(QMenuBar *bar,
    const ActionRegistry &actions,
    const Settings &settings,
    FileCommands *files,
    const PanelCommands &panels);

} // namespace castello
