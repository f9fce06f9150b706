// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"
#include "model/castle/castle.h"

namespace castello {

using BugReport
    = QMap<QByteArray, QByteArray>; ///< by file name; docs/troubleshooting.md lists them

/// What somebody else needs to understand a failure, redacted. Changes nothing; whatever cannot be
/// asked, a site that did not open among it, is told in the report. Errors: Cancelled.
[[nodiscard]] Async<BugReport> collectBugReport(
    Castle castle, Result<SitePointer> site, std::stop_token stop);

} // namespace castello
