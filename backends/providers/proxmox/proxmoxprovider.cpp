// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/proxmoxprovider.h"

#include "backends/providers/proxmox/claims.h"
#include "backends/providers/proxmox/interruptedrun.h"
#include "backends/providers/proxmox/look.h"
#include "backends/providers/proxmox/orphanedvolumes.h"
#include "backends/providers/proxmox/preflight/preflight.h"
#include "backends/providers/proxmox/stepattempts.h"
#include "backends/providers/proxmox/steps/vmsteps.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

namespace {

using namespace std::chrono_literals;

/// VMIDs that are asked about before a deploy, one request each; the create call reserves one in
/// any case. All are once one was found taken by a VM that the token may not see.
constexpr qsizetype kVmidsAsked = 6;
constexpr std::chrono::seconds kLongestChange {900}; ///< one change of a configuration
constexpr std::chrono::seconds kSettling {15}; ///< the same when nobody tells: a lock is waited for

StepFunction functionOf(StepKind kind)
{
    switch (kind) {
    case StepKind::EnsureImage:
        return proxmox::ensureImage;
    case StepKind::CreateVm:
        return proxmox::createVm;
    case StepKind::ConfigureVm:
        return proxmox::configureVm;
    case StepKind::ResizeDisk:
        return proxmox::resizeDisk;
    case StepKind::MigrateVm:
        return proxmox::migrateVm;
    case StepKind::StartVm:
        return proxmox::startVm;
    case StepKind::EjectIso:
        return proxmox::ejectIso;
    case StepKind::ShutDownVm:
        return proxmox::shutDownVm;
    case StepKind::StopVm:
        return proxmox::stopVm;
    case StepKind::DestroyVm:
        return proxmox::destroyVm;
    default:
        return nullptr;
    }
}

Async<StepResult> performStep(
    ProxmoxPointer cluster, StepOrder order, StepNotes *notes, std::stop_token stop)
{
    const StepFunction function = functionOf(order.kind);
    if (function == nullptr) {
        co_return failure(ErrorCode::Unexpected,
            QCoreApplication::translate(
                "castello::VmSteps", "%1 is not an operation that Proxmox VE supports")
                .arg(title(order)));
    }
    CASTELLO_CO_TRY(words, attemptStep(function, cluster, order, notes, stop));
    co_return StepResult {words};
}

Async<std::optional<ObservedVm>> readVm(ProxmoxPointer cluster, VmRef vm, std::stop_token stop)
{
    auto read = co_await readWherever(cluster, vm.host, vm.id.toInt(), stop);
    if (read && *read) {
        (*read)->isOwnClone = cluster->isOwnClone(**read);
    }
    co_return read;
}

/// A VM that we may not see holds its VMID all the same.
ObservedVm hiddenVm(const Step &step)
{
    ObservedVm vm;
    vm.host = *step.host;
    vm.id = step.vm;
    vm.name = QCoreApplication::translate("castello::Engine", "a VM that the token cannot see");
    return vm;
}

Async<QList<ObservedVm>> findHiddenVms(
    ProxmoxPointer cluster, QList<Step> created, std::stop_token stop)
{
    QList<ObservedVm> hidden;
    for (const Step &step : std::as_const(created)) {
        const int vmid = vmidOf(step);
        const auto isIt = [vmid](const ObservedVm &vm) { return vmidOf(vm) == vmid; };
        if (std::ranges::any_of(cluster->knownVms, isIt) || cluster->freeVmids.contains(vmid)
            || (!cluster->hasHiddenVms && cluster->freeVmids.size() >= kVmidsAsked)) {
            continue;
        }
        CASTELLO_CO_TRY(isFree, cluster->client->isVmidFree(vmid, stop));
        if (isFree) {
            cluster->freeVmids.insert(vmid);
        } else {
            hidden.append(hiddenVm(step));
            cluster->hasHiddenVms = true;
        }
    }
    co_return hidden;
}

Async<void> adoptVm(ProxmoxPointer cluster,
    Machine machine,
    ObservedVm vm,
    OwnershipClaim claim,
    std::stop_token stop)
{
    VmSpec spec = proxmox::specOf(*cluster, machine, vmidOf(vm), {});
    spec.host = vm.host;
    spec.description = withOwnershipClaim(vm.description, claim);
    spec.dataDisks.clear(); // it has them
    QStringList tags = vm.tags + proxmox::tagsOf(*cluster, machine.role);
    tags.removeDuplicates();
    const auto begun = co_await cluster->client->configureClone(spec, tags, vm, stop);
    if (begun) {
        CASTELLO_CO_CHECK(cluster->client->await(*begun, cluster->clock, kLongestChange, {}, stop));
    } else if (begun.error().code == ErrorCode::UnknownOutcome) {
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kSettling, stop)); // and then look
    } else {
        co_return std::unexpected(begun.error());
    }
    co_return {};
}

} // namespace

