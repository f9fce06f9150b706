// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// Of Kubernetes' parts in one machine's config: `v1.36.2`, empty for what it lacks. They differ
/// while the cluster is upgraded, which goes in this order.
struct KubernetesVersions
{
    QString apiServer {};
    QString controllers {}; ///< controller manager, scheduler and kube-proxy
    QString kubelet {};
    friend bool operator==(const KubernetesVersions &, const KubernetesVersions &) = default;

    /// With this one for each that is empty.
    [[nodiscard]] KubernetesVersions orElse(const QString &version) const;
};

/// By the tags of the images in a machine config of any contract.
[[nodiscard]] KubernetesVersions kubernetesVersionsIn(const QString &config);

/// Whether the image of any part has another tag.
[[nodiscard]] bool namesOtherKubernetes(const QString &config, const QString &version);

/// `v1.36.2` of `ghcr.io/siderolabs/kubelet:v1.36.2-fat`; empty for another kind of tag.
[[nodiscard]] QString versionOfImage(const QString &image);

} // namespace castello
