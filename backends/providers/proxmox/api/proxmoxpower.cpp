// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxpower.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Backoff kPowerPoll {1s, 5s, 1.3};
/// The manager and its hosts look around every ten seconds each; after so long what they were asked
/// for has begun, or it never will. Source: pve-ha-manager 5.2 PVE::HA::CRM and PVE::HA::LRM work.
constexpr auto kSlowest = 60s;

bool isStart(const Upid &task)
{
    return task.type == "hastart"_L1;
}

VmPower toPower(const QJsonValue &current)
{
    VmPower power;
    power.isRunning = current[u"status"].toString() == u"running"_s;
    power.isUnderHa = isTrue(current[u"ha"][u"managed"]);
    power.haState = current[u"ha"][u"state"].toString();
    return power;
}

template <size_t Size>
bool isAmong(const QString &word, const std::array<QLatin1StringView, Size> &words)
{
    return std::ranges::contains(words, word);
}

/// Whether the manager has a VM for what it was before it was asked: at first because it has not
/// looked yet, later because it has forgotten the request.
bool isAsBefore(const Upid &task, const VmPower &power)
{
    return power.haState == (isStart(task) ? "stopped"_L1 : "started"_L1)
        || power.haState == "freeze"_L1 || power.haState.isEmpty();
}

} // namespace

// Source: pve-ha-manager 5.2 PVE::HA::Manager, whose states these are.
bool VmPower::staysOn() const
{
    constexpr std::array goesDown {"request_stop"_L1, "stopped"_L1};
    return isRunning && !(isUnderHa && isAmong(haState, goesDown));
}

bool VmPower::staysOff() const
{
    constexpr std::array isLeftAlone {"request_stop"_L1, "stopped"_L1, "error"_L1, "freeze"_L1};
    return !isRunning && (!isUnderHa || isAmong(haState, isLeftAlone));
}

Async<VmPower> readVmPower(ProxmoxWire wire, QString host, int vmid, std::stop_token stop)
{
    const QStringList path {
        u"nodes"_s, host, u"qemu"_s, QString::number(vmid), u"status"_s, u"current"_s};
    CASTELLO_CO_TRY(current, wire.read(path, {}, std::move(stop)));
    co_return toPower(current);
}

bool isHaRequest(const Upid &task)
{
    return isStart(task) || task.type == "hastop"_L1;
}

Async<void> awaitHaManager(ProxmoxWire wire,
    Upid task,
    std::shared_ptr<const Clock> clock,
    std::chrono::seconds patience,
    std::stop_token stop)
{
    const QStringList path {u"nodes"_s, task.host, u"qemu"_s, task.id, u"status"_s, u"current"_s};
    const auto begun = clock->now();
    for (int attempt = 0; clock->now() < begun + patience; ++attempt) {
        const auto current = co_await wire.readDated(path, {}, stop);
        if (!current && current.error().code != ErrorCode::Unreachable
            && current.error().code != ErrorCode::Timeout) {
            break; // cancelled, or the VM is no longer there
        }
        if (current) {
            const VmPower power = toPower(current->data);
            const bool isDone = isStart(task) ? power.staysOn() : power.staysOff();
            // The request may come from an earlier run, so its age counts too.
            const std::chrono::seconds age(task.startedAt.secsTo(current->date()));
            const bool isForgotten
                = (clock->now() - begun > kSlowest || age > kSlowest) && isAsBefore(task, power);
            if (isDone || !power.isUnderHa || power.hasHaGivenUp() || isForgotten) {
                break;
            }
        }
        CASTELLO_CO_CHECK(clock->sleepFor(kPowerPoll.after(attempt), stop));
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, u"cancelled"_s);
    }
    co_return {};
}

} // namespace castello
