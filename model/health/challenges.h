// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/diagnosis.h"

#include <QJsonObject>

namespace castello {

/// Says which side of an HTTP-01 challenge could not connect. Nothing for any other state of a
/// cert-manager Challenge. `certificate` is `NAMESPACE/NAME`.
[[nodiscard]] std::optional<Diagnosis> diagnoseChallenge(
    const QJsonObject &challenge, const QString &certificate, const CommandScope &scope);

} // namespace castello
