// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/runsite.h"
#include "model/base/text.h"
#include "model/edit/gestures.h"
#include "model/edit/itempath.h"
#include "model/providers/porting.h"

namespace castello::cli {

namespace {

/// Places the machine in the opened document, which is not saved yet. `host` is `pve2` or
/// `home/pve2`.
Result<void> placeForMigration(OpenedCastle &opened, const QString &name, const QString &host)
{
    const QList<Machine> machines = machinesOf(opened.castle);
    const auto machine = std::ranges::find(machines, name, &Machine::name);
    if (machine == machines.end()) {
        QStringList names;
        std::ranges::transform(machines, std::back_inserter(names), &Machine::name);
        return failure(ErrorCode::NotFound,
            Text::tr("The castle has no machine “%1”; its machines are: %2")
                .arg(name, names.join(u", ")));
    }
    const HostRef target = host.contains(u'/')
        ? HostRef {host.section(u'/', 0, 0), host.section(u'/', 1)}
        : HostRef {machine->host.provider, host};
    opened.migrations = {machine->id};
    if (machine->host == target) {
        return {}; // only the VM may be elsewhere
    }
    const auto changed = placeOnHost(opened.castle, machinePath(*machine), target)
                             .and_then([&opened](const DocumentChange &change) {
                                 return opened.document.change(change);
                             });
    if (!changed) {
        return std::unexpected(changed.error());
    }
    for (const Diagnostic &finding : opened.document.diagnostics()) {
        if (finding.severity == Severity::Error) {
            return failure(ErrorCode::InvalidInput, finding.summary);
        }
    }
    opened.castle = *opened.document.castle();
    return {};
}

/// Other edits of the file must not create, destroy or restart machines under the name of a
/// migration.
Result<void> requireOnlyMigration(
    const Plan &plan, const MachineId &machine, const SuggestedCommand &deploy)
{
    const auto isUnrelated = [&machine](const Step &step) {
        return step.kind == StepKind::CreateVm || step.kind == StepKind::DestroyVm
            || step.kind == StepKind::PushWorkloads || step.kind == StepKind::RemoveLonghorn
            || !step.version.isEmpty()
            || (step.kind == StepKind::ShutDownVm && step.machine != machine);
    };
    if (std::ranges::any_of(plan.steps, isUnrelated)) {
        return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("The castle has other changes that are not deployed; nothing was done"),
            {Text::tr("Deploy the pending changes first"), deploy});
    }
    return {};
}

} // namespace

Async<int> migrate(Arguments arguments, const Console *console, std::stop_token stop)
{
    const QString file = arguments.positional.first();
    auto opened = openCastle(file, *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    if (castleAt(opened->castle, arguments.target.provider).replica) {
        co_return failure(
            ErrorCode::InvalidInput, Text::tr("Machines in a cloud cannot be migrated"));
    }
    if (const auto placed
        = placeForMigration(*opened, arguments.positional.at(1), arguments.positional.at(2));
        !placed) {
        co_return std::unexpected(placed.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *opened, stop));
    bool isSaved = false;
    DeployOptions options;
    options.check = [&site](const Plan &plan) {
        return requireOnlyMigration(
            plan, site->migrations.first(), site->suggest(Suggestion::Deploy));
    };
    // Before the migration, so that the file has the new host if the command is killed.
    options.beforeRun = [&] {
        return std::exchange(isSaved, true) ? Result<void>() : opened->document.save(file);
    };
    CASTELLO_CO_TRY(code, runSite(site, options, arguments.isConfirmed, console, stop));
    co_return options.beforeRun().transform(
        [code] { return code; }); // the VM may have been there already
}

} // namespace castello::cli
