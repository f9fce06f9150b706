// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/claims.h"

#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "backends/providers/proxmox/vmplaces.h"

#include <QCoreApplication>

namespace castello {

namespace {

constexpr int kTries = 3; ///< while somebody else changes the VM's configuration
constexpr std::chrono::seconds kLockPause {8};

/// What came of one attempt; `isRefused` = by whoever wants it written.
struct Attempt
{
    std::optional<Error> error {};
    bool isRefused = false;
};

Async<Attempt> writeOnce(ProxmoxPointer cluster, ClaimOrder order, std::stop_token stop)
{
    const auto vm = co_await cluster->client->readVm(order.vm.host, order.vm.id.toInt(), stop);
    if (!vm) {
        co_return Attempt {vm.error()};
    }
    if (!*vm) {
        co_return Attempt {Error {ErrorCode::NotFound,
                               QCoreApplication::translate(
                                   "castello::VmSteps", "VM %1 no longer exists; plan again")
                                   .arg(order.vm.id),
                               {},
                               {}},
            true};
    }
    ObservedVm seen = **vm;
    seen.isOwnClone = cluster->isOwnClone(seen);
    const auto claim = order.claim(seen);
    if (!claim) {
        co_return Attempt {claim.error(), true};
    }
    if (seen.claim == *claim) {
        co_return Attempt {};
    }
    if (isOnItsWay(seen)) {
        co_return Attempt {onItsWay(vmidOf(seen))};
    }
    const auto written = co_await cluster->client->setDescription(
        seen.host, vmidOf(seen), withOwnershipClaim(seen.description, *claim), seen.digest, stop);
    co_return written ? Attempt {} : Attempt {written.error()};
}

} // namespace

Async<void> writeClaim(ProxmoxPointer cluster, ClaimOrder order, std::stop_token stop)
{
    const auto end = cluster->clock->now() + order.patience;
    for (int attempt = 1, moves = 0;; ++attempt) {
        CASTELLO_CO_TRY(done, writeOnce(cluster, order, stop));
        if (!done.error) {
            co_return {};
        }
        const Error error = *done.error;
        if (done.isRefused || error.code == ErrorCode::Cancelled) {
            co_return std::unexpected(error);
        }
        if (moves < kMoves && (mayBeElsewhere(error) || saysOnItsWay(error))) {
            CASTELLO_CO_TRY(host, goAfterVm(cluster, order.vm, error, end, order.notes, stop));
            if (host) {
                order.vm.host = *host;
                ++moves;
                --attempt;
                continue;
            }
        }
        if (isLockTimeout(error) && cluster->clock->now() < end) {
            if (order.notes != nullptr) {
                order.notes->report(QCoreApplication::translate("castello::StepAttempts",
                    "waiting for a Proxmox lock held by another operation"));
            }
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kLockPause, stop));
            --attempt;
            continue;
        }
        if (!wasOvertaken(error) || attempt == kTries) {
            co_return std::unexpected(error);
        }
    }
}

} // namespace castello
