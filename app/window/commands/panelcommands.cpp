// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/panelcommands.h"

#include "app/widgets/focus.h"
#include "app/window/workbench.h"

#include <QApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

PanelCommands::PanelCommands(Workbench *workbench, ActionRegistry *actions)
    : QObject(workbench)
    , m_workbench(workbench)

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
        tr("Moves the keyboard focus to the next panel"),
        Qt::Key_F6,
        [this] { step(1); });
    add(u"go.previous"_s,
        tr("&Previous panel"),
        tr("Moves the keyboard focus to the previous panel"),
        Qt::SHIFT | Qt::Key_F6,
        [this] { step(-1); });
    const QHash<QString, Qt::Key> letters {{u"health"_s, Qt::Key_H},
        {u"events"_s, Qt::Key_E},
        {u"logs"_s, Qt::Key_G},
        {u"usage"_s, Qt::Key_M},
        {u"drills"_s, Qt::Key_D}};
    int number = 0; // 0 is the canvas
    for (const QString &panel : QStringList {u"canvas"_s} + workbench->panelIds()) {
        const QString title = workbench->titleOf(panel);
        add(u"go."_s + panel,
            tr("Go to %1", "a panel").arg(title),
            tr("Shows the panel %1 and moves the keyboard focus to it").arg(title),
            letters.contains(panel) ? Qt::CTRL | Qt::SHIFT | letters[panel]
                                    : Qt::ALT | Qt::Key(Qt::Key_0 + number++),
            [this, panel] { m_workbench->goTo(panel); });
    }
    addToggles(actions);
    const auto addMode = [&](const QString &id,
                             Workbench::Mode mode,
                             const QString &text,
                             const QString &purpose,
                             Qt::Key key) {
        add(id, text, purpose, Qt::CTRL | key, [workbench, mode] { workbench->setMode(mode); });
    };
    addMode(u"mode.design"_s,
        Workbench::Mode::Design,
        tr("Design"),
        tr("Shows the canvas with the palette and the inspector"),
        Qt::Key_2);
    addMode(u"mode.code"_s,
        Workbench::Mode::Code,
        tr("Code"),
        tr("Shows the castle file and the generated files"),
        Qt::Key_3);
    addMode(u"mode.operate"_s,
        Workbench::Mode::Operate,
        tr("Operate"),
        tr("Shows health, logs, usage and backups of the running cluster"),
        Qt::Key_4);
    add(u"view.fold"_s,
        tr("Activity"),
        tr("Opens or closes Problems, Plan, Run and History"),
        Qt::CTRL | Qt::Key_J,
        [workbench] { workbench->toggleActivity(); });
}

void PanelCommands::addToggles(ActionRegistry *actions)
{
    for (const QString &id : Workbench::panelIds()) {
        const QString title = m_workbench->titleOf(id);
        QAction *toggle = actions->add(
            u"view."_s + id, title, tr("Shows or hides the panel %1").arg(title), this, [this, id] {
                m_workbench->isShown(id) ? m_workbench->conceal(id) : m_workbench->reveal(id);
            });
        toggle->setCheckable(true);
        toggle->setProperty("togglesPanel", true);
        const auto follow = [this, toggle, id] { toggle->setChecked(m_workbench->isShown(id)); };
        follow();
        connect(m_workbench, &Workbench::arranged, this, follow);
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
    std::ranges::copy_if(m_around, std::back_inserter(areas), &QWidget::isVisible);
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
