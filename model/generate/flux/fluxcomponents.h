// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// One thing that runs on the cluster because the castle says so. Its controller and what
/// configures it are two Flux Kustomizations: configuration needs the controller's CRDs and its
/// answering webhook.
struct FluxComponent
{
    QString name; ///< its folders, and `infra-NAME` and `infra-NAME-config`
    QStringList after; ///< Kustomizations that must be ready before the controller
    QList<YamlValue> controller;
    QList<YamlValue> config; ///< may be empty
    YamlValue configHealth; ///< healthCheckExprs of the configuration; null = none
    /// Holds data or carries the network. Git alone never removes that: whoever takes out its lines
    /// would lose every volume, or the network by which Flux could bring it back.
    bool isKept = false;
    bool waits = true; ///< as FluxKustomization::waits
    Chart chart; ///< what it installs; without a name where it installs nothing

    [[nodiscard]] QString controllerName() const { return QStringLiteral("infra-") + name; }
    [[nodiscard]] QString configName() const
    {
        return controllerName() + QStringLiteral("-config");
    }
};

/// A release with its source and, but for kube-system, its namespace.
[[nodiscard]] FluxComponent componentOfChart(const QString &name,
    const Chart &chart,
    const QString &space,
    PodSecurity security,
    const YamlValue &values,
    const ReleaseOptions &options = {});

/// For a release of this castle whose Services may be of the type LoadBalancer. A Flux that has no
/// word for it waits for their addresses anyway.
[[nodiscard]] ReleaseOptions awaitingAddresses(const Castle &castle);

/// Where the releases of the castle's components are.
[[nodiscard]] QStringList componentNamespaces(const Castle &castle);

/// What the castle asks for, in the order of installation.
/// Errors: InvalidInput when Cilium or Longhorn is wanted and its version not locked.
[[nodiscard]] Result<QList<FluxComponent>> fluxComponents(const Castle &castle);

} // namespace castello
