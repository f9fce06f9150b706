// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/problems/quickfix.h"

#include "app/widgets/confirmation.h"
#include "model/base/text.h"

#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Confirmation questionAbout(const Readdressing &found)
{
    const int count = int(found.machines.size());
    QStringList explanation;
    if (count > 0) {
        explanation.append(Text::tr("This fix changes the IP addresses of these machines: %1.")
                .arg(QLocale().createSeparatedList(found.machines)));
    }
    if (found.vip) {
        explanation.append(Text::tr("The Kubernetes API would no longer be at %1, the address in "
                                    "every existing kubeconfig.")
                .arg(found.vip->toString()));
    }
    explanation.append(Text::tr("The cluster does not change until you deploy."));
    return {u"readdress"_s,
        count > 0 ? Text::tr("Change the address of %n running machine(s)?", nullptr, count)
                  : Text::tr("Change a running cluster's address?"),
        explanation.join(u' '),
        Text::tr("&Change the castle anyway")};
}

} // namespace

Readdressing readdressingBy(const Workspace &workspace, const DocumentChange &change)
{
    CastleDocument document = workspace.session.document();
    if (!document.change(change) || !document.castle()) {
        return {};
    }
    Readdressing found;
    bool isDeployed = false;
    for (const Machine &machine : machinesOf(*document.castle())) {
        const ObservedVm *vm = workspace.live.vmOf(machine.id);
        isDeployed = isDeployed || (vm != nullptr && machine.role == MachineRole::ControlPlane);
        const auto deployed = vm == nullptr ? std::nullopt : vm->address;
        if (deployed && *deployed != machine.address()) {
            found.machines.append(machine.name);
        }
    }
    // No VM tells its cluster's address: what the castle says so far is what was deployed.
    const auto vip = workspace.session.castle().cluster.endpoint.vip;
    if (isDeployed && vip != document.castle()->cluster.endpoint.vip) {
        found.vip = vip;
    }
    return found;
}

void applyQuickFix(Workspace *workspace, const DocumentChange &fix, QWidget *asker)
{
    const Readdressing found = readdressingBy(*workspace, fix);
    if (found == Readdressing()) {
        workspace->session.change(fix);
        return;
    }
    confirm(asker, questionAbout(found), [workspace, fix] { workspace->session.change(fix); });
}

} // namespace castello
