// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"
#include "model/secrets/secret.h"

namespace castello {

/// `USER:PASSWORD` for `HOST[:PORT]`. The first use binds the entry to that server. Errors: as
/// findLogin; InvalidInput if the entry is no login of a registry.
[[nodiscard]] Async<Secret> readRegistryLogin(SitePointer site, QString entry, QString server);

/// Reads the registry logins and the secrets of patches, which machine configs contain, into
/// Site::secrets. Errors: as above; NotFound.
[[nodiscard]] Async<void> loadMachineSecrets(SitePointer site);

} // namespace castello
