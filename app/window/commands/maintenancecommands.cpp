// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/maintenancecommands.h"

#include "app/widgets/confirmation.h"
#include "app/widgets/formdialog.h"
#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/engine/operations/adoption.h"
#include "backends/engine/operations/backupnow.h"
#include "backends/engine/operations/recovery.h"
#include "backends/engine/upkeep/upkeep.h"
#include "model/base/text.h"
#include "model/providers/providerkind.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QFileInfo>
#include <QLineEdit>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<QString> backUpVolumes(SiteRequest request, steps::Say say, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    CASTELLO_CO_TRY(made, backUpNow(site, {}, say, stop));
    QStringList errors;
    for (const auto &[claim, result] : std::as_const(made.claims)) {
        if (!result) {
            errors << claim + u": "_s + result.error().toString();
        }
    }
    const QString summary
        = Text::tr("Backed up %1 of %n volume(s).", nullptr, int(made.claims.size()))
              .arg(made.claims.size() - errors.size());
    if (made.gitTrouble) {
        errors << made.gitTrouble->toString();
    }
    co_return errors.isEmpty() ? Result<QString>(summary)
                               : failure(ErrorCode::Unexpected, summary + u' ' + errors.join(u' '));
}

Async<QString> runUpkeep(SiteRequest request, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop, Reach::Repositories));
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(chores, keepUp(cluster, stop));
    QStringList lines;
    std::ranges::transform(chores, std::back_inserter(lines), &Chore::words);
    if (std::ranges::any_of(chores, &Chore::hasFailed)) {
        co_return failure(ErrorCode::Unexpected, lines.join(u'\n'));
    }
    co_return lines.isEmpty() ? Text::tr("No scheduled maintenance is due.") : lines.join(u'\n');
}

/// A proposal and its explanation. Its cluster stays in the engine's thread.
template <class Proposal>
struct Explained
{
    explicit Explained(const Proposal &made)
        : proposal(made)
        , text(explanationOf(made).join(u'\n'))
    {
        proposal.cluster.reset();
    }

    Proposal proposal;
    QString text;
};

Async<Explained<EtcdRecovery>> explainRecovery(
    SiteRequest request, QString snapshot, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    CASTELLO_CO_TRY(recovery, proposeRecovery(site, snapshot, stop));
    co_return Explained(recovery);
}

Async<QString> runRecovery(SiteRequest request,
    QString snapshot,
    EtcdRecovery confirmed,
    steps::Say say,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    RecoveryWorkflow workflow(site, snapshot);
    workflow.setConfirmed(confirmed);
    const WorkflowView view {.say
        = [say](const QString &condition) { say(Text::tr("Recovering etcd: %1").arg(condition)); }};
    CASTELLO_CO_CHECK(workflow.perform(view, stop));
    QString text = Text::tr("etcd is recovered. Deploy now to create any missing control planes.");
    if (const QStringList workers = workersToRestart(workflow.recovery); !workers.isEmpty()) {
        text += u' '
            + Text::tr("Then restart these workers one at a time: %1.").arg(workers.join(u", "));
    }
    co_return text;
}

Async<Explained<Adoption>> explainAdoption(
    SiteRequest request, QString machine, QString vm, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    CASTELLO_CO_TRY(adoption, proposeAdoption(site, machine, vm, stop));
    co_return Explained(adoption);
}

Async<QString> runAdoption(SiteRequest request, Adoption confirmed, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop));
    const auto journal = takeJournal(*site);
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    CASTELLO_CO_TRY(now, proposeAdoption(site, confirmed.machine.name, confirmed.vm.id, stop));
    confirmed.cluster = now.cluster; // adoptVm refuses a VM that has changed since it was shown
    CASTELLO_CO_TRY(vm, adoptVm(confirmed, stop));
    co_return Text::tr("VM %1 is now machine %2").arg(vm.id, confirmed.machine.name) + u'.';
}

} // namespace

