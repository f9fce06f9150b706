// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/themecommands.h"

#include <QActionGroup>

namespace castello {

using namespace Qt::StringLiterals;

ThemeCommands::ThemeCommands(Settings *settings, ActionRegistry *actions, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
    , m_actions(actions)
{
    const QStringList texts {tr("&System theme"), tr("&Light theme"), tr("&Dark theme")};
    const QStringList purposes {tr("Follows the system's light or dark theme"),
        tr("Dark text on a light background"),
        tr("Light text on a dark background")};
    auto *group = new QActionGroup(this); // one of them holds
    for (int scheme = 0; scheme < int(ids().size()); ++scheme) {
        QAction *action = actions->add(ids().at(scheme), texts.at(scheme));
        action->setCheckable(true);
        group->addAction(action);
        describe(action, purposes.at(scheme));
        connect(
            action, &QAction::triggered, this, [this, scheme] { choose(Theme::Scheme(scheme)); });
    }
}

/// In the order of Theme::Scheme.
QStringList ThemeCommands::ids()
{
    return {u"view.systemTheme"_s, u"view.lightTheme"_s, u"view.darkTheme"_s};
}

void ThemeCommands::choose(Theme::Scheme scheme)
{
    Preferences preferences = m_settings->preferences();
    preferences.scheme = scheme;
    m_settings->setPreferences(preferences);
    follow();
}

void ThemeCommands::follow()
{
    const Theme::Scheme scheme = m_settings->preferences().scheme;
    m_actions->action(ids().at(int(scheme)))->setChecked(true);
    Theme::instance()->setScheme(scheme);
}

} // namespace castello
