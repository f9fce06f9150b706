// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace castello {

/// Shows the window, with the castle that the first argument names if there is one, until it is
/// closed. Returns the exit code.
[[nodiscard]] int runWindow(int &argc, char **argv);

} // namespace castello
