// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/proxmox/vmstage.h"

#include "backends/engine/machines/feature.h"
#include "backends/engine/workflow/executor.h"
#include "backends/run/planrunner.h"
#include "model/plan/ownership.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/talosimage.h"
#include "tests/backends/providers/proxmox/vmworkflow.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/factorytransport.h"
#include "tests/support/proxmoxover.h"

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

const QUuid kCastleId(u"0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s);

Async<QString> noteSomeConfig(
    ClusterPointer cluster, Step step, StepNotes *notes, std::stop_token stop)
{
    CASTELLO_CO_CHECK(steps::noteConfig(cluster, step, Secret("a machine config"), notes, stop));
    co_return u"noted"_s;
}

/// The engine's, but that no machine is there to take its config.
class StageExecutor : public EngineExecutor
{
public:
    explicit StageExecutor(ClusterPointer cluster)
        : EngineExecutor(cluster)
        , m_cluster(std::move(cluster))
    { }

    Async<QString> execute(Step step, StepNotes *context, std::stop_token stop) override
    {
        return step.kind == StepKind::ApplyConfig
            ? noteSomeConfig(m_cluster, std::move(step), context, std::move(stop))
            : EngineExecutor::execute(std::move(step), context, std::move(stop));
    }

private:
    ClusterPointer m_cluster;
};

/// These tests inject the faults that a preflight would find, and check the VMs themselves.
class StageWorkflow : public VmWorkflow
{
public:
    StageWorkflow(const SitePointer &site, Plan::Purpose purpose)
        : VmWorkflow(site, purpose, onlyVms)
    {
        hasPreflight = false;
    }

protected:
    Async<bool> run() override
    {
        const Site &site = *m_sites.first();
        StageExecutor executor(planned.cluster);
        const RunOptions options {.keepsGoing = m_options.purpose == Plan::Purpose::Destroy};
        CASTELLO_CO_TRY(ran,
            runPlan(planned.plan,
                &executor,
                journalOf(site).get(),
                site.clock.get(),
                options,
                m_view.onEvent,
                m_stop));
        outcome = ran;
        co_return ran.isComplete();
    }

    Async<void> verify() override { co_return {}; }
};

Async<void> carryOutAll(
    SitePointer site, Plan::Purpose purpose, StageRun *run, std::stop_token stop)
{
    StageWorkflow workflow(site, purpose);
    WorkflowView view;
    view.showProposal = [&] { run->words << workflow.planned.plan.noteTexts(); };
    view.onEvent = [run](const RunEvent &event) {
        if (event.state != StepState::Running) {
            run->words << event.step + u": "_s + event.message;
        }
    };
    if (const auto end = co_await workflow.perform(view, stop); !end) {
        run->words << end.error().toString();
        run->error = end.error();
    }
    run->outcome = workflow.outcome;
    co_return {};
}

} // namespace

lab::Identity stageToken()
{
    return {u"castello@pve"_s, u"app"_s};
}

Castle stageCastle(int controlPlanes, int workers, const QStringList &hosts)
{
    Castle castle = CastleBuilder().controlPlanes(controlPlanes).workers(workers).castle();
    castle.id = kCastleId;
    proxmoxOf(castle.providers[u"home"_s]).diskStorage = u"vmdata"_s;
    for (Group &group : castle.groups) {
        group.hosts.clear();
        for (const QString &host : hosts) {
            group.hosts.append({u"home"_s, host});
        }
    }
    return castle;
}

void addHost(LabBench &bench, const QString &name)
{
    lab::Host host = bench.world.hosts.value(u"pve1"_s);
    host.name = name;
    bench.world.hosts.insert(name, host);
}

void provideImage(LabBench &bench, const Castle &castle)
{
    const Schematic schematic = proxmoxSchematic(castle);
    const QString talos = castle.versions.talos;
    for (lab::Host &host : bench.world.hosts) {
        lab::Storage &images = host.storages[u"local"_s];
        const lab::Volume disk = images.volumes.value(u"import/guest.qcow2"_s);
        images.volumes[u"import/"_s + ProxmoxImage(schematic, talos).fileName()] = disk;
        lab::Volume iso = disk;
        iso.content = u"iso"_s;
        images.volumes[u"iso/"_s + ProxmoxImage(schematic, talos, ImagePath::Iso).fileName()] = iso;
    }
}

