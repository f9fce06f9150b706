// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/plan/observed.h"

namespace castello {

/// Gives `seen` its reasons, findings and forecasts: of the workloads repository as a commit will
/// leave it, and as it was `before`. No finding stops a deploy: the doctor does not see all that
/// Flux does.
void examineUpdate(const Site &site,
    const QMap<QString, QByteArray> &before,
    const QString &commit,
    ObservedGitOps &seen);

} // namespace castello
