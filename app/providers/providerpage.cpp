// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/providerpage.h"

#include "app/providers/providerui.h"
#include "app/widgets/browser.h"
#include "model/base/text.h"
#include "model/castle/machine.h"
#include "model/edit/itempath.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

std::optional<ProviderUi> uiAt(const Castle &castle, const HostRef &host)
{
    const QList<ProviderUi> all = providerUis();
    const auto found = std::ranges::find(all, &kindAt(castle, host), &ProviderUi::kind);
    return found == all.cend() ? std::nullopt : std::optional(*found);
}

Result<QUrl> pageOf(const Castle &castle, const VmRef &place, ProviderPage which)
{
    if (const auto ui = uiAt(castle, place.host)) {
        return (which == ProviderPage::Console ? ui->console : ui->page)(
            castle.providers.value(place.host.provider), place);
    }
    return failure(
        ErrorCode::NotFound, Text::tr("Castello cannot open a web interface for this provider"));
}

/// Where the item is drawn; for one that has no host, at the first provider.
HostRef hostOfItem(const Castle &castle, const QString &path)
{
    const HostRef first {castle.providers.keys().value(0), {}};
    const Group *group = itemKindAt(path) == ItemKind::Machine
        ? castle.findGroup(path.section(u'.', 1, 1))
        : nullptr;
    return (group ? hostOf(*group, std::max(1, path.section(u'-', -1).toInt())) : hostAt(path))
        .value_or(first);
}

} // namespace

Result<QUrl> providerPage(const Workspace &workspace, const QString &path, ProviderPage which)
{
    const auto kind = itemKindAt(path);
    if (kind != ItemKind::Machine && kind != ItemKind::Host) {
        return failure(ErrorCode::InvalidInput, Text::tr("Select a machine or a host first"));
    }
    if (workspace.access.place() == Place::Lab) {
        return failure(ErrorCode::NotFound,
            Text::tr(
                "The simulated lab has no web interface; switch to the castle's real providers"));
    }
    const Castle &castle = workspace.session.castle();
    if (kind == ItemKind::Host) {
        return pageOf(castle, {*hostAt(path), {}}, which);
    }
    const QList<Machine> machines = machinesOf(castle);
    const auto machine = std::ranges::find_if(
        machines, [&path](const Machine &it) { return machinePath(it) == path; });
    const ObservedVm *vm = machine == machines.cend() ? nullptr : workspace.live.vmOf(machine->id);
    if (vm == nullptr) {
        return failure(
            ErrorCode::NotFound, Text::tr("This machine has no VM yet; deploy to create it"));
    }
    return pageOf(castle, vm->ref(), which);
}

QString providerPageText(const Workspace &workspace, const QString &path)
{
    const Castle &castle = workspace.session.castle();
    const auto ui = uiAt(castle, hostOfItem(castle, path));
    return ui ? ui->openText : Text::tr("Open &in the browser");
}

void openProviderPage(const Workspace &workspace, const QString &path, QWidget *parent)
{
    if (const auto page = providerPage(workspace, path)) {
        openInBrowser(*page, providerPageText(workspace, path).remove(u'&'), parent);
    }
}

} // namespace castello
