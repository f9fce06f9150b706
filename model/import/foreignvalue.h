// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/importreport.h"
#include "model/yaml/yamlvalue.h"

#include <QMap>

/// Values of other tools' YAML.

namespace castello {

/// Stands in a text that was encrypted, which a castle then has only where it cannot do without.
inline constexpr QChar kWasEncrypted {u'\uE000'};

/// A value that knows where it stands; null where a file has none.
struct ForeignValue
{
    YamlValue value;
    SourcePlace place;
    QString path {};
    /// Added to the lines of what is inside; nothing = those are of no file.
    std::optional<int> lineOffset = 0;

    /// By keys with dots between them.
    [[nodiscard]] ForeignValue operator[](QStringView keys) const;
    [[nodiscard]] ForeignValue child(const YamlValue::Entry &entry) const;
    [[nodiscard]] QList<ForeignValue> items() const;
    [[nodiscard]] bool isSaid() const { return !value.isNull(); }
    /// Without kWasEncrypted; empty for what is no scalar.
    [[nodiscard]] QString text() const;
    [[nodiscard]] QStringList texts() const;
    /// As Go's YAML 1.1 has it: also `yes` and `on`.
    [[nodiscard]] bool isTrue() const;
};

[[nodiscard]] QString plainText(const YamlValue &value);
/// The plain text of a member; empty when there is none.
[[nodiscard]] QString textAt(const YamlValue &value, QStringView key);
/// What stands below nested keys, `machine.network.hostname`; null pointer when there is nothing.
[[nodiscard]] const YamlValue *below(const YamlValue &value, QStringView path);
[[nodiscard]] YamlValue nestedAt(const QStringList &path, YamlValue value);

/// Why a text is not yet what a machine gets, translated: a variable, a template's expression, a
/// reference to a vault, a ciphertext. Empty when it is.
[[nodiscard]] QString whyUnresolved(const QString &text);

/// `a/b` of `a/b/c.yaml`; empty at the top.
[[nodiscard]] QString folderOf(const QString &name);
[[nodiscard]] QString baseNameOf(const QString &name);
/// A path as seen from a folder, as seen from the top.
[[nodiscard]] QString pathFrom(const QString &folder, const QString &path);

} // namespace castello
