// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/topbar.h"

#include "app/widgets/focus.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"
#include "app/window/targetswitch.h"
#include "app/window/workbench.h"
#include "qml/workspace/pendingedits.h"

#include <QAction>
#include <QKeySequence>
#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>
#include <QResizeEvent>
#include <QShortcut>
#include <QSizePolicy>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The edited items. Without any, a current plan may still have found differences.
qsizetype pendingChanges(const Workspace &workspace)
{
    const LiveState &live = workspace.live;
    const QStringList paths = pendingEdits(workspace.session.castle(), live).keys();
    // The machines that an upgrade changes are counted, and not the setting that causes it.
    const bool isCountedTwice
        = paths.contains(QString()) && std::ranges::contains(paths, ItemKind::Machine, itemKindAt);
    const qsizetype edits = paths.size() - (isCountedTwice ? 1 : 0);
    if (edits > 0 || live.isRunning() || !live.isPlanCurrent()
        || live.plan()->purpose != Plan::Purpose::Deploy) {
        return edits;
    }
    const PlanSummary machines = live.plan()->summary();
    return machines.create + machines.change + machines.destroy;
}

} // namespace

TopBar::TopBar(Workspace *workspace,
    const ActionRegistry *actions,
    Workbench *workbench,
    const TopBarMenus &menus)
    : m_workspace(workspace)
    , m_actions(actions)
    , m_workbench(workbench)
    , m_castle(newButton(u"castleSwitcher"_s, QString(), u"quiet"_s))
    , m_target(new TargetSwitch(workspace))
    , m_modes(new Segments(tr("Window mode")))
    , m_history(newFrame({},
          newRow({newIconButton(u"undoButton"_s, u"edit.undo"_s, u"undo"_s),
                     newIconButton(u"redoButton"_s, u"edit.redo"_s, u"redo"_s)},
              0)))
    , m_search(newButton(u"commandsLink"_s, actions->action(u"view.commandPalette"_s)))
    , m_export(newButton(u"exportButton"_s, tr("Export")))
    , m_destroy(newButton(u"destroyButton"_s, actions->action(u"run.destroy"_s), u"danger"_s))
    , m_deploy(newButton(u"deployButton"_s, actions->action(u"run.deploy"_s), u"primary"_s))
    , m_count(newLabel({}))
{
    setObjectName(u"topBar"_s);
    setAccessibleName(tr("Top bar"));
    setProperty("role", u"bar"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_castle->setIcon(itemTile(u"castle"_s));
    m_castle->setIconSize({30, 30});
    m_castle->setMenu(menus.castles);
    m_export->setMenu(menus.exports);
    m_search->setIcon(icon(u"search"_s, IconTint::Muted));
    m_search->setAccessibleName(tr("Search…"));
    m_count->setObjectName(u"pendingCount"_s);
    m_count->setAlignment(Qt::AlignCenter);
    m_count->setFixedSize(28, 18);
    m_deploy->setLayout(newRow({nullptr, m_count}, 0, {0, 0, 10, 0}));
    for (const QString &id : {u"mode.design"_s, u"mode.code"_s, u"mode.operate"_s}) {
        m_modes->add(id, actions->action(id)->text())->setToolTip(actions->action(id)->toolTip());
    }
    setLayout(newRow({{newRow({m_castle, m_target, nullptr}, 12), 1},
                         m_modes,
                         {newRow({nullptr,
                              m_history,
                              m_search,
                              m_export,
                              m_destroy,
                              m_deploy,
                              newMainMenuButton(menus.main)}),
                             1}},
        12,
        {12, 9, 10, 9}));
    for (QPushButton *button : findChildren<QPushButton *>()) {
        button->setFocusPolicy(Qt::TabFocus);
    }
    connect(m_modes, &Segments::chosen, this, [workbench](int mode) {
        workbench->setMode(Workbench::Mode(mode));
    });
    connect(m_target,
        &TargetSwitch::setupWanted,
        actions->action(u"castle.setup"_s),
        &QAction::trigger);
    connect(workbench, &Workbench::arranged, this, &TopBar::refresh);
    connect(&workspace->session, &DocumentSession::documentChanged, this, &TopBar::refresh);
    connect(&workspace->session, &DocumentSession::pathChanged, this, &TopBar::refresh);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &TopBar::refresh);
    connect(&workspace->run, &RunController::activityChanged, this, &TopBar::refresh);
    connect(&workspace->live, &LiveState::planChanged, this, &TopBar::refresh);
    connect(&workspace->live, &LiveState::worldChanged, this, &TopBar::refresh);
    refresh();
}

