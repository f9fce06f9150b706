// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/movecommand.h"

#include "app/panels/review/reviewsheet.h"
#include "app/widgets/formdialog.h"
#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/engine/operations/move.h"
#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct MoveOrder
{
    SiteRequest source;
    SiteRequest target;
    bool isWithoutData = false;
};

/// The values of Target::provider that lead to another cluster than the present one.
QStringList moveDestinations(const Workspace &workspace)
{
    const Castle &castle = workspace.session.castle();
    const Castle here = workspace.access.castle();
    QStringList keys = QStringList {QString()} + cloudsOf(castle);
    keys.removeIf(
        [&](const QString &key) { return castleAt(castle, key).replica == here.replica; });
    return keys;
}

Async<MoveOutlook> proposeMove(MoveOrder order, std::stop_token stop)
{
    CASTELLO_CO_TRY(source, openLivingSite(order.source, stop));
    CASTELLO_CO_TRY(target, openLivingSite(order.target, stop));
    co_return co_await checkMove(source, target, order.isWithoutData, stop);
}

Async<QString> runMove(MoveOrder order,
    MoveOutlook confirmed,
    std::function<void(const QString &)> say,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(source, openLivingSite(order.source, stop));
    CASTELLO_CO_TRY(target, openLivingSite(order.target, stop));
    MoveWorkflow move(source, target, order.isWithoutData);
    move.setConfirmed(confirmed);
    Plan plan;
    QStringList remarks;
    WorkflowView view {.say = say};
    view.runBegins = [&plan](const PlannedWorld &planned) { plan = planned.plan; };
    view.onEvent = [&](const RunEvent &event) {
        if (const Step *step = plan.findStep(event.step);
            step && event.state == StepState::Running) {
            say(Text::tr("Moving cluster %1 to another provider, stage %2 of 3: %3")
                    .arg(source->castle.name)
                    .arg(int(*move.stage) + 1)
                    .arg(title(*step)));
        }
    };
    view.runEnded = [&remarks](const RunOutcome &outcome) {
        for (const auto &[step, error] : outcome.rootFailures) {
            remarks << error.toString();
        }
        for (const auto &[step, warning] : outcome.warnings) {
            remarks << warning;
        }
    };
    const auto end = co_await move.perform(view, stop);
    if (end != Workflow::End::Complete) {
        remarks.prepend(Text::tr("The move of the cluster to another provider did not finish. "
                                 "Start it again to continue."));
        remarks << (end ? QString() : end.error().toString()) << move.adviceAfter(end);
        remarks.removeAll(QString());
        co_return failure(ErrorCode::Unexpected, remarks.join(u'\n'));
    }
    CASTELLO_CO_TRY(there, locate(target, stop));
    remarks.prepend(Text::tr("The cluster now runs on the new provider, under the name %1. Choose "
                             "that provider as the target in the top bar to see it.")
            .arg(target->castle.name));
    if (const auto &traefik = target->castle.components.traefik;
        traefik && (traefik->address || target->castle.replica)) {
        remarks << Text::tr("Point the DNS records of your applications to %1.")
                       .arg(traefik->address ? traefik->address->toString()
                                             : there->castle.cluster.endpoint.host());
    }
    co_return remarks.join(u' ');
}

} // namespace

MoveCommand::MoveCommand(const Context &context)
    : JobCommands(context, u"moveMessage"_s)
{
    QAction *action = m_actions->add(u"run.move"_s,
        tr("Move to another provider…"),
        tr("Deploys the cluster with its data on another provider, then destroys it on the current "
           "one"),
        this,
        [this] { askWhere(); });
    const auto follow = [this, action] {
        setObstacle(action,
            moveDestinations(*m_workspace).isEmpty()
                ? tr("The castle has no other provider: add a cloud from the palette")
                : QString());
    };
    follow();
    connect(&m_workspace->session, &DocumentSession::documentChanged, this, follow);
}

void MoveCommand::askWhere()
{
    const auto source = m_workspace->access.request();
    if (!source) {
        fail(source.error());
        return;
    }
    const QStringList keys = moveDestinations(*m_workspace);
    QStringList names;
    for (const QString &key : keys) {
        const Castle there = castleAt(m_workspace->session.castle(), key);
        names << u"%1: %2"_s.arg(
            there.providers.keys().join(u", "), targetName(there, source->target.place));
    }
    auto *dialog = new FormDialog(m_parent,
        u"moveDialog"_s,
        tr("Move cluster %1 to another provider").arg(source->castle.name),
        tr("The volumes move to the other provider through their backups in an S3 bucket. The next "
           "step shows the plan."),
        tr("Review the plan…"));
    const QComboBox *where = dialog->addChoice(u"moveTarget"_s, tr("Move the cluster to"), names);
    auto *withoutData
        = new QCheckBox(tr("Move the cluster without its volumes, and lose their data"));
    withoutData->setObjectName(u"moveWithoutData"_s);
    dialog->addWidget(withoutData);
    connect(dialog, &QDialog::accepted, this, [=, this] {
        review(*source, keys.at(where->currentIndex()), withoutData->isChecked());
    });
    dialog->open();
}

void MoveCommand::review(const SiteRequest &source, const QString &cloud, bool isWithoutData)
{
    const Castle &castle = m_workspace->session.castle();
    if (!cloud.isEmpty() && portReport(castle, cloud).isRefused()) {
        fail(failure(ErrorCode::InvalidInput,
            SiteAccess::tr("The castle cannot be deployed on %1. See Castle ▸ Cloud portability "
                           "report for the reasons.")
                .arg(cloud))
                .error());
        return;
    }
    MoveOrder order {source, source, isWithoutData};
    order.target.castle = castleAt(castle, cloud);
    order.target.target.provider = cloud;
    start<MoveOutlook>(
        tr("Planning the move of the cluster to another provider…"),
        [order](const Say &, const std::stop_token &stop) { return proposeMove(order, stop); },
        [this, order](const MoveOutlook &outlook) {
            auto *sheet = new ReviewSheet(outlook,
                order.source.castle,
                order.target.castle,
                order.source.target.place,
                m_parent);
            sheet->setAttribute(Qt::WA_DeleteOnClose);
            connect(sheet, &QDialog::accepted, this, [=, this] {
                change(tr("Starting the move of the cluster to another provider…"),
                    std::bind_front(runMove, order, outlook));
            });
            sheet->open();
        });
}

} // namespace castello
