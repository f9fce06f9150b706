// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/flux/fluxrequests.h"

/// Certificates of the web, as cert-manager gets them. Let's Encrypt gives the same names five a
/// week and no more, so that they outlive the cluster: together with the accounts that they were
/// ordered with they lie in one encrypted file, a Kubernetes List of Secrets.
/// Source: cert-manager's backup guide; its conditions and their reasons.

namespace castello {

/// Takes them out of the cluster. Those of the file that the cluster does not have stay there until
/// they expire. Returns how many certificates the file has. Errors: those of KubernetesObjects, of
/// encryptionOf and of the file.
[[nodiscard]] Async<int> saveCertificates(ClusterPointer cluster, std::stop_token stop);

/// Gives the cluster those that it lacks, and returns how many; to be called before anything orders
/// new ones.
[[nodiscard]] Async<int> plantCertificates(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop);

/// Fails with Cluster::dnsTrouble, unless the cluster has the token for the castle's DNS already.
[[nodiscard]] Async<void> requireDnsToken(ClusterPointer cluster, std::stop_token stop);

/// Gives the cluster the token with which it may write into the castle's DNS, where certificates
/// come by it. Errors: those of requireDnsToken and KubernetesObjects.
[[nodiscard]] Async<void> plantDnsToken(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop);

/// Waits a while for the certificate of an application, given by its Kustomization. Returns what is
/// missing when it has not come; empty = nothing is. Errors: Conflict when Let's Encrypt refuses.
[[nodiscard]] Async<QString> awaitCertificate(ClusterPointer cluster,
    KubernetesObjects objects,
    QString kustomization,
    steps::Say say,
    std::stop_token stop);

/// Marks the parts of which an application's certificate is refused: they are not ready.
[[nodiscard]] Async<void> markRefusedCertificates(ClusterPointer cluster,
    KubernetesObjects objects,
    QList<ObservedKustomization> *parts,
    std::stop_token stop);

} // namespace castello
