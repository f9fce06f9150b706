// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/validate.h"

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
    checkRegistryMirrors,
    checkSources,
    checkOffline,
    checkIngress,
    checkApps,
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

QList<Diagnostic> validate(const Castle &castle)
{
    Findings findings;
    for (const Rule rule : kRules) {
        rule(castle, findings);
    }
    return findings.take();
}

} // namespace castello
