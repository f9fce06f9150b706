// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/fluxcommands.h"

#include "model/generate/flux/fluxitems.h"
#include "model/generate/flux/generateflux.h"

#include <QPointer>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QStringList kCommands {
    u"flux.compare"_s, u"flux.reconcile"_s, u"flux.suspend"_s, u"flux.resume"_s};
const QString kFluxMessage = u"fluxMessage"_s;

} // namespace

FluxCommands::FluxCommands(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_messages(messages)
{
    const auto add
        = [this](const QString &id, const QString &text, const QString &purpose, FluxOrder wanted) {
              QAction *action = m_actions->add(id, text);
              describe(action, purpose);
              connect(action, &QAction::triggered, this, [this, wanted] { order(wanted); });
          };
    add(kCommands.at(0),
        tr("&Compare the cluster with Git"),
        tr("Shows how the selected Kustomization, or everything Flux manages, differs from the "
           "workloads repository; changes nothing"),
        FluxOrder::Compare);
    add(kCommands.at(1),
        tr("&Flux reconcile"),
        tr("Reconciles the selected Kustomization, or all of them, with the workloads repository"),
        FluxOrder::Reconcile);
    add(kCommands.at(2),
        tr("Flux susp&end"),
        tr("Suspends reconciliation of the selected Kustomization, or of all of them"),
        FluxOrder::Suspend);
    add(kCommands.at(3),
        tr("Flux resu&me"),
        tr("Resumes reconciliation of the selected Kustomization, or of all of them"),
        FluxOrder::Resume);
    const auto follow = [this] { followState(); };
    connect(&workspace->session, &DocumentSession::documentChanged, this, follow);
    connect(&workspace->live, &LiveState::worldChanged, this, follow);
    connect(&workspace->access, &SiteAccess::castleChanged, this, [this] {
        m_messages->dismiss(kFluxMessage);
    });
    connect(&workspace->run, &RunController::activityChanged, this, follow);
    followState();
}

void FluxCommands::followState()
{
    const auto &world = m_workspace->live.world();
    const bool isThere
        = world && world->world.gitOps && !world->world.gitOps->kustomizations.isEmpty();
    const QString why = !hasFlux(m_workspace->session.castle()) ? tr("The castle does not use Flux")
        : !isThere                  ? tr("Flux manages nothing yet: deploy first")
        : m_isAsking                ? tr("Flux has not responded yet")
        : m_workspace->run.isBusy() ? tr("Wait for the current run to end, or stop it")
                                    : QString();
    for (const QString &command : kCommands) {
        setObstacle(m_actions->action(command), why);
    }
}

void FluxCommands::order(FluxOrder wanted)
{
    m_isAsking = m_workspace->run.steerFlux(wanted,
        partOfItem(m_workspace->selection.current()),
        [self = QPointer(this), wanted](const Result<QList<ObservedKustomization>> &parts) {
            if (self) {
                self->tell(wanted, parts);
            }
        });
    if (m_isAsking) {
        m_messages->post({kFluxMessage, Message::Kind::Information, tr("Waiting for Flux…"), {}});
    }
    followState();
}

void FluxCommands::tell(FluxOrder wanted, const Result<QList<ObservedKustomization>> &parts)
{
    m_isAsking = false;
    followState();
    if (!parts) {
        m_messages->post({kFluxMessage, Message::Kind::Error, parts.error().toString(), {}});
        return;
    }
    QStringList names;
    QStringList remarks;
    for (const ObservedKustomization &part : *parts) {
        names.append(part.name);
        if (wanted == FluxOrder::Compare && !part.message.isEmpty()) {
            remarks.append(part.name + u": "_s + part.message);
        }
    }
    if (!remarks.isEmpty()) {
        const bool differs = !std::ranges::all_of(*parts, &ObservedKustomization::isReady);
        const QString text = differs ? tr("The cluster differs from Git:\n%1")
                                     : tr("In sync with Git, as far as it could be compared:\n%1");
        m_messages->post(
            {kFluxMessage, Message::Kind::Information, text.arg(remarks.join(u'\n')), {}});
        return;
    }
    const QString all = names.join(", "_L1);
    const QString text = wanted == FluxOrder::Compare ? tr("In sync with Git: %1").arg(all)
        : wanted == FluxOrder::Reconcile              ? tr("Reconciled by Flux: %1").arg(all)
        : wanted == FluxOrder::Suspend ? tr("Flux reconciliation suspended: %1").arg(all)
                                       : tr("Flux reconciliation resumed: %1").arg(all);
    m_messages->post({kFluxMessage, Message::Kind::Success, text, {}, true});
    m_workspace->monitor.poller().refresh();
}

} // namespace castello
