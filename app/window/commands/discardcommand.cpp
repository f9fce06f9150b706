// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/discardcommand.h"

#include "app/panels/canvas/canvasview.h"
#include "app/widgets/parts.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"
#include "backends/engine/workflow/impactbasis.h"
#include "model/base/text.h"
#include "model/edit/discard.h"

#include <QAction>
#include <QCursor>
#include <QMenu>

namespace castello {

using namespace Qt::StringLiterals;

void addDiscardCommand(Workspace *workspace, ActionRegistry *actions, CanvasView *canvas)
{
    const auto showMenu = [workspace, canvas] {
        DocumentSession *session = &workspace->session;
        auto *menu = new QMenu(canvas->window());
        menu->setObjectName(u"discardMenu"_s);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        const auto deployed
            = readDeployedCastle(workspace->access.journalFolder(), session->path());
        for (const DocumentChange &choice :
            discardChoices(session->castle(), deployed.value_or(session->castle()))) {
            menu->addAction(withoutMnemonic(choice.name), session, [session, choice] {
                session->change(choice);
            });
        }
        if (menu->isEmpty()) {
            menu->addAction(deployed
                        ? Text::tr("The castle was not edited since the last deploy.")
                        : Text::tr("There is no deploy from this computer to compare with."))
                ->setEnabled(false);
        }
        const int x = canvas->underMouse() ? canvas->mapFromGlobal(QCursor::pos()).x()
                                           : canvas->width() / 3;
        menu->popup(canvas->mapToGlobal(QPoint(x, 48))); // below the chip that names the edits
        menu->setActiveAction(canvas->underMouse() ? nullptr : menu->actions().first());
    };
    const QAction *action = actions->add(u"edit.discard"_s,
        Text::tr("Discard a pending edit…"),
        Text::tr("Resets one item to its settings from the last deploy"),
        canvas,
        showMenu);
    QObject::connect(
        canvas->viewModel(), &CanvasViewModel::discardWanted, action, &QAction::trigger);
}

} // namespace castello
