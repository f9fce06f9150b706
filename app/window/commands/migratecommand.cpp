// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/migratecommand.h"

#include "app/widgets/formdialog.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"
#include "model/edit/gestures.h"
#include "model/edit/itempath.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>

namespace castello {

using namespace Qt::StringLiterals;

MigrateCommand::MigrateCommand(const Context &context)
    : JobCommands(context, u"migrateMessage"_s)
{
    addAtSite(u"cluster.migrate"_s,
        tr("Migrate a machine…"),
        tr("Moves the VM of a machine to another host"),
        [this](const SiteRequest &site) { ask(site.castle); });
}

void MigrateCommand::ask(const Castle &castle)
{
    const LiveState *live = &m_workspace->live;
    QList<Machine> machines = machinesOf(castle);
    machines.removeIf([live](const Machine &machine) { return live->vmOf(machine.id) == nullptr; });
    if (castle.replica || machines.isEmpty()) {
        fail(failure(ErrorCode::NotFound,
            castle.replica ? tr("Machines in a cloud cannot be migrated")
                           : tr("No machine is deployed yet"))
                .error());
        return;
    }
    auto *dialog = new FormDialog(m_parent,
        u"migrateQuestion"_s,
        tr("Migrate a machine"),
        tr("The next step shows whether the machine keeps running during the migration. Nothing "
           "moves before you confirm it."),
        tr("Review the migration…"));
    QComboBox *machine = dialog->addChoice(u"migratedMachine"_s, tr("Machine"), {});
    QComboBox *host = dialog->addChoice(u"migrationHost"_s, tr("New host"), {});
    connect(machine, &QComboBox::currentIndexChanged, dialog, [=](int index) {
        const HostRef drawn = machines.at(index).host;
        host->clear();
        for (const HostRef &other : castle.hosts()) {
            if (other.provider == drawn.provider
                && other.host != machine->itemData(index).toString()) {
                host->addItem(other.host);
            }
        }
        host->setCurrentText(drawn.host);
    });
    for (const Machine &listed : std::as_const(machines)) {
        const QString present = live->vmOf(listed.id)->host.host;
        machine->addItem(tr("%1 on %2").arg(listed.name, present), present);
        if (m_workspace->selection.paths().contains(machinePath(listed))) {
            machine->setCurrentIndex(machine->count() - 1);
        }
    }
    dialog->setCheck([host] {
        return host->count() == 0 ? tr("The castle has no other host. Add one from the palette.")
                                  : QString();
    });
    connect(dialog, &QDialog::accepted, this, [=, this] {
        const Machine &chosen = machines.at(machine->currentIndex());
        request(chosen, {chosen.host.provider, host->currentText()});
    });
    dialog->open();
}

void MigrateCommand::request(const Machine &machine, const HostRef &host)
{
    DocumentSession &session = m_workspace->session;
    if (machine.host == host
        || session.attempt(placeOnHost(session.castle(), machinePath(machine), host))) {
        m_workspace->live.requestMigration(machine);
        m_actions->action(u"run.deploy"_s)->trigger();
    }
}

} // namespace castello