ProxmoxProvider::ProxmoxProvider(QString key,
    const Castle &castle,
    std::shared_ptr<const ProxmoxClient> client,
    std::shared_ptr<const Clock> clock,
    ImageFactory factory,
    std::shared_ptr<ImageFolder> images,
    std::function<QDateTime()> time)
    : m_cluster(std::make_shared<ProxmoxCluster>(ProxmoxCluster {.key = key,
          .castle = castle,
          .castleId = castleIdOrRehearsalId(castle),
          .settings = proxmoxOf(castle.providers.value(key)),
          .hosts = {},
          .client = std::move(client),
          .clock = std::move(clock),
          .factory = std::move(factory),
          .images = std::move(images),
          .time = std::move(time)}))
{
    for (const Machine &machine : machinesOf(castle)) {
        if (machine.host.provider == key && !m_cluster->hosts.contains(machine.host)) {
            m_cluster->hosts.append(machine.host);
        }
    }
}

Async<ProviderWorld> ProxmoxProvider::observe(LookOrder look, std::stop_token stop) const
{
    return lookAt(m_cluster, std::move(look), std::move(stop));
}

Async<std::optional<ObservedVm>> ProxmoxProvider::read(VmRef vm, std::stop_token stop) const
{
    return readVm(m_cluster, std::move(vm), std::move(stop));
}

Async<QList<Diagnostic>> ProxmoxProvider::preflight(
    QList<Machine> created, std::stop_token stop) const
{
    return checkCluster(m_cluster, std::move(created), std::move(stop));
}

Async<QList<Diagnostic>> ProxmoxProvider::preflightChanges(
    QList<Machine> changed, std::stop_token stop) const
{
    return checkChanges(m_cluster, std::move(changed), std::move(stop));
}

Async<QList<Diagnostic>> ProxmoxProvider::preflightMigrations(
    QList<Machine> migrated, std::stop_token stop) const
{
    return checkMigrations(m_cluster, std::move(migrated), std::move(stop));
}

Async<QList<ObservedVm>> ProxmoxProvider::findHidden(
    QList<Step> created, std::stop_token stop) const
{
    return findHiddenVms(m_cluster, std::move(created), std::move(stop));
}

Async<StepResult> ProxmoxProvider::perform(
    StepOrder order, StepNotes *notes, std::stop_token stop) const
{
    return performStep(m_cluster, std::move(order), notes, std::move(stop));
}

Async<void> ProxmoxProvider::writeClaim(ClaimOrder order, std::stop_token stop) const
{
    return castello::writeClaim(m_cluster, std::move(order), std::move(stop));
}

Async<void> ProxmoxProvider::adopt(
    Machine machine, ObservedVm vm, OwnershipClaim claim, std::stop_token stop) const
{
    return adoptVm(m_cluster, std::move(machine), std::move(vm), std::move(claim), std::move(stop));
}

Async<QList<EndedTask>> ProxmoxProvider::endedTasks(
    QList<HostRef> hosts, QDateTime since, std::stop_token stop) const
{
    return m_cluster->client->endedTasks(std::move(hosts), std::move(since), std::move(stop));
}

QString ProxmoxProvider::adviceOnUnseenVm() const
{
    return QCoreApplication::translate("castello::Adoption",
        "add the VM to the Proxmox pool %1, which contains the castle's machines")
        .arg(m_cluster->settings.pool);
}

Async<QStringList> ProxmoxProvider::settle(
    QList<JournalFact> facts, Plan::Purpose purpose, std::stop_token stop) const
{
    return settleInterruptedRun(m_cluster, std::move(facts), purpose, std::move(stop));
}

Async<Leftovers> ProxmoxProvider::findLeftovers(Plan done, std::stop_token stop) const
{
    return castello::findLeftovers(m_cluster, std::move(done), std::move(stop));
}

} // namespace castello
