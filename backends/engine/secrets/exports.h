// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"

#include <QDateTime>
#include <QMap>

namespace castello {

/// Kubeconfigs and talosconfigs that were written into files, whose client certificates last a
/// year. Site::stateFolder remembers where they lie and when they end, and nothing that is in them.

/// By absolute path; those that are still there.
[[nodiscard]] QMap<QString, QDateTime> exportedConfigs(const QString &stateFolder);

/// From now on that file, which holds this config, is renewed. Not one with a shorter life: that
/// was meant to end. Errors: as writeWhole.
[[nodiscard]] Result<void> rememberExport(
    const QString &stateFolder, const QString &path, const QByteArray &config);

/// Writes it for its owner alone, and remembers it. Errors: the path and the remedy.
[[nodiscard]] Result<void> saveExport(
    const QString &stateFolder, const QString &path, const QByteArray &config);

/// Those that are to be looked at, `now` being the computer's time.
[[nodiscard]] QStringList dueExports(const Site &site, const QDateTime &now);

/// Gives the castle's own clients in that file a new certificate and key, with the same roles, if
/// theirs ends within kRenewalDays; nothing else in it changes. A file without one is forgotten.
/// False when there was nothing to renew. Precondition: access is set. Errors: of reading and
/// writing it.
[[nodiscard]] Async<bool> renewExport(
    SitePointer site, QString path, QDateTime now, std::stop_token stop);

} // namespace castello
