// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"

#include <stop_token>

namespace castello {

/// Makes cert-manager order a certificate now, as `cmctl renew` does. `name` is `NAMESPACE/NAME`;
/// empty = every certificate whose last attempt failed. Returns a translated sentence. Errors:
/// NotFound; those of the Kubernetes API.
[[nodiscard]] Async<QString> renewCertificates(
    SitePointer site, QString name, std::stop_token stop);

} // namespace castello
