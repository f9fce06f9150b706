// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"

#include <QMap>
#include <QString>

#include <optional>

namespace castello::lab {

class World;

/// A VM that the HA manager keeps as it is wanted.
struct HaResource
{
    QString wanted = QStringLiteral("started"); ///< or `stopped`, `disabled`, `ignored`
    /// What the manager has come to, `started`, `request_stop`, `stopped`, `error` …; empty = it
    /// has not heard of the VM yet.
    QString state = {};
    std::optional<std::chrono::seconds> queuedStop = {}; ///< asked for, not looked at; 0 = the plug
    std::chrono::seconds patience {60}; ///< of the stop that is under way
    int failedStarts = 0; ///< one after the other
    bool isBusy = false; ///< its host starts or stops it right now
    std::optional<bool> hasSucceeded = {}; ///< what the host did last, until the manager looks
    QString preferredHost = {}; ///< of a node affinity rule with failback; may be empty
    QList<int> keptApartFrom = {}; ///< the VMIDs in its negative resource affinity rule
};

/// Proxmox's HA manager. Nobody switches a VM of its own but itself: calls only tell it what is
/// wanted. One part of it decides, and another one on each host acts, in turns of ten seconds each,
/// so that what was asked for comes some seconds after the call. Idle while everything is as it is
/// wanted. It moves nothing to other hosts.
/// Source: pve-ha-manager 5.2 PVE::HA::Manager next_state_*, PVE::HA::LRM exec_resource_agent.
class HaManager
{
public:
    explicit HaManager(World &world)
        : m_world(world)
    { }
    ~HaManager();
    HaManager(const HaManager &) = delete;
    HaManager &operator=(const HaManager &) = delete;

    /// As `ha-manager add`: whatever the VM does now, it will be as it is wanted.
    void add(int vmid, const QString &wanted = QStringLiteral("started"));
    void remove(int vmid);
    /// As `ha-manager set --state`. Precondition: it is a resource.
    void want(int vmid, const QString &wanted);
    /// As `ha-manager crm-command stop`: from when the manager looks, `stopped` is what is wanted.
    /// Forgotten when it has the VM for stopped already. 0 = the plug is pulled.
    void stop(int vmid, std::chrono::seconds patience);
    /// As `ha-manager rules add node-affinity`. Precondition: it is a resource.
    void prefer(int vmid, const QString &host) { m_resources[vmid].preferredHost = host; }
    /// As `ha-manager rules add resource-affinity --affinity negative`.
    void keepApart(int vmid, int other)
    {
        m_resources[vmid].keptApartFrom.append(other);
        m_resources[other].keptApartFrom.append(vmid);
    }
    /// Its host is lost: `fence` until that is surely off, then `recovery` while no other takes it.
    void strand(int vmid, const QString &state) { m_resources[vmid].state = state; }

    [[nodiscard]] const QMap<int, HaResource> &resources() const { return m_resources; }
    /// Whether calls that switch the VM go to the manager; an ignored one is like any other VM.
    [[nodiscard]] bool manages(int vmid) const;

    /// To be told when a VM went on or off, or a host came back.
    void wake();

private:
    void takeTurn();
    void decide(HaResource &resource) const;
    void act(int vmid, HaResource &resource);
    [[nodiscard]] bool isSettled(int vmid, const HaResource &resource) const;

    World &m_world;
    QMap<int, HaResource> m_resources; ///< by VMID
    Scheduler::EventId m_turn = 0; ///< 0 = none is due
};

} // namespace castello::lab
