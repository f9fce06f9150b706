// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/talosaccess.h"
#include "backends/talos/talosresource.h"
#include "backends/talos/talostypes.h"

#include <QUuid>

#include <stop_token>

/// TalosClient's questions that are answered by Talos's resources (COSI).

namespace castello {

[[nodiscard]] Async<TalosStage> inspectStage(
    TalosConnectionPointer connection, std::stop_token stop);
[[nodiscard]] Async<QUuid> inspectUuid(TalosConnectionPointer connection, std::stop_token stop);
[[nodiscard]] Async<QList<TalosDisk>> inspectDisks(
    TalosConnectionPointer connection, std::stop_token stop);
[[nodiscard]] Async<QList<TalosLink>> inspectLinks(
    TalosConnectionPointer connection, std::stop_token stop);
[[nodiscard]] Async<bool> inspectTime(TalosConnectionPointer connection, std::stop_token stop);
[[nodiscard]] Async<bool> inspectService(
    TalosConnectionPointer connection, QString service, std::stop_token stop);
[[nodiscard]] Async<bool> inspectEncryption(
    TalosConnectionPointer connection, QString volume, std::stop_token stop);
[[nodiscard]] Async<bool> inspectVolume(
    TalosConnectionPointer connection, QString volume, std::stop_token stop);
[[nodiscard]] Async<InstalledImage> inspectImage(
    TalosConnectionPointer connection, std::stop_token stop);

[[nodiscard]] Async<QList<TalosResource>> inspectAll(
    TalosConnectionPointer connection, TalosResourceType type, std::stop_token stop);
/// The active one, as it is served: see unwrappedConfig in model/import. Errors: PermissionDenied
/// for who is no `os:admin`.
[[nodiscard]] Async<Secret> inspectConfig(TalosConnectionPointer connection, std::stop_token stop);

} // namespace castello
