// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/panelcommands.h"

#include "app/widgets/focus.h"
#include "app/window/workbench.h"

#include <QApplication>
#include <QDockWidget>
#include <QLabel>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

PanelCommands::PanelCommands(
    Workbench *workbench, const QList<QWidget *> &around, ActionRegistry *actions)
    : QObject(workbench)
    , m_workbench(workbench)
    , m_around(around)
{
    const auto add = [this, actions](const QString &id,
                         const QString &text,
                         const QString &purpose,
                         const QKeySequence &shortcut,
                         auto slot) {
        QAction *action = actions->add(id, text, shortcut);
        describe(action, purpose);
        connect(action, &QAction::triggered, this, slot);
    };
    add(u"go.next"_s,
        tr("&Next panel"),
        tr("Moves the keyboard to the next part of the window"),
        Qt::Key_F6,
        [this] { step(1); });
    add(u"go.previous"_s,
        tr("&Previous panel"),
        tr("Moves the keyboard to the part of the window before this one"),
        Qt::SHIFT | Qt::Key_F6,
        [this] { step(-1); });
    const QHash<QString, Qt::Key> letters {{u"health"_s, Qt::Key_H},
        {u"events"_s, Qt::Key_E},
        {u"logs"_s, Qt::Key_G},
        {u"usage"_s, Qt::Key_M},
        {u"drills"_s, Qt::Key_D}};
    int number = 0; // 0 is the canvas
    for (const QString &panel : QStringList {u"canvas"_s} + workbench->panelIds()) {
        const auto *dock = workbench->findChild<QDockWidget *>(panel, Qt::FindDirectChildrenOnly);
        const QString title = dock == nullptr ? tr("Canvas") : dock->windowTitle();
        add(u"go."_s + panel,
            tr("Go to %1", "a panel").arg(title),
            tr("Shows the panel %1 and moves the keyboard there").arg(title),
            letters.contains(panel) ? Qt::CTRL | Qt::SHIFT | letters[panel]
                                    : Qt::ALT | Qt::Key(Qt::Key_0 + number++),
            [this, panel] { m_workbench->goTo(panel); });
        if (auto *caption
            = dock == nullptr ? nullptr : qobject_cast<QLabel *>(dock->titleBarWidget())) {
            const QAction *go = actions->action(u"go."_s + panel);
            const auto showKey = [caption, go, title] {
                caption->setText(
                    u"%1   %2"_s.arg(title, go->shortcut().toString(QKeySequence::NativeText)));
            };
            showKey();
            connect(go, &QAction::changed, caption, showKey);
        }
    }
}

QStringList PanelCommands::ids() const
{
    QStringList ids {u"go.next"_s, u"go.previous"_s, {}, u"go.canvas"_s};
    for (const QString &panel : m_workbench->panelIds()) {
        ids.append(u"go."_s + panel);
    }
    return ids;
}

void PanelCommands::step(int direction)
{
    QList<QWidget *> areas = m_workbench->areas();
    std::ranges::copy_if(m_around, std::back_inserter(areas), isInSight);
    const QWidget *focus = QApplication::focusWidget();
    const auto here = std::ranges::find_if(areas, [focus](const QWidget *area) {
        return focus != nullptr && (area == focus || area->isAncestorOf(focus));
    });
    const qsizetype count = areas.size();
    qsizetype at = here == areas.end() ? (direction > 0 ? -1 : 0) : here - areas.begin();
    // Some may have nothing that takes the keyboard: these are passed over.
    for (qsizetype tried = 0; tried < count; ++tried) {
        at = (at + direction + count) % count;
        if (focusInto(areas.at(at))) {
            return;
        }
    }
}

} // namespace castello
