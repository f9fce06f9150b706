// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/keystores/keystore.h"

#include <QDate>

#include <memory>

namespace castello {

/// Stores a secret. An entry that exists stays restricted to its servers, which are returned.
/// Errors: InvalidInput if the operator's entry would hold no age identity; those of the key store.
[[nodiscard]] Async<QStringList> storeSecret(
    std::shared_ptr<KeyStore> keys, QString entry, Secret value);

/// Creates the operator's age key, or imports it if `file` is not empty. Returns its recipient.
/// Errors: Conflict if the store has one, which is never replaced; InvalidInput.
[[nodiscard]] Async<QString> addAgeKey(std::shared_ptr<KeyStore> keys, QString file);

/// Writes the operator's age key as an identity file, reads it back, and records the backup.
/// Errors: InvalidInput for a file in the repository or folder of `castleFile`; NotFound;
/// PermissionDenied.
[[nodiscard]] Async<void> backUpAgeKey(
    std::shared_ptr<KeyStore> keys, QString file, QString castleFile);

struct AgeKeyBackup
{
    QString file;
    QDate verified;
};
/// The last recorded backup of that key, unless its file now holds something else. The file may be
/// missing, since it belongs on a removable drive.
[[nodiscard]] std::optional<AgeKeyBackup> findAgeKeyBackup(const QString &recipient);

/// Whether the error says that the system keychain cannot be used.
[[nodiscard]] bool isKeychainUnusable(const Error &error);
/// Replaces that error's text where a button offers the passphrase file.
[[nodiscard]] QString unusableKeychainText();

} // namespace castello
