// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/readiness.h"

#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/balancersteps.h"
#include "backends/providers/aws/instancesteps.h"
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/instancetypes.h"

#include <QRegularExpression>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

Diagnostic obstacle(
    const Tenancy &at, const QString &rule, const QString &summary, const QString &remedy)
{
    return {Severity::Error,
        "preflight-"_L1 + rule,
        "providers."_L1 + at.provider(),
        {},
        summary,
        remedy,
        {}};
}

/// Instances of other people count against it, too; then the launch says so.
Async<void> checkQuota(
    TenancyPointer at, QStringList running, QList<Diagnostic> *findings, std::stop_token stop)
{
    QStringList names = running;
    names.removeDuplicates();
    CASTELLO_CO_TRY(types, instanceTypes(at->client, names, stop));
    int needed = 0;
    for (const InstanceType &type : std::as_const(types)) {
        // Other families have quotas of their own. Source: EC2 user guide, "On-Demand Instance
        // quotas".
        static const QRegularExpression standard(u"\\A[acdhimrtz][0-9]"_s);
        needed += type.name.contains(standard) ? type.vcpuCount * int(running.count(type.name)) : 0;
    }
    const auto quota = co_await serviceQuota(at->client, u"ec2"_s, kStandardVcpuQuota, stop);
    if (!quota) {
        findings->append(obstacle(*at,
            u"quota"_s,
            Text::tr("the account's vCPU quota could not be read; the cluster needs %1 vCPUs")
                .arg(needed),
            quota.error().toString()));
        findings->last().severity = Severity::Warning;
    } else if (needed > *quota) {
        findings->append(obstacle(*at,
            u"quota"_s,
            Text::tr("the cluster needs %1 vCPUs, but the account's quota is %2 in %3")
                .arg(needed)
                .arg(*quota)
                .arg(at->client.region()),
            Text::tr("request an increase: aws service-quotas request-service-quota-increase "
                     "--region %1 --service-code ec2 --quota-code %2 --desired-value %3")
                .arg(at->client.region(), kStandardVcpuQuota, QString::number(needed))));
    }
    co_return {};
}

QStringList typesOf(const Tenancy &at, const QList<Machine> &machines)
{
    QStringList types;
    for (const Machine &machine : machines) {
        types.append(instanceTypeOf(awsOf(at.castle), machine));
    }
    return types;
}

Async<void> checkOfferings(
    TenancyPointer at, QList<Machine> machines, QList<Diagnostic> *findings, std::stop_token stop)
{
    CASTELLO_CO_TRY(offered, offerings(at->client, typesOf(*at, machines), stop));
    QList<Offering> seen = offered;
    for (const Machine &machine : std::as_const(machines)) {
        const Offering wish {
            instanceTypeOf(awsOf(at->castle), machine), at->client.region() + machine.host.host};
        if (!seen.contains(wish)) {
            seen.append(wish);
            findings->append(obstacle(*at,
                u"instance-type"_s,
                Text::tr("zone %1 does not offer the instance type %2")
                    .arg(wish.zone, wish.instanceType),
                Text::tr(
                    "set other zones for the provider, or another instanceType for the group")));
        }
    }
    co_return {};
}

/// Talos's AMIs boot only with UEFI. Source: siderolabs/talos, hack/cloud-image-uploader/aws.go.
Async<void> checkBootModes(
    TenancyPointer at, QStringList names, QList<Diagnostic> *findings, std::stop_token stop)
{
    names.removeDuplicates();
    CASTELLO_CO_TRY(types, instanceTypes(at->client, names, stop));
    for (const InstanceType &type : std::as_const(types)) {
        if (!type.bootModes.isEmpty() && !type.bootModes.contains(u"uefi"_s)) {
            findings->append(obstacle(*at,
                u"instance-type"_s,
                Text::tr("%1 does not support UEFI, which the Talos AMI needs").arg(type.name),
                Text::tr("set the group's instanceType to a newer type, such as t3.large")));
        }
    }
    co_return {};
}

