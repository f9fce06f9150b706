// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/filewriter.h"
#include "backends/engine/core/sitepointer.h"
#include "backends/secrets/sops/sops.h"
#include "model/secrets/secretsbundle.h"

#include <memory>

/// The secrets of a site: the operator's identity, the bundle, and encrypted files.

namespace castello {

/// The administrator's kubeconfig, which is kept encrypted, in the castle's folder.
inline constexpr QLatin1StringView kKubeconfigFile {"kubernetes/kubeconfig"};

/// The web certificates that outlive the cluster (flux/certificates.h), in the same folder.
inline constexpr QLatin1StringView kCertificatesFile {"bootstrap/certificates.sops.yaml"};

/// Absolute path of the encrypted bundle.
[[nodiscard]] QString bundlePath(const Site &site);

/// Opens the bundle if it is there (Site::secrets); false when there is none yet. Makes
/// nothing. Errors: PermissionDenied when no identity opens it; those of the key store.
[[nodiscard]] Async<bool> loadAccess(SitePointer site, std::stop_token stop);

/// As loadAccess, but creates the bundle when there is none. True when it was created.
/// Errors: InvalidInput when the castle names no operator to encrypt for.
[[nodiscard]] Async<bool> ensureAccess(SitePointer site, std::stop_token stop);

/// Writes secrets that a cluster has already as the castle's bundle, encrypted for its operators.
/// Errors: Conflict when the castle has one; as ensureAccess.
[[nodiscard]] Async<void> adoptSecrets(
    SitePointer site, SecretsBundle bundle, std::stop_token stop);

/// A client certificate for the Talos API with these roles, `os:admin` or `os:reader`.
/// Precondition: access is set. Errors: InvalidInput when the bundle's authority cannot sign.
[[nodiscard]] Result<CertificateAndKey> issueTalosClient(
    const Site &site, const QStringList &roles, std::chrono::hours validity);

/// Keeps the administrator's kubeconfig, encrypted. Returns the folder where it lies.
[[nodiscard]] Async<QString> keepKubeconfig(
    SitePointer site, Secret kubeconfig, std::stop_token stop);

/// Who can open what the site writes. Errors: InvalidInput (no operators), NotFound (no identity).
[[nodiscard]] Async<FileEncryption> encryptionOf(SitePointer site, std::stop_token stop);

/// How Kubernetes Secrets are encrypted: what they are called stays readable.
[[nodiscard]] SopsRules manifestRules(const FileEncryption &encryption);

} // namespace castello
