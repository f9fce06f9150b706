// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/http/addressmap.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/castle/castle.h"

#include <optional>

namespace castello {

/// A castle in the lab, which is started when it does not run and furnished with what the castle
/// names. Without a speed it stays as fast as it is. Errors: those of startLab and the lab.
[[nodiscard]] Async<std::shared_ptr<Site>> openRehearsal(
    Castle castle, std::optional<double> speed, std::stop_token stop);

/// What it takes to reach the lab's machines and files without a castle.
struct LabAccess
{
    std::shared_ptr<const AddressMap> addresses;
    std::shared_ptr<KeyStore> keys;
    QStringList addedCertificateNames;
};
/// Errors: those of connectToLab.
[[nodiscard]] Async<LabAccess> openLabAccess(std::stop_token stop);

} // namespace castello
