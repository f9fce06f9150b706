// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

enum class UserFolder { Config, State, Cache };

/// Castello's folder in the platform's usual place. If CASTELLO_HOME is set, it is the subfolder
/// `config`, `state` or `cache` of that folder.
[[nodiscard]] QString userFolder(UserFolder kind);

/// An environment variable in UTF-8. On Windows, qgetenv() converts to the ANSI code page.
[[nodiscard]] QByteArray environmentBytes(const char *name);

} // namespace castello
