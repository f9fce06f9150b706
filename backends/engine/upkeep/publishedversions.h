// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"

#include <QStringList>

namespace castello {

/// The releases of Talos that the castle's Image Factory listed when it was last asked; kept in
/// Site::stateFolder.
[[nodiscard]] QStringList publishedVersions(const QString &stateFolder);

/// Asks it again. Errors, with the old list kept: as ImageFactory::versions and writeWhole.
[[nodiscard]] Async<QStringList> renewPublishedVersions(SitePointer site, std::stop_token stop);

/// What is available, a translated line each.
[[nodiscard]] QStringList offerLines(const Site &site, const QStringList &published);

} // namespace castello
