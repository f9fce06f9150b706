// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/macdefaults.h"

#include <QHash>

using namespace Qt::StringLiterals;

namespace castello {

// Qt's CTRL is the Command key, and its META is the Control key.
// Source: Apple's Human Interface Guidelines, "Keyboards".
QKeySequence macShortcut(const QString &id, const QKeySequence &usual)
{
    if (!usual.isEmpty() && usual[0].keyboardModifiers() == Qt::AltModifier) {
        return Qt::CTRL | Qt::META | usual[0].key(); // Option+3 types # on a British keyboard
    }
    static const QHash<QString, QKeySequence> own {
        {u"castle.distribute"_s, Qt::CTRL | Qt::ALT | Qt::Key_E}, // with D, it hides the Dock
        {u"edit.delete"_s, Qt::Key_Backspace},
        {u"go.logs"_s, Qt::CTRL | Qt::META | Qt::Key_G}, // with Shift, it is Find Previous
        {u"run.refresh"_s, Qt::CTRL | Qt::Key_R},
        {u"view.fullScreen"_s, Qt::CTRL | Qt::META | Qt::Key_F},
    };
    return own.value(id, usual);
}

QAction::MenuRole macMenuRole(const QString &id)
{
    static const QHash<QString, QAction::MenuRole> roles {
        {u"file.quit"_s, QAction::QuitRole},
        {u"file.settings"_s, QAction::PreferencesRole},
        {u"help.about"_s, QAction::AboutRole},
    };
    return roles.value(id, QAction::NoRole);
}

} // namespace castello
