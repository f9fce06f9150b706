// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/castle/castle.h"

#include <QStringList>

namespace castello {

/// Where rules put what they find.
class Findings
{
public:
    /// `path` leads to what is wrong; `summary` and `detail` are translated.
    void error(const char *rule,
        const QStringList &path,
        const QString &summary,
        const QString &detail = {},
        const std::optional<DocumentChange> &fix = {});
    void warning(const char *rule,
        const QStringList &path,
        const QString &summary,
        const QString &detail = {},
        const std::optional<DocumentChange> &fix = {});
    /// A value that only an example can have: a hint in a sample, and a warning in a user's castle.
    void placeholder(
        const Castle &castle, const char *rule, const QStringList &path, const QString &summary);

    void append(const QList<Diagnostic> &findings) { m_list += findings; }
    [[nodiscard]] QList<Diagnostic> take() { return std::move(m_list); }

private:
    QList<Diagnostic> m_list;
};

/// One rule, or a few that look at the same thing.
using Rule = void (*)(const Castle &, Findings &);

// identityrules.cpp
void checkNames(const Castle &castle, Findings &findings);
void checkGroupIds(const Castle &castle, Findings &findings);
void checkHostnames(const Castle &castle, Findings &findings);
void checkGitRemotes(const Castle &castle, Findings &findings);
void checkEmail(const Castle &castle, Findings &findings);
void checkChallenge(const Castle &castle, Findings &findings);
void checkRecipients(const Castle &castle, Findings &findings);

// versionrules.cpp
void checkVersionForms(const Castle &castle, Findings &findings);
void checkVersionPairs(const Castle &castle, Findings &findings);
void checkComponentVersions(const Castle &castle, Findings &findings);
void checkReleases(const Castle &castle, Findings &findings);
void checkWorkloadIsolation(const Castle &castle, Findings &findings);

// addressrules.cpp
void checkGateways(const Castle &castle, Findings &findings);
void checkSubnets(const Castle &castle, Findings &findings);
void checkGroupAddresses(const Castle &castle, Findings &findings);
void checkAddressOverlaps(const Castle &castle, Findings &findings);
void checkEndpoint(const Castle &castle, Findings &findings);
void checkWaysOut(const Castle &castle, Findings &findings);
void checkLoadBalancerPool(const Castle &castle, Findings &findings);

void checkNetworkIpv6(const Castle &castle, Findings &findings);
void checkDualStack(const Castle &castle, Findings &findings);
void checkIpv6Pool(const Castle &castle, Findings &findings);

// foreignaddressrules.cpp
void checkForeignAddresses(const Castle &castle, Findings &findings);

// machinerules.cpp
void checkControlPlanes(const Castle &castle, Findings &findings);
void checkFailureDomains(const Castle &castle, Findings &findings);
void checkHosts(const Castle &castle, Findings &findings);
void checkSizes(const Castle &castle, Findings &findings);
void checkDataDisks(const Castle &castle, Findings &findings);
void checkDiskEncryption(const Castle &castle, Findings &findings);
void checkOverrides(const Castle &castle, Findings &findings);
void checkLonghorn(const Castle &castle, Findings &findings);

// kubernetesrules.cpp
void checkPodNetwork(const Castle &castle, Findings &findings);
void checkSubnetSizes(const Castle &castle, Findings &findings);
void checkLabels(const Castle &castle, Findings &findings);

void checkRegistryMirrors(const Castle &castle, Findings &findings);

// patchrules.cpp
void checkPatches(const Castle &castle, Findings &findings);

// extensionrules.cpp
void checkExtensions(const Castle &castle, Findings &findings);

// routingrules.cpp
void checkDefaultRoutes(const Castle &castle, Findings &findings);
void checkProxy(const Castle &castle, Findings &findings);
void checkStorageNetwork(const Castle &castle, Findings &findings);

// sourcerules.cpp
void checkSources(const Castle &castle, Findings &findings);
void checkOffline(const Castle &castle, Findings &findings);

// apprules.cpp
void checkIngress(const Castle &castle, Findings &findings);
void checkApps(const Castle &castle, Findings &findings);
void checkAppData(const Castle &castle, Findings &findings); // appdatarules.cpp
void checkGateway(const Castle &castle, Findings &findings);
/// Whether Kubernetes, Flux or a component lives there.
[[nodiscard]] bool isTakenNamespace(const Castle &castle, const QString &name);

// chartrules.cpp
void checkCharts(const Castle &castle, Findings &findings);
/// Whether a key store entry of this name may hold the login of a registry.
[[nodiscard]] bool isRegistryEntry(const QString &name);
void checkObservability(const Castle &castle, Findings &findings);

// backuprules.cpp
void checkBackups(const Castle &castle, Findings &findings);

[[nodiscard]] bool isDnsLabel(QStringView text);
/// Labels with dots between them: `blog.example.org`.
[[nodiscard]] bool isDnsName(QStringView text);

} // namespace castello
