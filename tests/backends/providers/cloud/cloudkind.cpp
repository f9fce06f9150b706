// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/cloud/cloudkind.h"

#include "model/plan/providerplanner.h"

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

bool has(const PlanDraft &draft, const QString &provider, const QString &resource)
{
    return draft.world.resources.value(provider).contains(resource);
}

Step resourceStep(StepKind kind, const QString &provider, const QString &resource)
{
    Step step = makeStep(kind, resource);
    step.id = stepId(kind, provider + u'/' + resource); // a castle may have two such providers
    step.host = HostRef {provider, {}};
    step.locks = {u"%1:%2"_s.arg(resource, provider)};
    return step;
}

class CloudPlanner : public ProviderPlanner
{
public:
    void addPreparation(PlanDraft &draft, const QString &provider) const override
    {
        QList<StepId> after {stepId(StepKind::EnsureSecrets, draft.castle.name)};
        for (const auto resource : {kNetwork, kBalancer}) {
            if (!has(draft, provider, resource)) {
                after = {
                    draft.add(resourceStep(StepKind::CreateResource, provider, resource), after)};
            }
        }
    }

    void addCreation(PlanDraft &,
        StepChain &chain,
        const Machine &machine,
        const QList<StepId> &after) const override
    {
        // The balancer's name stands in the machine's config.
        chain.then(StepKind::CreateVm,
            after
                + QList {
                    resourceStep(StepKind::CreateResource, machine.host.provider, kBalancer).id});
    }

    void addFinish(PlanDraft &draft, StepChain &chain, const Machine &machine) const override
    {
        const VmRef place = draft.places.value(machine.id);
        if (machine.role == MachineRole::ControlPlane
            && !has(draft, place.host.provider, place.id)) {
            Step step = chain.make(StepKind::CreateResource);
            step.subject = u"balancer's target "_s + machine.name;
            step.locks << u"%1:%2"_s.arg(kBalancer, place.host.provider);
            chain.then(step);
        }
    }

    [[nodiscard]] QList<AttributeChange> attributesOf(
        const PlanDraft &, const Machine &machine) const override
    {
        return {
            {u"host"_s, {}, machine.host.toString()}, {u"memory"_s, {}, machine.memory.toString()}};
    }

    [[nodiscard]] QList<AttributeChange> driftOf(
        const Machine &machine, const ObservedVm &vm) const override
    {
        if (vm.memory == machine.memory) {
            return {};
        }
        return {{u"memory"_s, vm.memory.toString(), machine.memory.toString()}};
    }

    void addEnd(PlanDraft &draft, const QString &provider, const QList<StepId> &gone) const override
    {
        QList<StepId> after = gone;
        for (const auto resource : {kBalancer, kNetwork}) {
            if (has(draft, provider, resource)) {
                after << draft.add(
                    resourceStep(StepKind::DeleteResource, provider, resource), after);
            }
        }
    }
};

} // namespace

const ProviderKind &cloudKind()
{
    static const CloudPlanner planner;
    static const ProviderKind kind {
        .type = u"cloud"_s,
        .title = u"Cloud"_s,
        .usualHost = u"a"_s,
        .platform
        = {.name = u"aws"_s, .readsUserData = true, .assignsAddresses = true, .assignsUuids = true},
        .planner = planner,
        .words = [] { return ProviderWords {.host = u"Zone"_s, .id = u"instance ID"_s}; },
    };
    return kind;
}

} // namespace castello::test