QPushButton *TopBar::newIconButton(
    const QString &name, const QString &id, const QString &glyph) const
{
    QPushButton *button = newButton(name, m_actions->action(id), u"quiet"_s);
    button->setAccessibleName(button->text());
    button->setText({});
    button->setIcon(icon(glyph));
    return button;
}

QPushButton *TopBar::newMainMenuButton(QMenu *menu)
{
    QPushButton *button = newButton(u"mainMenuButton"_s, QString(), u"quiet"_s);
    button->setIcon(icon(u"more"_s));
    button->setAccessibleName(tr("Main menu"));
    button->setToolTip(tr("Main menu (F10)"));
    button->setMenu(menu);
    const auto openWith = [this, button](const QKeySequence &keys, QMenu *opened) {
        new QShortcut(keys, this, [button, opened] {
            opened->popup(button->mapToGlobal(button->rect().bottomRight())
                - QPoint(opened->sizeHint().width(), 0));
            opened->setActiveAction(
                opened->actions().first()->menu() ? nullptr : opened->actions().first());
        });
    };
    openWith(Qt::Key_F10, menu);
    for (const QAction *entry : menu->actions()) { // Alt+F opens File, as in a menu bar
        openWith(QKeySequence::mnemonic(entry->text()), entry->menu());
    }
    return button;
}

void TopBar::setOpensMenus(bool opens)
{
    for (QShortcut *shortcut : findChildren<QShortcut *>()) {
        shortcut->setEnabled(opens);
    }
}

void TopBar::refresh()
{
    const qsizetype count = pendingChanges(*m_workspace);
    const bool isPlanning = m_workspace->run.activity() == RunController::Activity::Planning;
    const QString text
        = isPlanning ? tr("Planning…") : m_actions->action(u"run.deploy"_s)->text().remove(u'&');
    m_deploy->setText(text + u"\u2003\u2003\u2002"_s); // room for the count
    m_deploy->setMinimumWidth(m_deploy->sizeHint().width()); // or Undo would move with the count
    if (count == 0) {
        m_deploy->setText(text);
    }
    m_deploy->setAccessibleName(text);
    m_deploy->setAccessibleDescription(
        count > 0 ? tr("%n pending change(s)", nullptr, int(count)) : QString());
    m_count->setText(QString::number(count));
    m_count->setVisible(count > 0);
    m_castle->setAccessibleName(tr("Castle: %1").arg(m_workspace->session.title()));
    m_modes->setCurrent(int(m_workbench->mode()));
    m_destroy->setVisible(m_workbench->mode() == Workbench::Mode::Operate);
    fit();
}

void TopBar::fit()
{
    constexpr int kMostOmissions = 5;
    const QString keys = m_actions->action(u"view.commandPalette"_s)
                             ->shortcut()
                             .toString(QKeySequence::NativeText);
    const QString name
        = fontMetrics().elidedText(m_workspace->session.title(), Qt::ElideRight, 160);
    for (int omitted = 0; omitted <= kMostOmissions; ++omitted) {
        m_history->setVisible(omitted < 1);
        m_search->setText(omitted < 2 ? tr("Search…") + u"   "_s + keys : QString());
        m_target->setCompact(omitted >= 3);
        m_export->setVisible(omitted < 4);
        m_castle->setText(omitted < 5 ? u' ' + withoutMnemonic(name) : QString());
        if (!isVisible() && !testAttribute(Qt::WA_Resized)) {
            return; // it has no width yet
        }
        layout()->activate();
        if (layout()->sizeHint().width() <= width()) {
            return;
        }
    }
}

void TopBar::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    fit();
}

void TopBar::mousePressEvent(QMouseEvent *event)
{
    finishTyping();
    QFrame::mousePressEvent(event);
}

} // namespace castello
