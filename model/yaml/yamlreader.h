// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/yaml/yamlvalue.h"

#include <QByteArrayView>

#include <optional>

namespace castello {

/// What is wrong with a text that is not the YAML we accept.
struct YamlError
{
    TextPosition position;
    QString message; ///< translated, says what to do
    friend bool operator==(const YamlError &, const YamlError &) = default;
};

enum class YamlDialect {
    Strict,
    /// Other tools' files may merge with `<<: *defaults`, which YAML 1.2 no longer has, and have
    /// numbers, booleans and aliases as keys, which become text.
    OfOthers,
};

/// Reads every document of a UTF-8 text (a byte order mark is accepted), strictly: duplicate keys,
/// keys that are no strings, unknown tags and `<<` are errors; aliases are resolved; plain scalars
/// are typed by YAML 1.2's core schema (so `yes` is a string). Texts over 16 MiB, nesting over 100
/// levels and aliases that unfold to over a million values or 4 MiB are refused. Never throws.
/// Source of the types: YAML 1.2.2, section 10.3.2.
///
/// libyaml decides what is valid, because Talos, Kubernetes and Flux read with a port of it.
/// Earlier releases also read what only yaml-cpp accepts. With `tolerated`, such a text is still
/// read, and libyaml's objection is stored there.
[[nodiscard]] std::expected<QList<YamlValue>, YamlError> readYamlDocuments(QByteArrayView text,
    YamlDialect dialect = YamlDialect::Strict,
    std::optional<YamlError> *tolerated = nullptr);

/// As above for a text that must hold exactly one document.
[[nodiscard]] std::expected<YamlValue, YamlError> readYaml(
    QByteArrayView text, std::optional<YamlError> *tolerated = nullptr);

} // namespace castello
