// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/secrets/secret.h"

#include <QMap>

namespace castello {

// A patch refers to a key store entry as `$(secret:patch-NAME)`, anywhere in a text value.

using PatchSecrets = QMap<QString, Secret>; ///< by key store entry

[[nodiscard]] QString secretReference(const QString &entry);

/// Whether a patch may read the entry.
[[nodiscard]] bool isPatchEntry(const QString &entry);

/// The entries that are referred to, each once.
[[nodiscard]] QStringList referencedEntries(const TalosPatch &patch);
/// The same for all machines, without the entries that patches may not read.
[[nodiscard]] QStringList referencedEntries(const Castle &castle);

/// Replaces the references in the parsed values, so a secret cannot change the structure of a
/// patch. A reference to an entry that `secrets` lacks is kept.
[[nodiscard]] QList<TalosPatch> withSecrets(QList<TalosPatch> patches, const PatchSecrets &secrets);
[[nodiscard]] Castle withSecrets(Castle castle, const PatchSecrets &secrets);

/// The key store entry with the login of a chart's repository: the chart's own, or that of its
/// server in `sources.credentials`. Empty if there is none.
[[nodiscard]] QString chartLogin(const Castle &castle, const QString &chart);

} // namespace castello
