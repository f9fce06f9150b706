// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/operationcommands.h"

#include "app/widgets/confirmation.h"
#include "app/widgets/formdialog.h"
#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/window/commands/jobcommands.h"
#include "app/window/commands/leftvolumesdialog.h"
#include "app/workspace.h"
#include "backends/engine/operations/takeback.h"
#include "model/health/rootcauses.h"

#include <QComboBox>
#include <QInputDialog>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kOperationMessage = u"operationMessage"_s;

} // namespace

OperationCommands::OperationCommands(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_messages(messages)
    , m_parent(parent)
    , m_job(&workspace->run)
{
    using Kind = Operation::Kind;
    const auto add =
        [this, actions](Kind kind, const QString &id, const QString &text, const QString &purpose) {
            m_commands[kind] = actions->add(id, text);
            describe(m_commands[kind], purpose);
            connect(m_commands[kind], &QAction::triggered, this, [this, kind] { begin(kind); });
        };
    add(Kind::Restart,
        u"cluster.restart"_s,
        tr("&Restart…"),
        tr("Drains and restarts the machine, or restarts the workload's pods"));
    add(Kind::Cordon, u"cluster.cordon"_s, tr("&Cordon…"), tr("Keeps new pods off the machine"));
    add(Kind::Drain,
        u"cluster.drain"_s,
        tr("&Drain…"),
        tr("Cordons the machine and evicts its pods"));
    add(Kind::Uncordon,
        u"cluster.uncordon"_s,
        tr("&Uncordon…"),
        tr("Lets pods be scheduled on the machine again"));
    add(Kind::Scale,
        u"cluster.scale"_s,
        tr("Sc&ale…"),
        tr("Sets the replicas of a Deployment or StatefulSet"));
    add(Kind::OutOfService,
        u"cluster.outOfService"_s,
        tr("Mar&k out of service…"),
        tr("Marks a failed node out of service, so that its pods and volumes move to other nodes; "
           "the machine must be powered off"));
    add(Kind::Restore,
        u"cluster.restore"_s,
        tr("Restore a &backup…"),
        tr("Restores the volume from one of its backups"));
    add(Kind::AttachVolume,
        u"cluster.leftVolumes"_s,
        tr("Volumes left be&hind…"),
        tr("Lists the volumes that no application uses, to attach or delete them"));
    connect(&workspace->monitor, &CastleMonitor::changed, this, &OperationCommands::followSubject);
    connect(&workspace->monitor,
        &CastleMonitor::subjectChanged,
        this,
        &OperationCommands::followSubject);
    connect(&workspace->access, &SiteAccess::castleChanged, this, [this] {
        if (m_performed.isEmpty()) { // what was agreed to goes on, and says whose it is
            m_job.abandon();
            end({});
        }
    });
    followSubject();
}

void OperationCommands::whenIdle(const std::function<void()> &next)
{
    if (std::ranges::any_of(m_parent->findChildren<JobCommands *>(), &JobCommands::isChanging)) {
        confirm(m_parent,
            {u"leaveOperation"_s,
                tr("An operation is still running. Close anyway?"),
                tr("The cluster stays as it is now until you start the operation again."),
                tr("&Stop and close")},
            next);
        return;
    }
    if (m_performed.isEmpty()) {
        next();
        return;
    }
    confirm(m_parent,
        {u"leaveOperation"_s,
            tr("“%1” is still running. Close anyway?").arg(m_performed),
            tr("The machine may stay cordoned or switched off until you run the operation again."),
            tr("&Stop and close")},
        next);
}

void OperationCommands::followSubject()
{
    using Kind = Operation::Kind;
    const auto subject = m_workspace->monitor.subject();
    const bool isMachine = subject && subject->kind == HealthKind::Machine;
    const QString type
        = subject && subject->kind == HealthKind::Workload ? subject->type : QString();
    const bool hasReplicas = type == u"Deployment" || type == u"StatefulSet";
    const QString common = m_workspace->monitor.phase() != CastleMonitor::Phase::Watching
        ? m_workspace->monitor.summary()
        : m_job.isOn() || m_workspace->live.isRunning()
        ? tr("Wait for the current operation, or stop it")
        : QString();
    const auto need = [&](Kind kind, bool isThere, const QString &what) {
        setObstacle(m_commands[kind], common.isEmpty() && !isThere ? what : common);
    };
    need(Kind::Restart,
        isMachine || hasReplicas || type == u"DaemonSet",
        tr("Select a machine or an application, or a workload in Health"));
    for (const Kind kind : {Kind::Cordon, Kind::Drain, Kind::Uncordon, Kind::OutOfService}) {
        need(kind, isMachine, tr("Select a machine first"));
    }
    if (isMachine && m_workspace->live.isRunning()
        && !m_job.isOn()) { // the run may be waiting for it
        setObstacle(m_commands[Kind::Uncordon], {});
    }
    for (const Kind kind : {Kind::Restore, Kind::AttachVolume}) {
        need(kind,
            m_workspace->session.castle().components.longhorn.has_value(),
            tr("The castle has no Longhorn volumes"));
    }
    need(Kind::Scale,
        hasReplicas,
        tr("Select an application, or a Deployment or StatefulSet in Health"));
}

void OperationCommands::begin(Operation::Kind kind)
{
    const auto subject = m_workspace->monitor.subject();
    const auto site = m_workspace->access.livingSite();
    if (!end(site.transform([](const SiteRequest &) { }))) {
        return;
    }
    if (kind == Operation::Kind::Restore) {
        askForVolume(*site);
        return;
    }
    if (kind == Operation::Kind::AttachVolume) {
        showLeftVolumes(*site);
        return;
    }
    if (!subject) {
        return;
    }
    const Operation operation {
        kind, subject->kind == HealthKind::Machine ? subject->name : subject->id()};
    if (kind != Operation::Kind::Scale) {
        plan(*site, operation);
        return;
    }
    auto *dialog = new QInputDialog(m_parent);
    dialog->setObjectName(u"replicasQuestion"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Scale a workload"));
    dialog->setLabelText(tr("&Replicas of %1:").arg(subject->name));
    dialog->setIntRange(0, 9999);
    dialog->setIntValue(subject->replicas);
    connect(dialog, &QInputDialog::intValueSelected, this, [=, this](int replicas) {
        plan(*site, {kind, operation.target, replicas});
    });
    dialog->open();
}

void OperationCommands::askForVolume(const SiteRequest &site)
{
    const QStringList volumes = backupSummaryOf(m_workspace->monitor.health()->items()).volumes;
    if (const auto subject = m_workspace->monitor.subject();
        subject && subject->kind == HealthKind::Volume && volumes.contains(subject->name)) {
        askForBackup(site, subject->name);
    } else if (volumes.isEmpty()) {
        end(failure(ErrorCode::NotFound, tr("The castle has no Longhorn volumes")));
    } else {
        auto *dialog = new FormDialog(m_parent,
            u"volumeQuestion"_s,
            tr("Restore a backup"),
            tr("The next step lists the volume's backups."),
            tr("Next"));
        const QComboBox *volume = dialog->addChoice(u"restoredVolume"_s, u"PVC"_s, volumes);
        connect(dialog, &QDialog::accepted, this, [=, this] {
            askForBackup(site, volume->currentText());
        });
        dialog->open();
    }
}

void OperationCommands::askForBackup(const SiteRequest &site, const QString &claim)
{
    m_job.abandon();
    m_job.startAt<QList<ClaimBackups>>(
        site, backupsByClaim, [=, this](const Result<QList<ClaimBackups>> &claims) {
            QStringList names;
            QStringList lines;
            for (const ClaimBackups &known : claims.value_or(QList<ClaimBackups>())) {
                for (const VolumeBackup &backup :
                    known.volume.claim == claim ? known.backups : QList<VolumeBackup>()) {
                    names << backup.name;
                    lines << m_workspace->monitor.timeText(backup.time) + u" · "_s + backup.name;
                }
            }
            const Result<void> none = failure(ErrorCode::NotFound,
                tr("%1 has no backup. The Backups component, in the palette, creates backups on a "
                   "schedule.")
                    .arg(claim));
            if (!end(claims.and_then(
                    [&](const auto &) { return names.isEmpty() ? none : Result<void>(); }))) {
                return;
            }
            auto *dialog = new QInputDialog(m_parent);
            dialog->setObjectName(u"backupQuestion"_s);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            dialog->setWindowTitle(tr("Restore a backup"));
            dialog->setLabelText(tr("&Backup of %1:").arg(claim));
            dialog->setComboBoxItems(lines);
            connect(dialog, &QInputDialog::textValueSelected, this, [=, this](const QString &line) {
                plan(site,
                    {.kind = Operation::Kind::Restore,
                        .target = claim,
                        .when = names.at(lines.indexOf(line))});
            });
            dialog->open();
        });
    showProgress(tr("Looking for backups…"));
}

void OperationCommands::showLeftVolumes(const SiteRequest &site)
{
    m_job.abandon();
    m_job.startAt<VolumeInventory>(
        site, listVolumes, [=, this](const Result<VolumeInventory> &found) {
            if (end(found.transform([](const VolumeInventory &) { }))) {
                openLeftVolumesDialog(
                    m_parent, *found, [=, this](const Operation &chosen) { plan(site, chosen); });
            }
        });
    showProgress(tr("Listing the volumes…"));
}

void OperationCommands::plan(const SiteRequest &site, const Operation &operation)
{
    m_job.abandon();
    m_job.startAt<OperationPlan>(
        site,
        [=](const SitePointer &at, const std::stop_token &stop) {
            return planOperation(at, operation, stop);
        },
        [=, this](const Result<OperationPlan> &told) {
            if (!end(told.transform([](const OperationPlan &) { }))) {
                return;
            }
            const QString place = site.target.place == Place::Lab
                ? tr("%1, in the simulated lab?").arg(told->title)
                : tr("%1, in cluster %2?", "operation, castle").arg(told->title, site.castle.name);
            Operation agreed = operation;
            agreed.isHostOff = !told->unprovenHost.isEmpty(); // which the button says
            const QString steps = u"• "_s + told->steps.join(u"\n• "_s);
            confirm(m_parent,
                {u"performOperation"_s,
                    place,
                    (QStringList {steps} + told->consequences).join(u"\n\n"_s),
                    agreed.isHostOff ? tr("Host %1 has &no power: continue").arg(told->unprovenHost)
                        : operation.kind == Operation::Kind::AttachVolume ? tr("&Attach the volume")
                        : operation.kind == Operation::Kind::DeleteVolume
                        ? tr("&Delete the volume")
                        : m_commands[operation.kind]->text().remove(u'…'),
                    operation.kind == Operation::Kind::Uncordon},
                [=, this] { perform(site, agreed, *told); });
        });
    showProgress(tr("Checking the impact of the operation…"));
}

void OperationCommands::perform(
    const SiteRequest &site, const Operation &operation, const OperationPlan &agreed)
{
    m_job.abandon();
    m_performed = agreed.title;
    const QString castle = site.castle.name + u": "_s;
    const auto say = m_job.relay<QString>(
        [this, castle](const QString &text) { showProgress(castle + text); });
    m_job.startAt<void>(
        site,
        [=](const SitePointer &at, const std::stop_token &stop) {
            return performOperation(at, operation, agreed, say, stop);
        },
        [this, castle, title = agreed.title](const Result<void> &done) {
            if (end(done)) {
                m_messages->post({kOperationMessage,
                    Message::Kind::Success,
                    castle + tr("Done: %1").arg(title),
                    {},
                    true});
            }
            m_workspace->monitor.lookNow();
        });
    showProgress(castle + agreed.title);
}

void OperationCommands::showProgress(const QString &text)
{
    if (std::exchange(m_progress, text) != text) {
        const MessageAction stop {u"stopOperation"_s, tr("S&top"), [this] { m_job.stop(); }};
        m_messages->post({kOperationMessage, Message::Kind::Information, text, {stop}});
    }
    followSubject();
}

bool OperationCommands::end(const Result<void> &outcome)
{
    const bool wasBegun = !std::exchange(m_performed, {}).isEmpty();
    m_progress.clear();
    followSubject();
    if (outcome || (outcome.error().code == ErrorCode::Cancelled && !wasBegun)) {
        m_messages->dismiss(kOperationMessage);
    } else {
        m_messages->post({kOperationMessage, Message::Kind::Error, outcome.error().toString(), {}});
    }
    return outcome.has_value();
}

} // namespace castello
