// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/faults/fault.h"

#include <QByteArray>
#include <QList>

#include <expected>

namespace castello::lab {

/// Reads a scenario: `{"faults": [{"request": "POST /nodes/*/qemu", "nth": 2, "fault":
/// "lock-timeout"}, …]}`; all keys are in backends/lab/README.md. `name` is what the texts call the
/// file. Errors: a line each, `NAME:LINE:COLUMN: “faults.1.nth” …`, all that there are. Never
/// throws.
[[nodiscard]] std::expected<QList<FaultRule>, QStringList> readScenario(
    const QByteArray &json, const QString &name);

} // namespace castello::lab
