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
        QCoreApplication::translate(
            "castello::Adoption", "VMs at %1 cannot be adopted; deploy the machine anew")
            .arg(vm.host.provider));
}

Async<QList<EndedTask>> Provider::endedTasks(QList<HostRef>, QDateTime, std::stop_token) const
{
    co_return QList<EndedTask>();
}

QString Provider::adviceOnUnseenVm() const
{
    return QCoreApplication::translate(
        "castello::Adoption", "see that the castle's credentials may read it");
}

Async<QList<Diagnostic>> Provider::preflightMigrations(QList<Machine>, std::stop_token) const
{
    co_return {};
}

} // namespace castello
