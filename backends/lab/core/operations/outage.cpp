// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/outage.h"

#include "backends/lab/core/operations/vmmigration.h"
#include "backends/lab/core/operations/vmpower.h"

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

// Source: pve-ha-manager 5, README (a watchdog that nobody holds off for a minute resets the host)
// and PVE::HA::NodeStatus; pve-cluster, whose locks others get after two minutes.
constexpr auto kWatchdog = 60s;
constexpr auto kRecovery = 120s;

void join(World &world, const QString &host)
{
    world.hosts[host].isReachable = true;
    world.hosts[host].lostAt.reset();
    world.ha.wake();
}

void startAsRoot(World &world, const QString &host, int vmid)
{
    Task &task = world.tasks.create(host, u"qmstart"_s, QString::number(vmid), {u"root@pam"_s, {}});
    world.tasks.run(task, startVm(&world, &task, host, vmid));
}

/// Source: pve-manager 9.2 PVE::API2::Nodes startall, which root runs when the host has booted.
void bringBack(World &world, const QString &host)
{
    join(world, host);
    for (const auto &[vmid, vm] : world.vms) {
        if (vm.host == host && vm.config.value(u"onboot"_s) == u"1") {
            startAsRoot(world, host, vmid);
        }
    }
}

/// The others hear nothing of it any more. Tasks that `end` there leave everything as it stands.
void part(World &world, const QString &host, bool (*ends)(const Task &task))
{
    world.hosts[host].isReachable = false;
    world.hosts[host].lostAt = world.scheduler.now();
    for (const Task *task : world.tasks.all()) {
        if (task->isRunning() && task->host == host && ends(*task)) {
            world.tasks.kill(task->upid, true);
        }
    }
}

/// `back` is called after `duration`, unless the host was lost once more since; never for nought.
void planReturn(World &world,
    const QString &host,
    std::chrono::seconds duration,
    void (*back)(World &world, const QString &host))
{
    if (duration > 0s) {
        world.scheduler.after(duration, [&world, host, back, since = world.scheduler.now()] {
            if (world.hosts[host].lostAt == since) {
                back(world, host);
            }
        });
    }
}

/// Whether a task writes into the cluster's files, which a host alone cannot.
/// Source: pve-cluster pmxcfs: without quorum `/etc/pve` is read-only.
bool changesConfigs(const Task &task)
{
    static const QStringList types
        = u"qmcreate qmclone qmdestroy qmconfig qmigrate qmtemplate resize"_s.split(u' ');
    return types.contains(task.type);
}

} // namespace

void loseHost(World &world, const QString &host, std::chrono::seconds duration)
{
    if (!world.hosts.contains(host)) {
        return;
    }
    part(world, host, [](const Task &) { return true; });
    for (const auto &[vmid, vm] : world.vms) {
        if (vm.host == host) {
            guestWentDown(world, vmid);
        }
    }
    planReturn(world, host, duration, bringBack);
}

void restoreHost(World &world, const QString &host)
{
    if (world.hosts.value(host).lostAt) {
        bringBack(world, host);
    }
}

void restoreVm(World &world, int vmid)
{
    const auto vm = world.vms.find(vmid);
    if (vm != world.vms.end() && !vm->second.isRunning
        && world.hosts[vm->second.host].isReachable) {
        startAsRoot(world, vm->second.host, vmid);
    }
}

void cutOffHost(World &world, const QString &host, std::chrono::seconds duration)
{
    if (world.hosts.contains(host)) {
        part(world, host, changesConfigs);
        planReturn(world, host, duration, join);
    }
}

void fenceHost(World &world, const QString &host, const QString &refuge)
{
    cutOffHost(world, host, 0s);
    for (const auto &[vmid, vm] : world.vms) {
        if (refuge.isEmpty() && vm.host == host && world.ha.manages(vmid)) {
            world.ha.strand(vmid, u"fence"_s);
        }
    }
    world.scheduler.after(kWatchdog, [&world, host] { loseHost(world, host, 0s); });
    world.scheduler.after(kRecovery, [&world, host, refuge] {
        for (const auto &[vmid, vm] : world.vms) {
            if (vm.host == host && world.ha.manages(vmid)) {
                refuge.isEmpty() ? world.ha.strand(vmid, u"recovery"_s)
                                 : (void)stealVm(world, vmid, refuge);
            }
        }
        world.ha.wake(); // and starts them there
    });
}

} // namespace castello::lab
