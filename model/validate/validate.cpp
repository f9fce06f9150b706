// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/validate.h"

#include "model/base/text.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/validate/rules.h"
#include "model/yaml/yamlpath.h"

#include <array>

namespace castello {

namespace {

void checkProviders(const Castle &castle, Findings &findings)
{
    for (const ProviderKind *kind : kindsOf(castle)) {
        kind->validate(castle, findings);
    }
}

/// Machines in a cloud do not reach those elsewhere by their private addresses.
void checkOneSky(const Castle &castle, const Castle &there, Findings &findings)
{
    for (const Group &group : there.replica ? castle.groups : QList<Group>()) {
        QList<HostRef> hosts = group.hosts;
        for (const MachineOverride &own : group.overrides) {
            hosts += own.host ? QList {*own.host} : QList<HostRef>();
        }
        if (std::ranges::any_of(hosts, [&there](const HostRef &host) {
                return host.provider != there.replica->provider;
            })) {
            findings.error("provider-mixed",
                {u"groups"_s, group.key, u"hosts"_s},
                Text::tr("Either all machines of a cluster run on “%1”, or none of them")
                    .arg(there.replica->provider),
                Text::tr("A cluster cannot have machines both on your own hosts and in a cloud. "
                         "Keep all groups on your hosts; “--provider %1” deploys a separate copy "
                         "of the cluster in the cloud.")
                    .arg(there.replica->provider));
        }
    }
}

/// Mistakes in what is written for a cloud alone, which must not stop a deploy at home. What else
/// it asks of the castle, its portability report says.
void checkIdleClouds(const Castle &castle, const Castle &there, Findings &findings)
{
    for (const QString &cloud : cloudsOf(castle)) {
        if (there.providers.contains(cloud)) {
            continue;
        }
        Findings inCloud;
        checkProviders(castleAt(castle, cloud), inCloud);
        for (Diagnostic finding : inCloud.take()) {
            if (finding.subject.startsWith(u"providers.")
                || finding.subject.endsWith(u".instanceType")) {
                finding.severity = Severity::Warning;
                findings.append({finding});
            }
        }
    }
}

constexpr std::array kRules {
    checkNames,
    checkGroupIds,
    checkHostnames,
    checkGitRemotes,
    checkEmail,
    checkChallenge,
    checkRecipients,
    checkVersionForms,
    checkVersionPairs,
    checkComponentVersions,
    checkReleases,
    checkWorkloadIsolation,
    checkGateways,
    checkSubnets,
    checkGroupAddresses,
    checkAddressOverlaps,
    checkForeignAddresses,
    checkEndpoint,
    checkWaysOut,
    checkLoadBalancerPool,
    checkNetworkIpv6,
    checkDualStack,
    checkIpv6Pool,
    checkDefaultRoutes,
    checkProxy,
    checkStorageNetwork,
    checkControlPlanes,
    checkFailureDomains,
    checkHosts,
    checkProviders,
    checkSizes,
    checkDataDisks,
    checkDiskEncryption,
    checkOverrides,
    checkLonghorn,
    checkPodNetwork,
    checkSubnetSizes,
    checkLabels,
    checkPatches,
    checkExtensions,
    checkRegistryMirrors,
    checkSources,
    checkOffline,
    checkIngress,
    checkApps,
    checkAppData,
    checkGateway,
    checkCharts,
    checkObservability,
    checkBackups,
};

} // namespace

void Findings::error(const char *rule,
    const QStringList &path,
    const QString &summary,
    const QString &detail,
    const std::optional<DocumentChange> &fix)
{
    m_list.append(
        {Severity::Error, QString::fromLatin1(rule), joinYamlPath(path), {}, summary, detail, fix});
}

void Findings::warning(const char *rule,
    const QStringList &path,
    const QString &summary,
    const QString &detail,
    const std::optional<DocumentChange> &fix)
{
    m_list.append({Severity::Warning,
        QString::fromLatin1(rule),
        joinYamlPath(path),
        {},
        summary,
        detail,
        fix});
}

void Findings::placeholder(
    const Castle &castle, const char *rule, const QStringList &path, const QString &summary)
{
    warning(rule, path, summary);
    m_list.last().isPlaceholder = true;
    if (!castle.id) {
        m_list.last().severity = Severity::Hint;
    }
}

QList<Diagnostic> validate(const Castle &castle)
{
    Findings findings;
    const Castle there = castleAt(castle);
    for (const Rule rule : kRules) {
        rule(there, findings);
    }
    checkOneSky(castle, there, findings);
    checkIdleClouds(castle, there, findings);
    return findings.take();
}

} // namespace castello
