// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/age/agekeys.h"
#include "backends/secrets/sops/sopsformat.h"
#include "backends/secrets/sops/sopsmetadata.h"
#include "model/yaml/yamlvalue.h"

#include <QDateTime>

/// Files as SOPS reads and writes them, for age recipients.
/// Not covered: INI files, other kinds of keys; but for decryptSopsDocuments, several documents in
/// a file and comments.
/// Source: SOPS 3.13; checked with files that SOPS wrote and with files that it verified.

namespace castello {

/// How a file is encrypted.
struct SopsRules
{
    QList<AgeRecipient> recipients;
    SopsSelection selection {};
    /// Leaves the clear part out of the MAC, so that it can be edited without the key.
    bool macOnlyEncrypted = false;
    int indent = 4; ///< of YAML; as SOPS does unless told otherwise
    SopsFormat format = SopsFormat::Yaml;
};

/// Errors: InvalidInput without recipients, for a document that is no mapping or has a key `sops`.
[[nodiscard]] Result<QByteArray> encryptSops(
    const YamlValue &document, const SopsRules &rules, const QDateTime &lastModified);

/// The document in clear, without `sops`, after its MAC was verified.
/// Errors: PermissionDenied when no identity opens it (names the recipients that could);
/// InvalidInput when it was changed, naming the path where that is known.
[[nodiscard]] Result<YamlValue> decryptSops(QByteArrayView file,
    const QList<AgeIdentity> &identities,
    SopsFormat format = SopsFormat::Yaml);

/// The same of a YAML file that a person wrote: all of its documents, without comments.
[[nodiscard]] Result<QList<YamlValue>> decryptSopsDocuments(
    QByteArrayView file, const QList<AgeIdentity> &identities);

/// The file for a new content. Keeps the data key and the ciphertext of every value that did not
/// change; nothing changed = the same bytes. When a recipient goes, everything is encrypted anew
/// with a new data key, since the old one is known to them. Errors: as of the two above.
[[nodiscard]] Result<QByteArray> updateSops(QByteArrayView previous,
    const YamlValue &document,
    const QList<AgeIdentity> &identities,
    const SopsRules &rules,
    const QDateTime &lastModified);

/// The same document for other recipients, by the file's own rules, as `sops updatekeys` does; the
/// same recipients = the same bytes. Errors: as updateSops.
[[nodiscard]] Result<QByteArray> shareSops(QByteArrayView previous,
    const QList<AgeRecipient> &recipients,
    const QList<AgeIdentity> &identities,
    const QDateTime &lastModified,
    SopsFormat format = SopsFormat::Yaml);

/// Who can open the file, as written in it. Errors: InvalidInput when it is not SOPS.
[[nodiscard]] Result<QStringList> sopsRecipients(
    QByteArrayView file, SopsFormat format = SopsFormat::Yaml);

} // namespace castello