MaintenanceCommands::MaintenanceCommands(const Context &context)
    : JobCommands(context, u"maintenanceMessage"_s)
{
    QAction *backUp = addAtSite(u"cluster.backup"_s,
        tr("Back up the volumes now"),
        tr("Backs up every Longhorn volume, and waits for the result"),
        [this](const SiteRequest &site) {
            change(tr("Backing up the volumes…"), std::bind_front(backUpVolumes, site));
        });
    addAtSite(u"cluster.upkeep"_s,
        tr("Run due maintenance"),
        tr("Takes an etcd snapshot if one is due, updates the list of volumes, and renews exported "
           "configs"),
        [this](const SiteRequest &site) {
            change(tr("Running scheduled maintenance…"),
                [=](const Say &, const std::stop_token &stop) { return runUpkeep(site, stop); });
        });
    addAtSite(u"cluster.recover"_s,
        tr("Recover etcd…"),
        tr("Restores etcd after it has permanently lost its quorum"),
        [this](const SiteRequest &site) { askToRecover(site, {}); });
    addAtSite(u"cluster.recoverFrom"_s,
        tr("Recover etcd from a file…"),
        tr("Restores etcd from a snapshot that you choose"),
        [this](const SiteRequest &site) {
            askForPath(m_parent,
                tr("Choose an etcd snapshot"),
                PathKind::ExistingFile,
                QFileInfo(site.file).path(),
                [this, site](const QString &file) { askToRecover(site, file); });
        });
    addAtSite(u"cluster.adopt"_s,
        tr("Adopt a VM…"),
        tr("Makes an existing, stopped VM one of the castle's machines"),
        [this](const SiteRequest &site) { askForVm(site); });
    const auto follow = [this, backUp] {
        setObstacle(backUp,
            m_workspace->session.castle().components.backups
                ? QString()
                : tr("Add Backups from the palette first, and deploy"));
    };
    follow();
    connect(&m_workspace->session, &DocumentSession::documentChanged, this, follow);
}

void MaintenanceCommands::askToRecover(const SiteRequest &site, const QString &snapshot)
{
    start<Explained<EtcdRecovery>>(
        tr("Checking the members of etcd…"),
        [=](const Say &, const std::stop_token &stop) {
            return explainRecovery(site, snapshot, stop);
        },
        [=, this](const Explained<EtcdRecovery> &found) {
            const auto recover = [=, this] {
                change(tr("Recovering etcd…"),
                    std::bind_front(runRecovery, site, snapshot, found.proposal));
            };
            if (found.proposal.isRestored) { // only the waiting is left
                recover();
                return;
            }
            const QString name = site.castle.name;
            auto *dialog = new FormDialog(m_parent,
                u"recoverDialog"_s,
                tr("Recover etcd of %1?").arg(name),
                found.text,
                tr("Recover etcd"));
            const QLineEdit *typed = dialog->addField(
                u"recoverName"_s, tr("Type the castle's name, %1, to confirm").arg(name));
            dialog->setCheck([=] {
                return typed->text() == name ? QString()
                                             : tr("The name does not match the castle's name.");
            });
            connect(dialog, &QDialog::accepted, this, recover);
            dialog->open();
        });
}

void MaintenanceCommands::askForVm(const SiteRequest &site)
{
    QStringList names;
    for (const Machine &machine : machinesOf(site.castle)) {
        if (m_workspace->live.vmOf(machine.id) == nullptr) {
            names << machine.name;
        }
    }
    if (names.isEmpty()) {
        fail(failure(
            ErrorCode::Conflict, tr("Every machine of the castle has a VM. Add a machine first."))
                .error());
        return;
    }
    auto *dialog = new FormDialog(m_parent,
        u"adoptDialog"_s,
        tr("Adopt a VM"),
        tr("The VM to adopt must be stopped. The next step shows what changes."),
        tr("Review the changes…"));
    const QComboBox *machine = dialog->addChoice(u"adoptMachine"_s, tr("Machine"), names);
    const QLineEdit *vm = dialog->addField(u"adoptVm"_s, kindsOf(site.castle).first()->words().id);
    dialog->setCheck([vm] {
        return vm->text().trimmed().isEmpty() ? tr("Enter the ID of the VM.") : QString();
    });
    connect(dialog, &QDialog::accepted, this, [=, this] {
        askToAdopt(site, machine->currentText(), vm->text().trimmed());
    });
    dialog->open();
}

void MaintenanceCommands::askToAdopt(
    const SiteRequest &site, const QString &machine, const QString &vm)
{
    start<Explained<Adoption>>(
        tr("Reading the VM…"),
        [=](const Say &, const std::stop_token &stop) {
            return explainAdoption(site, machine, vm, stop);
        },
        [=, this](const Explained<Adoption> &found) {
            confirm(m_parent,
                {u"adoptGo"_s,
                    tr("Adopt VM %1 as %2?").arg(vm, machine),
                    found.text,
                    tr("&Adopt the VM")},
                [=, this] {
                    change(tr("Adopting the VM…"), [=](const Say &, const std::stop_token &stop) {
                        return runAdoption(site, found.proposal, stop);
                    });
                });
        });
}

} // namespace castello
