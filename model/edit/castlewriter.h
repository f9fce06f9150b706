// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/leafwriter.h"

#include <QStringList>

namespace castello {

/// What a castle says, in the order in which its document has it.
[[nodiscard]] QList<Leaf> leavesOf(const Castle &castle);

/// Whether a path is the prefix, or leads to something below it.
[[nodiscard]] bool isWithin(const QStringList &path, const QStringList &prefix);

/// How many keys deep the lines of a section go; what is deeper stands in braces.
[[nodiscard]] qsizetype lineDepth(const QString &section);
/// Everything below `prefix` as one value, in braces.
[[nodiscard]] QString bracesYaml(const QList<Leaf> &leaves, const QStringList &prefix);

} // namespace castello
