// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/canvascommands.h"

#include "app/panels/canvas/canvasview.h"
#include "app/providers/providerpage.h"
#include "model/edit/links.h"
#include "model/providers/providerkind.h"

namespace castello {

using namespace Qt::StringLiterals;

/// Shortcuts are saved under this id.
constexpr auto kOpenPage = "edit.openInProxmox"_L1;

CanvasCommands::CanvasCommands(Workspace *workspace, CanvasView *canvas, ActionRegistry *actions)
    : QObject(canvas)
    , m_workspace(workspace)
    , m_canvas(canvas)
    , m_actions(actions)
{
    addCommands();
    const auto follow = [this] { followSelection(); };
    connect(&workspace->selection, &Selection::changed, this, follow);
    connect(&workspace->session, &DocumentSession::documentChanged, this, follow);
    connect(&workspace->live, &LiveState::worldChanged, this, follow);
    connect(&workspace->access, &SiteAccess::placeChanged, this, follow);
    followSelection();
}

QStringList CanvasCommands::ids()
{
    return {u"edit.countUp"_s,
        u"edit.countDown"_s,
        u"edit.connect"_s,
        u"edit.nextLine"_s,
        u"edit.place"_s,
        {},
        u"edit.cut"_s,
        u"edit.copy"_s,
        u"edit.paste"_s,
        u"edit.rename"_s,
        u"edit.duplicate"_s,
        u"edit.delete"_s,
        {},
        kOpenPage,
        {},
        u"edit.selectAll"_s,
        u"edit.find"_s};
}

void CanvasCommands::addCommands()
{
    CanvasKeys *keys = m_canvas->viewModel()->keys();
    const auto add = [this, keys](const QString &id,
                         const QString &text,
                         const QString &purpose,
                         const QKeySequence &shortcut,
                         auto slot) {
        QAction *action = m_actions->add(id, text, shortcut);
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        describe(action, purpose);
        connect(action, &QAction::triggered, keys, slot);
    };
    add(u"edit.countUp"_s,
        tr("One machine &more in the group"),
        tr("Adds a machine to the selected group"),
        Qt::Key_Plus,
        [keys] { keys->stepCurrent(1); });
    add(u"edit.countDown"_s,
        tr("One machine &less in the group"),
        tr("Removes a machine from the selected group"),
        Qt::Key_Minus,
        [keys] { keys->stepCurrent(-1); });
    add(u"edit.connect"_s,
        tr("C&onnect to another item"),
        tr("Draws a connection. Choose its other end with the arrow keys, then press Enter"),
        Qt::Key_C,
        &CanvasKeys::connectCurrent);
    add(u"edit.nextLine"_s,
        tr("Select ne&xt connection"),
        tr("Selects one of the item's connection lines, so that you can delete it"),
        Qt::Key_L,
        &CanvasKeys::selectNextLine);
    add(u"edit.cut"_s,
        tr("Cu&t"),
        tr("Moves the selected items to the clipboard, as YAML"),
        QKeySequence::Cut,
        &CanvasKeys::cutSelected);
    add(u"edit.copy"_s,
        tr("&Copy"),
        tr("Copies the selected items to the clipboard, as YAML"),
        QKeySequence::Copy,
        &CanvasKeys::copySelected);
    add(u"edit.paste"_s,
        tr("Pa&ste"),
        tr("Adds the items that are on the clipboard"),
        QKeySequence::Paste,
        &CanvasKeys::paste);
    add(u"edit.place"_s,
        tr("Place machine on &host"),
        tr("Choose the host with the arrow keys, then press Enter"),
        Qt::Key_H,
        &CanvasKeys::placeCurrent);
    add(u"edit.rename"_s,
        tr("Re&name"),
        tr("Renames the selected item"),
        Qt::Key_F2,
        &CanvasKeys::renameCurrent);
    add(u"edit.duplicate"_s,
        tr("Du&plicate"),
        tr("Duplicates the selected items"),
        Qt::CTRL | Qt::Key_D,
        &CanvasKeys::duplicateSelected);
    add(u"edit.delete"_s,
        tr("&Delete"),
        tr("Removes the selected items from the castle"),
        QKeySequence::Delete,
        &CanvasKeys::removeSelected);
    add(kOpenPage,
        providerPageText(*m_workspace, {}),
        tr("Shows the machine's VM, or the host, in the provider's own web interface"),
        {},
        [this] { openProviderPage(*m_workspace, m_workspace->selection.current(), m_canvas); });
    add(u"edit.selectAll"_s,
        tr("Select &all"),
        tr("Selects everything on the canvas"),
        QKeySequence::SelectAll,
        &CanvasKeys::selectAll);
    add(u"edit.find"_s,
        tr("&Find…"),
        tr("Finds an item on the canvas by its name, address or %1").arg(usualKind().words().id),
        QKeySequence::Find,
        [this] { m_canvas->find(); });
    // The arrows that choose the target are the canvas's, wherever the command came from.
    for (const QString &id : {u"edit.connect"_s, u"edit.place"_s}) {
        connect(m_actions->action(id), &QAction::triggered, m_canvas, [this] {
            m_canvas->setFocus(Qt::ShortcutFocusReason);
        });
    }
    for (const QString &id : ids()) {
        QAction *separator = new QAction(this);
        separator->setSeparator(true);
        m_canvas->addAction(id.isEmpty() ? separator : m_actions->action(id));
    }
}

/// Commands say what they need.
void CanvasCommands::followSelection()
{
    const QString path = m_workspace->selection.current();
    const auto kind = itemKindAt(path);
    const bool isOfGroup = kind == ItemKind::Group || kind == ItemKind::Machine;
    const QString needsGroup = isOfGroup ? QString() : tr("Select machines first");
    const QString needsItem = path.isEmpty() ? tr("Select something first") : QString();
    for (const QString &id : {u"edit.countUp"_s, u"edit.countDown"_s, u"edit.place"_s}) {
        setObstacle(m_actions->action(id), needsGroup);
        m_actions->action(id)->setProperty("needsMachines", true); // for the context menu
    }
    setObstacle(m_actions->action(u"edit.connect"_s),
        isLinkable(path)
            ? QString()
            : tr("Select machines, a network, an application, Traefik or Longhorn first"));
    for (const QString &id : {u"edit.rename"_s,
             u"edit.duplicate"_s,
             u"edit.delete"_s,
             u"edit.cut"_s,
             u"edit.copy"_s,
             u"edit.nextLine"_s}) {
        setObstacle(m_actions->action(id), needsItem);
    }
    m_actions->action(kOpenPage)->setText(providerPageText(*m_workspace, path));
    const auto page = providerPage(*m_workspace, path);
    setObstacle(m_actions->action(kOpenPage), page ? QString() : page.error().message);
}

} // namespace castello
