// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/machineapi.h"

/// Logs of pods, read through Talos. Source: Talos v1.13.9 internal/pkg/containers/cri/cri.go.

namespace castello {

/// `id` is `NAMESPACE/POD:CONTAINER:ID`.
[[nodiscard]] TalosContainer toTalosContainer(const QString &id, const QString &status);

/// The name by which Talos knows the log of a service or container.
[[nodiscard]] QString talosLogId(const LogSource &source);

/// The last line of a log, or an empty string if it cannot be read. Errors: Cancelled.
[[nodiscard]] Async<QString> lastLogLine(
    MachineApiPointer talos, LogSource source, std::stop_token stop);

enum class ContainerRun { Newest, Previous };

/// Adds the container's ID to `source`. Without the ID, Talos picks any container of that name,
/// often one that has exited. Errors: NotFound if there is no previous run; as MachineApi.
[[nodiscard]] Async<LogSource> pickContainer(
    MachineApiPointer talos, LogSource source, ContainerRun run, std::stop_token stop);

} // namespace castello
