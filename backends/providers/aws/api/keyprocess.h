// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/providers/aws/api/profiles.h"

#include <QProcessEnvironment>

#include <chrono>
#include <stop_token>

namespace castello::aws {

/// Runs a program that prints keys, without a shell and without input, and ends it when patience
/// does. It is looked for in the environment's PATH. Of what it prints, only the code and the
/// operation of an AWS error get into an error.
///
/// Errors: NotFound (no such program), PermissionDenied (it failed), InvalidInput (it printed no
/// keys), Timeout, Cancelled.
[[nodiscard]] Async<AccessKeys> runKeyCommand(KeyCommand command,
    QProcessEnvironment environment,
    std::chrono::milliseconds patience,
    std::stop_token stop);

} // namespace castello::aws
