// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/plan/providerplanner.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/awsparts.h"
#include "model/providers/aws/instancetypes.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using namespace std::chrono_literals;

bool hasResource(const PlanDraft &draft, const QString &provider, const QString &resource)
{
    return draft.world.resources.value(provider).contains(resource);
}

Step awsResourceStep(StepKind kind, const QString &provider, const QString &resource)
{
    Step step = makeStep(kind, resource);
    step.id = stepId(kind, QString(resource).replace(u' ', u'-').toLower());
    step.host = HostRef {provider, {}};
    step.locks = {resource};
    step.expected = kind == StepKind::DeleteResource && resource == kAwsNetwork ? 200s : 30s;
    step.deadline = 30min;
    return step;
}

/// What no living instance can become.
Result<void> requireChangeable(const Castle &castle, const Machine &machine, const ObservedVm &vm)
{
    const QString type = instanceTypeOf(awsOf(castle), machine);
    const QList<Mebibytes> asked = volumeSizesOf(machine);
    QList<Mebibytes> found = vm.disks.values(); // /dev/sdf and on, then the root volume
    if (!found.isEmpty()) {
        found.prepend(found.takeLast());
    }
    const bool lacksRoom = !found.isEmpty()
        && (found.size() < asked.size()
            || !std::ranges::equal(asked, found.first(asked.size()), std::less_equal()));
    if (lacksRoom) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 has smaller or fewer disks than the castle specifies, and Castello cannot "
                     "change disks on AWS. Restore the previous values. To get the new disks, add "
                     "a group with the new values, then remove the old group")
                .arg(machine.name));
    }
    if (const Architecture own = architectureOf(vm.aws.instanceType); architectureOf(type) != own) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is an %2 instance and cannot change to the type %3. Restore a type with "
                     "the previous architecture. To change the architecture, add a group with the "
                     "new instanceType, then remove the old group")
                .arg(machine.name, toString(own), type));
    }
    return {};
}

void addElasticIpNote(PlanDraft &draft, const QString &provider)
{
    QStringList used = draft.world.resources.value(provider).filter(kElasticIp);
    used.replaceInStrings(kElasticIp, QString()).sort();
    QStringList wanted = addressTexts(awsOf(draft.castle).elasticIps);
    wanted.sort();
    if (!draft.world.endpoint.isEmpty() && used != wanted) {
        draft.plan.notes.append(
            Text::tr("the running load balancer keeps its addresses, because AWS cannot change "
                     "them. The new elasticIps take effect after a destroy and a deploy"));
    }
}

class AwsPlanner : public ProviderPlanner
{
public:
    [[nodiscard]] Result<void> place(PlanDraft &draft, const QString &provider) const override
    {
        const QStringList zones = zonesOf(draft.castle);
        QStringList living
            = draft.world.resources.value(provider).filter(kSubnetIn).replaceInStrings(
                kSubnetIn, QString());
        living.sort();
        const bool isBegun = hasResource(draft, provider, kPartOf + kAwsBalancer);
        if (isBegun ? living != zones : std::ranges::any_of(living, [&zones](const QString &zone) {
                return !zones.contains(zone);
            })) {
            return failure(ErrorCode::Conflict,
                Text::tr("the cluster is deployed in the zones %1, and the zones of its VPC cannot "
                         "be changed. Restore those zones, or destroy the cluster first")
                    .arg(living.join(", "_L1)));
        }
        if (!isBegun && !draft.ownership.ours.isEmpty()) {
            return failure(ErrorCode::Conflict,
                Text::tr("the load balancer no longer exists, and the machines use its DNS name as "
                         "the cluster endpoint. Destroy the cluster with --without-data, then "
                         "redeploy it from its latest backups"));
        }
        for (const Machine &machine : std::as_const(draft.wanted)) {
            const ObservedVm *vm = draft.lastingVm(machine.id);
            if (auto may
                = vm == nullptr ? Result<void>() : requireChangeable(draft.castle, machine, *vm);
                !may) {
                return may;
            }
        }
        return {};
    }

    void addPreparation(PlanDraft &draft, const QString &provider) const override
    {
        // Nothing costs money before the secrets are safe.
        QList<StepId> after {stepId(StepKind::EnsureSecrets, draft.castle.name)};
        for (const auto resource : {kAwsNetwork, kAwsFirewall, kAwsBalancer}) {
            if (!hasResource(draft, provider, resource)) {
                after = {draft.add(
                    awsResourceStep(StepKind::CreateResource, provider, resource), after)};
            }
        }
    }

    void addCreation(PlanDraft &,
        StepChain &chain,
        const Machine &machine,
        const QList<StepId> &after) const override
    {
        chain.then(StepKind::CreateVm, after + preparationOf(machine.host.provider));
    }