Async<void> checkElasticIps(TenancyPointer at, QList<Diagnostic> *findings, std::stop_token stop)
{
    if (awsOf(at->castle).elasticIps.isEmpty()) {
        co_return {};
    }
    CASTELLO_CO_TRY(seen, lookAtBalancer(at, stop));
    if (seen.balancer) {
        co_return {};
    }
    const auto allocations = co_await freeElasticIps(at, stop);
    if (!allocations && allocations.error().code != ErrorCode::InvalidInput) {
        co_return std::unexpected(allocations.error());
    }
    if (!allocations) {
        findings->append(obstacle(*at, u"elastic-ip"_s, allocations.error().message, {}));
    }
    co_return {};
}

Async<void> checkDryRuns(
    TenancyPointer at, QList<Machine> created, QList<Diagnostic> *findings, std::stop_token stop)
{
    CASTELLO_CO_TRY(network, lookAtNetwork(at, stop));
    Result<void> tested;
    if (network.vpcs.isEmpty()) {
        tested
            = co_await dryRunVpc(at->client, vpcOf(at->castle), at->tagsFor(at->castle.name), stop);
    }
    if (tested) {
        tested = co_await dryRunLaunches(at, created, network, stop);
    }
    if (tested || tested.error().code != ErrorCode::PermissionDenied) {
        co_return tested;
    }
    findings->append(obstacle(*at, u"dry-run"_s, tested.error().toString(), {}));
    // A policy with conditions may refuse a launch in the default VPC, and allow it in the
    // castle's. The dry run is repeated there before the load balancer is created.
    if (network.vpcs.isEmpty() && causeOf(tested.error()) == Cause::NoRight) {
        findings->last().severity = Severity::Warning;
    }
    co_return {};
}

} // namespace

Async<QList<Diagnostic>> checkReadiness(
    TenancyPointer at, QList<Machine> created, std::stop_token stop)
{
    CASTELLO_CO_TRY(caller, callerIdentity(at->client, stop));
    QList<Diagnostic> findings {obstacle(
        *at, u"account"_s, Text::tr("the AWS credentials belong to %1").arg(caller.arn), {})};

    if (const auto skew = std::chrono::abs(at->client.clockSkew()); skew.count() > 0) {
        findings.append(obstacle(*at,
            u"clock"_s,
            Text::tr("this computer's clock differs from AWS's by %1 seconds, and certificates are "
                     "dated by this clock")
                .arg(skew.count()),
            Text::tr("correct this computer's clock")));
    }
    for (Diagnostic &finding : findings) {
        finding.severity = Severity::Warning;
    }
    CASTELLO_CO_CHECK(checkOfferings(at, created, &findings, stop));
    if (hasErrors(findings)) {
        co_return findings;
    }
    CASTELLO_CO_CHECK(checkBootModes(at, typesOf(*at, created), &findings, stop));
    CASTELLO_CO_CHECK(checkElasticIps(at, &findings, stop));
    QStringList running = typesOf(*at, created);
    QStringList types = running;
    types.removeDuplicates();
    for (const QString &type : std::as_const(types)) {
        const auto image = co_await talosImageFor(at, type, stop);
        if (!image && image.error().code != ErrorCode::NotFound) {
            co_return std::unexpected(image.error());
        }
        if (!image) {
            findings.append(obstacle(*at, u"image"_s, image.error().message, {}));
            break;
        }
    }
    // Machines are made before others go or are resized.
    CASTELLO_CO_TRY(vms, lookAtVms(at, false, stop));
    for (const ObservedVm &vm : std::as_const(vms)) {
        running += vm.isRunning ? QStringList {vm.aws.instanceType} : QStringList();
    }
    CASTELLO_CO_CHECK(checkQuota(at, running, &findings, stop));
    if (!hasErrors(findings)) {
        CASTELLO_CO_CHECK(checkDryRuns(at, created, &findings, stop));
    }
    co_return findings;
}

Async<QList<Diagnostic>> checkResize(TenancyPointer at, std::stop_token stop)
{
    const QList<Machine> machines = machinesOf(at->castle);
    QList<Diagnostic> findings;
    CASTELLO_CO_CHECK(checkOfferings(at, machines, &findings, stop));
    if (findings.isEmpty()) {
        CASTELLO_CO_CHECK(checkBootModes(at, typesOf(*at, machines), &findings, stop));
        CASTELLO_CO_CHECK(checkQuota(at, typesOf(*at, machines), &findings, stop));
    }
    co_return findings;
}

} // namespace castello::aws
