// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/generateflux.h"
#include "model/plan/ownership.h"
#include "model/plan/planner.h"
#include "tests/model/plan/worldbuilder.h"
#include "tests/support/property.h"

#include <QSet>

namespace castello::test {

/// What a real world would become by one step.
class Simulator
{
    using Stage = ObservedMachine::Stage;

public:
    Simulator(Castle castle, ObservedWorld start)
        : world(std::move(start))
        , m_castle(std::move(castle))
    { }

    void apply(const Step &step)
    {
        switch (step.kind) {
        case StepKind::EnsureImage:
            world.images[*step.host].append(step.group);
            break;
        case StepKind::CreateVm:
            create(step);
            break;
        case StepKind::ConfigureVm:
            configure(step);
            break;
        case StepKind::MigrateVm:
            vm(step).host = machineOf(step).host;
            break;
        case StepKind::ResizeDisk:
            for (const DiskMatch &disk : matchDisks(machineOf(step), vm(step))) {
                vm(step).disks[disk.place] = std::max(disk.found, disk.asked);
            }
            break;
        case StepKind::StartVm:
            start(step);
            break;
        case StepKind::ApplyConfig:
            vm(step).describe(writeOwnershipClaim(claim(step, true)));
            break;
        case StepKind::AwaitTalos:
            world.machines[*step.machine].stage = Stage::Running;
            world.machines[*step.machine].address = machineOf(step).address();
            break;
        case StepKind::UpdateConfig:
            RC_ASSERT(world.machines[*step.machine].stage == Stage::Running);
            updateConfig(step);
            break;
        case StepKind::EjectIso:
            vm(step).iso.clear();
            break;
        case StepKind::Bootstrap:
            RC_ASSERT(!world.isBootstrapped);
            world.isBootstrapped = true;
            break;
        case StepKind::AwaitEtcdMember:
            RC_ASSERT(world.isBootstrapped);
            world.machines[*step.machine].isEtcdMember = true;
            break;
        case StepKind::AwaitKubernetes:
            world.isKubernetesReachable = true;
            break;
        case StepKind::AwaitReady:
            join(step);
            break;
        case StepKind::TakeVersions:
            gitOps().takenVersions.clear();
            break;
        case StepKind::PushWorkloads:
            gitOps().isPushed = true;
            break;
        case StepKind::InstallFlux:
            RC_ASSERT(world.isKubernetesReachable);
            gitOps().isInstalled = true;
            break;
        case StepKind::ConnectFlux:
            RC_ASSERT(gitOps().isPushed && gitOps().isInstalled);
            gitOps().isConnected = true;
            break;
        case StepKind::AwaitFlux:
            RC_ASSERT(gitOps().isConnected);
            gitOps().kustomizations.removeIf(
                [&](const ObservedKustomization &part) { return part.name == step.subject; });
            gitOps().kustomizations.append({step.subject, true, {}});
            break;
        case StepKind::SnapshotEtcd:
            RC_ASSERT(world.isBootstrapped);
            break;
        case StepKind::CheckConflicts:
        case StepKind::RemoveLonghorn:
        case StepKind::KeepCertificates:
        case StepKind::AwaitControlPlane:
        case StepKind::AwaitReplicas:
        case StepKind::MoveReplicas:
        case StepKind::ResetLonghornNode:
        case StepKind::DeleteLonghornNode:
        case StepKind::BackUpVolumes:
        case StepKind::ReserveVolumes:
        case StepKind::AwaitBackupTarget:
        case StepKind::RestoreVolume:
        case StepKind::RenewTofu: // no castle here has a project
        case StepKind::ListVolumes:
            RC_ASSERT(world.isKubernetesReachable);
            break;
        case StepKind::CordonAndDrain:
            world.machines[*step.machine].isCordonedByUs = true;
            break;
        case StepKind::Uncordon:
            world.machines[*step.machine].isCordonedByUs = false;
            break;
        case StepKind::LeaveEtcd:
            world.machines[*step.machine].isEtcdMember = false;
            break;
        case StepKind::DeleteKubernetesNode:
            world.kubernetesNodes.remove(step.subject);
            break;
        case StepKind::ShutDownVm:
            requireOthersUp(step);
            [[fallthrough]];
        case StepKind::StopVm:
            vm(step).isRunning = false;
            world.machines[*step.machine].stage = Stage::Unreachable;
            world.machines[*step.machine].isReady = false;
            break;
        case StepKind::DestroyVm:
            destroy(step);
            break;
        case StepKind::PullInstaller:
        case StepKind::UpgradeTalos:
        case StepKind::PullKubernetes:
        case StepKind::UpgradeApiServer:
        case StepKind::UpgradeControllers:
        case StepKind::UpgradeKubelet:
        case StepKind::SyncManifests:
            RC_FAIL("these castles keep their versions");
        case StepKind::EnsureSecrets:
        case StepKind::AwaitMaintenance:
        case StepKind::FetchKubeconfig:
        case StepKind::CreateResource:
        case StepKind::DeleteResource:
            break;
        }
    }

