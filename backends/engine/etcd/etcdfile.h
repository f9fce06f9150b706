// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/secrets/secret.h"

#include <memory>

namespace castello {

/// A snapshot of etcd in a file that the operator's identity opens, read piece by piece.
class EtcdFile
{
public:
    /// Reads all of it once, so that a file that is damaged is refused before anything is done.
    /// Errors: NotFound; PermissionDenied (no identity opens it); InvalidInput (no age file,
    /// damaged, no snapshot of etcd).
    [[nodiscard]] static Async<EtcdFile> open(SitePointer site, QString path, std::stop_token stop);

    /// The next piece, as MachineApi::uploadEtcd takes it.
    [[nodiscard]] Result<Secret> next();
    /// From the beginning again.
    [[nodiscard]] Result<void> rewind();

private:
    class Parts;
    std::shared_ptr<Parts> m_parts;
};

} // namespace castello
