// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/operations/adoption.h"
#include "backends/engine/workflow/engine.h"
#include "model/base/text.h"
#include "model/plan/planjson.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonObject toJson(const Adoption &adoption)
{
    QJsonArray changes;
    for (const AttributeChange &change : adoption.changes) {
        changes.append(QJsonObject {{u"attribute"_s, change.attribute},
            {u"before"_s, change.before},
            {u"after"_s, change.after}});
    }
    return {{u"machine"_s, adoption.machine.name},
        {u"vmid"_s, idToJson(adoption.vm.id)},
        {u"host"_s, adoption.vm.host.toString()},
        {u"changes"_s, changes}};
}

} // namespace

Async<int> adopt(Arguments arguments, const Console *console, std::stop_token stop)
{
    const QString machine = arguments.positional.at(1);
    const int vmid = arguments.positional.at(2).toInt();
    if (vmid <= 0) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a VMID; Proxmox shows the VMID before the VM's name")
                .arg(arguments.positional.at(2)));
    }
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    const auto journal = takeJournal(*site); // no run meanwhile
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    CASTELLO_CO_TRY(adoption, proposeAdoption(site, machine, QString::number(vmid), stop));
    console->print(explanationOf(adoption).join(u'\n'));
    if (!arguments.isConfirmed) {
        const auto consent
            = console->confirm(Text::tr("Adopt this VM into the castle? Type yes:"), u"yes"_s);
        if (!consent) {
            co_return std::unexpected(consent.error());
        }
    }
    CASTELLO_CO_TRY(vm, adoptVm(adoption, stop));
    console->print(Remedy(Text::tr("To see what a deploy would change on this VM, run"),
        site->suggest(Suggestion::Plan))
            .after(Text::tr("VM %1 is now machine %2").arg(vm.id, machine)));
    console->printJson(toJson(adoption));
    co_return 0;
}

} // namespace castello::cli