    /// Somebody moves a VM to another host, as may happen at any time.
    void moveOne()
    {
        if (!world.vms.isEmpty()) {
            ObservedVm &vm = world.vms[*rc::gen::inRange<qsizetype>(0, world.vms.size())];
            vm.host.host = vm.host.host == "pve"_L1 ? u"pve2"_s : u"pve"_s;
        }
    }

    ObservedWorld world;

private:
    ObservedGitOps &gitOps()
    {
        RC_ASSERT(world.gitOps.has_value());
        return *world.gitOps;
    }

    /// Wherever it is: a step goes after its VM.
    ObservedVm &vm(const Step &step)
    {
        const auto it = std::ranges::find(world.vms, step.vm, &ObservedVm::id);
        RC_ASSERT(it != world.vms.end());
        return *it;
    }

    OwnershipClaim claim(const Step &step, bool isConfigured) const
    {
        return claimFor(m_castle, machineOf(step), isConfigured);
    }

    /// Under the name that the plan knows it by.
    Machine machineOf(const Step &step) const
    {
        const auto machines = machinesOf(m_castle);
        const auto it = std::ranges::find(machines, *step.machine, &Machine::id);
        RC_ASSERT(it != machines.end());
        Machine machine = *it;
        machine.name = step.subject;
        return machine;
    }

    /// While one control plane restarts every other member of etcd is there.
    void requireOthersUp(const Step &step) const
    {
        for (const auto &[machine, seen] : world.machines.asKeyValueRange()) {
            RC_ASSERT(machine == *step.machine || !seen.isEtcdMember || seen.stage == Stage::Running
                || !world.machines.value(*step.machine).isEtcdMember);
        }
    }

    void configure(const Step &step)
    {
        const Machine machine = machineOf(step);
        const ObservedVm asked = vmFor(m_castle, machine);
        ObservedVm &changed = vm(step);
        changed.disks.insert(furtherDisks(machine, changed));
        changed.cores = asked.cores;
        changed.memory = asked.memory;
        changed.address = asked.address;
    }

    void updateConfig(const Step &step)
    {
        ObservedMachine &seen = world.machines[*step.machine];
        const bool waits = seen.config == ObservedMachine::Config::OutdatedUntilRestart
            || seen.address != machineOf(step).address();
        if (waits) {
            m_staged.insert(step.machine->uuid);
        } else {
            seen.config = ObservedMachine::Config::Current;
        }
    }

    void create(const Step &step)
    {
        const Machine machine = machineOf(step);
        world.vms.removeIf([&](const ObservedVm &old) { // it finishes what was begun
            return old.id == step.vm && old.systemUuid == machine.id.uuid && old.tags.isEmpty();
        });
        for (const ObservedVm &other : std::as_const(world.vms)) {
            RC_ASSERT(other.id != step.vm);
        }
        ObservedVm made = vmFor(m_castle, machine);
        made.id = step.vm;
        made.isRunning = false;
        made.describe(writeOwnershipClaim(claim(step, false)));
        world.vms.append(made);
        world.machines.insert(machine.id, {});
    }

    void start(const Step &step)
    {
        vm(step).isRunning = true;
        ObservedMachine &seen = world.machines[*step.machine];
        seen.stage = Stage::Unreachable;
        seen.address.reset();
        if (m_staged.remove(step.machine->uuid)) {
            seen.config = ObservedMachine::Config::Current;
        }
    }

    void join(const Step &step)
    {
        world.machines[*step.machine].isReady = true;
        world.machines[*step.machine].isKubernetesNode = true;
        world.kubernetesNodes.insert(step.subject, step.machine->uuid);
    }

    void destroy(const Step &step)
    {
        RC_ASSERT(!vm(step).isRunning);
        world.vms.removeAll(ObservedVm(vm(step)));
        world.machines.remove(*step.machine);
    }

    Castle m_castle;
    QSet<QUuid> m_staged; ///< machines that take their new config when they start
};

} // namespace castello::test
