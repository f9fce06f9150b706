// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/http/addressmap.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/import/importcastle.h"

#include <stop_token>

/// An import from the disk and the network, for the command line and the window alike.

namespace castello {

/// The key store is asked only when a file is encrypted, and no key of `sops` opens it.
struct ImportAccess
{
    Result<std::shared_ptr<KeyStore>> keys;
    std::shared_ptr<const AddressMap> addresses = std::make_shared<DirectAddressMap>();
    QStringList addedCertificateNames {};
};

/// Of files and folders, and with a `talosconfig` of the machines themselves. The result's
/// talosconfig is a path. Errors: of collectFiles, surveyCluster and importCastle.
[[nodiscard]] Async<ImportedCastle> runImport(
    QStringList paths, QString talosconfig, ImportAccess access, std::stop_token stop);

struct OpenedFile
{
    Secret text;
    bool wasEncrypted = false;
};

/// A file in clear, also where SOPS encrypted it. Errors: of readImportedFile and
/// decryptSopsDocuments.
[[nodiscard]] Async<OpenedFile> openImportedFile(QString path, ImportAccess access);

/// The config of one of a living cluster's control planes. Errors: of surveyCluster; NotFound.
[[nodiscard]] Async<Secret> controlPlaneConfigOf(
    QString talosconfig, ImportAccess access, std::stop_token stop);

} // namespace castello
