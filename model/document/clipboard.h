// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/gestures.h"

/// Items as YAML, in the form in which a castle file has them.
namespace castello {

[[nodiscard]] bool isCopyable(const QString &path);

/// Copies groups, networks, components, applications and charts. A machine is copied as a group of
/// one. Errors: InvalidInput if none of the items can be copied.
[[nodiscard]] Result<QByteArray> copyItems(const Castle &castle, const QStringList &paths);

/// Adds the items of a fragment or of a whole castle file. They get free names and addresses, and
/// the components that they need. Errors: InvalidInput (no such YAML), Conflict (nothing is new).
[[nodiscard]] Result<Additions> pasteItems(const Castle &castle, const QByteArray &yaml);

} // namespace castello
