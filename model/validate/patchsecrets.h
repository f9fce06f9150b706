// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QStringList>

namespace castello {

/// Where tools and charts put files, manifests and logins; without the places in lists.
[[nodiscard]] bool isWhereSecretsAre(const QString &path);
[[nodiscard]] bool isSecretKind(const QString &kind);
/// Of a member of `around`, which stands at `path`.
[[nodiscard]] bool isSecretKey(const QString &key, const YamlValue &around, const QString &path);
[[nodiscard]] bool isSecretText(const QString &text);

/// A part of a machine config without what looks like a secret: by the names of its keys, by the
/// form of its texts, and by the places where tools keep theirs, whatever they are called. Null
/// when nothing is left. The paths of what was taken out are added to `secrets`.
[[nodiscard]] YamlValue withoutSecrets(const YamlValue &document, QStringList &secrets);

} // namespace castello
