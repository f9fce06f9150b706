// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/health/lookout.h"
#include "backends/kubernetes/kubernetesstreams.h"

namespace castello {

/// By `MACHINE` (its kernel), `MACHINE/SERVICE`, what findWorkload knows (the log that most likely
/// tells what is wrong with it), or `NAMESPACE/POD/CONTAINER`. Errors: as findWorkload.
[[nodiscard]] Result<LogSource> findLog(const ObservedCastle &seen, const QString &name);

/// Whether LogOrder::isPrevious can apply: to containers, including those of static pods.
[[nodiscard]] bool hasPreviousRun(const LogSource &source);

struct LogListener
{
    std::function<void(const QStringList &lines)> onLines;
    /// Of a log that is followed: why it broke off, once; nothing when lines come again.
    std::function<void(const std::optional<Error> &)> onBreak;
};

/// A log that is followed is taken up again when its connection breaks, as at every restart of a
/// machine, and no line is told twice, but the kernel's after a break without a restart. Errors:
/// those of MachineApi::log and streamPodLog; of a followed one only Cancelled, NotFound (its pod
/// is gone), and those that Talos has of the name.
[[nodiscard]] Async<void> readLog(
    LookoutPointer lookout, LogOrder order, LogListener listener, std::stop_token stop);

} // namespace castello
