// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

/// Source: Renovate's documentation, “Configuration Options” and the manager `flux`.

namespace castello {

inline constexpr QLatin1StringView kRenovateFile {".renovaterc.json"};

/// The same for every castle.
[[nodiscard]] QByteArray renovateConfiguration();

/// Whether one of these files of a repository configures Renovate under another name. It reads
/// only the first that it finds.
[[nodiscard]] bool hasOtherRenovateFile(const QStringList &paths);

} // namespace castello
