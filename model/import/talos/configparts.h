// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// Documents as parts of a config: mappings as they are, JSON patches (RFC 6902) as merges. The
/// report has what is neither.
[[nodiscard]] QList<ConfigPart> configPartsOf(
    const QList<ForeignValue> &documents, FoundCluster &found, bool isWhole = false);

/// The documents of a text that stands in another file; none, with a note, when it is no YAML.
[[nodiscard]] QList<ForeignValue> documentsIn(const ForeignValue &text, FoundCluster &found);

/// A part that says one thing: `value` at a path of the main document.
[[nodiscard]] ConfigPart configPartAt(QStringView path, const ForeignValue &value);

/// The config in what `talosctl get machineconfig -o yaml` prints, or in a file of which SOPS made
/// the one value `data`, as of Castello's own configs; null in any other document.
[[nodiscard]] ForeignValue wrappedText(const ForeignValue &document);

/// The documents of a machine config as Talos serves it, which is a text since some release and was
/// the documents themselves before. Source: Talos v1.14 cmd/talosctl/cmd/talos/patch.go.
[[nodiscard]] QList<ForeignValue> unwrappedConfig(
    const QList<ForeignValue> &documents, FoundCluster &found);

} // namespace castello