void provideTemplates(LabBench &bench, Castle &castle, const QString &name)
{
    proxmoxOf(castle.providers[u"home"_s]).templateVm = name;
    int vmid = 9000;
    for (const QString &host : bench.world.hosts.keys()) {
        const QByteArray path = "/nodes/" + host.toLatin1() + "/qemu";
        bench.outcome(bench.call("POST", path, LabBench::machine(vmid)));
        bench.outcome(bench.call("POST", path + '/' + QByteArray::number(vmid) + "/template"));
        lab::Vm &vm = bench.world.vms.at(vmid++);
        vm.config[u"name"_s] = name;
        vm.maker = {u"root@pam"_s, {}};
    }
    bench.scheduler.advance(2 * lab::timing::kStatisticsPeriod); // the overview knows their names
}

std::shared_ptr<Site> openStage(
    LabBench &bench, const Castle &castle, const QString &folder, LabTransport::Wire wire)
{
    auto site = std::make_shared<Site>();
    site->castle = castle;
    site->castleId = kCastleId;
    site->providersShareServer = true;
    prepareForPreflight(*site);
    site->contract = *TalosContract::find(site->castle.versions.contract);
    site->filesFolder = folder;
    site->stateFolder = folder + u"/journal"_s;
    site->clock = std::make_shared<VirtualClock>(bench.scheduler);
    site->time = [clock = site->clock] { return clock->now(); };
    const auto factory = std::make_shared<lab::ImageFactory>();
    bench.world.imageOf = [factory](const QString &url) { return factory->imageOf(url); };
    site->factory.emplace(ImageFactory::defaultUrl(),
        std::make_shared<const FactoryTransport>(factory),
        std::make_shared<const DirectAddressMap>());
    site->providers.insert(u"home"_s,
        proxmoxOver(std::make_shared<const LabTransport>(
                        std::make_shared<LabTransport::Wire>(std::move(wire))),
            castle,
            site->clock,
            u"home"_s,
            site->factory,
            folder + u"/images"_s));
    return site;
}

ProxmoxPointer homeOf(const Site &site)
{
    return std::dynamic_pointer_cast<const ProxmoxProvider>(site.providers.value(u"home"_s))
        ->cluster();
}

Plan onlyVms(Plan plan)
{
    static const QSet<StepKind> kinds {StepKind::EnsureImage,
        StepKind::CreateVm,
        StepKind::ConfigureVm,
        StepKind::ResizeDisk,
        StepKind::StartVm,
        StepKind::ApplyConfig,
        StepKind::ShutDownVm,
        StepKind::StopVm,
        StepKind::DestroyVm};
    QHash<StepId, QList<StepId>> leftOut; // and what stands in their place
    for (Step &step : plan.steps) {
        QList<StepId> after;
        for (const StepId &before : std::as_const(step.after)) {
            after += leftOut.value(before, {before});
        }
        step.after = after;
        if (!kinds.contains(step.kind)) {
            leftOut.insert(step.id, after);
        }
    }
    plan.steps.removeIf([](const Step &step) { return !kinds.contains(step.kind); });
    return plan;
}

std::optional<StageRun> runOnStage(
    LabBench &bench, const SitePointer &site, Plan::Purpose purpose, std::stop_token stop)
{
    StageRun run;
    const auto done
        = runInVirtualTime(bench.scheduler, carryOutAll(site, purpose, &run, std::move(stop)));
    return done ? std::optional(run) : std::nullopt;
}

void forgetConfigs(LabBench &bench)
{
    for (auto &[vmid, vm] : bench.world.vms) {
        const QString description = vm.config.value(u"description"_s);
        auto claim = readOwnershipClaim(description);
        if (vm.maker == stageToken() && claim) {
            claim->configDigest.clear();
            vm.config[u"description"_s] = withOwnershipClaim(description, *claim);
        }
    }
}

} // namespace castello::test
