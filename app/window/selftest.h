// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace castello {

/// `castello --self-test`: makes the window, every QML file, every panel and every dialog, in both
/// schemes, and a TLS handshake. Touches no settings. Returns 1, and prints them, when Qt warned
/// about anything.
[[nodiscard]] int runSelfTest(int &argc, char **argv);

} // namespace castello