    void addFinish(PlanDraft &draft, StepChain &chain, const Machine &machine) const override
    {
        const VmRef place = draft.places.value(machine.id);
        if (!balancedPortsOf(draft.castle, machine).isEmpty()
            && !hasResource(draft, place.host.provider, place.id)) {
            Step step = chain.make(StepKind::CreateResource);
            step.subject = "target "_L1 + machine.name;
            chain.then(step, preparationOf(place.host.provider));
        }
    }

    /// A Traefik that does not expect the PROXY header rejects every connection that has one. One
    /// that expects it also accepts connections without it. So the balancer follows Traefik.
    void addAfterWorkloads(PlanDraft &draft, const QString &provider) const override
    {
        if (!hasBalancedIngress(draft.castle) || !draft.world.gitOps) {
            return;
        }
        const StepId traefik = stepId(StepKind::AwaitFlux, u"infra-traefik"_s);
        const std::optional<bool> accepts = draft.world.gitOps->acceptsProxyProtocol;
        const bool isOn = hasResource(draft, provider, kAwsProxyProtocol);
        const bool mayChange = draft.has(traefik) || !hasResource(draft, provider, kAwsBalancer);
        if ((!isOn && (mayChange || accepts == true))
            || (accepts == false && hasResource(draft, provider, kPartOf + kAwsProxyProtocol))) {
            draft.add(awsResourceStep(StepKind::CreateResource, provider, kAwsProxyProtocol),
                preparationOf(provider) << traefik);
        } else if (accepts == false) {
            draft.plan.notes.append(Text::tr(
                "Traefik's HelmRelease does not accept the PROXY protocol, so applications and "
                "allow-lists see the load balancer's private address instead of the visitor's"));
        }
    }

    [[nodiscard]] QList<AttributeChange> attributesOf(
        const PlanDraft &draft, const Machine &machine) const override
    {
        const AwsSettings settings = awsOf(draft.castle);
        QList<AttributeChange> attributes {{u"zone"_s, {}, settings.region + machine.host.host},
            {u"instanceType"_s, {}, instanceTypeOf(settings, machine)}};
        if (const auto address = privateAddressOf(draft.castle, machine)) {
            attributes.append({u"address"_s, {}, address->toString()});
        }
        const QList<Mebibytes> sizes = volumeSizesOf(machine);
        const QStringList names = machine.dataDisks.keys();
        for (qsizetype i = 0; i < sizes.size(); ++i) {
            attributes.append({i == 0 ? u"systemDisk"_s : "dataDisks."_L1 + names.at(i - 1),
                {},
                sizes.at(i).toString()});
        }
        return attributes;
    }

    [[nodiscard]] QList<AttributeChange> driftOf(
        const Machine &machine, const ObservedVm &vm) const override
    {
        // Another architecture is refused by place().
        const QString type = instanceTypeOf(
            {.region = {}, .architecture = architectureOf(vm.aws.instanceType)}, machine);
        if (type == vm.aws.instanceType) {
            return {};
        }
        return {{u"instanceType"_s, vm.aws.instanceType, type}};
    }

    void addNotes(PlanDraft &draft, const QString &provider) const override
    {
        if (!hasResource(draft, provider, kAwsFirewall)
            && draft.plan.purpose == Plan::Purpose::Deploy) {
            const QStringList networks = addressTexts(awsOf(draft.castle).access);
            draft.plan.notes.append(networks.isEmpty()
                    ? Text::tr("the APIs of Talos and Kubernetes will be open to the internet")
                    : Text::tr("the APIs of Talos and Kubernetes will be open to %1 only")
                          .arg(networks.join(", "_L1)));
        }
        addElasticIpNote(draft, provider);
        if (draft.plan.hasChanges()) {
            draft.plan.notes.append(
                Text::tr("on AWS, the cluster costs %1").arg(costOf(draft.castle).toText()));
        }
    }

    void addEnd(PlanDraft &draft, const QString &provider, const QList<StepId> &gone) const override
    {
        QList<StepId> after = gone;
        for (const auto resource : {kAwsBalancer, kAwsNetwork}) {
            if (hasResource(draft, provider, kPartOf + resource)) {
                after << draft.add(
                    awsResourceStep(StepKind::DeleteResource, provider, resource), after);
            }
        }
    }

private:
    static QList<StepId> preparationOf(const QString &provider)
    {
        QList<StepId> steps;
        for (const auto resource : {kAwsNetwork, kAwsFirewall, kAwsBalancer}) {
            steps.append(awsResourceStep(StepKind::CreateResource, provider, resource).id);
        }
        return steps;
    }
};

} // namespace

const ProviderPlanner &awsPlanner()
{
    static const AwsPlanner planner;
    return planner;
}

} // namespace castello
