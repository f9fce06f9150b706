// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/provider.h"

#include <QCoreApplication>

namespace castello {

Async<QList<Diagnostic>> Provider::preflightChanges(QList<Machine>, std::stop_token) const
{
    co_return QList<Diagnostic>();
}

Async<QList<ObservedVm>> Provider::findHidden(QList<Step>, std::stop_token) const
{
    co_return QList<ObservedVm>();
}

Async<void> Provider::adopt(Machine, ObservedVm vm, OwnershipClaim, std::stop_token) const
{
    co_return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::Adoption",
            "VMs on provider %1 cannot be adopted; deploy to create a new VM for the machine")
            .arg(vm.host.provider));
}

Async<QList<EndedTask>> Provider::endedTasks(QList<HostRef>, QDateTime, std::stop_token) const
{
    co_return QList<EndedTask>();
}

QString Provider::adviceOnUnseenVm() const
{
    return QCoreApplication::translate(
        "castello::Adoption", "check that the castle's credentials have permission to read the VM");
}

Async<QList<Diagnostic>> Provider::preflightMigrations(QList<Machine>, std::stop_token) const
{
    co_return {};
}

} // namespace castello
