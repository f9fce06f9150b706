// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

/// Whether an image that a storage lists is one: a download shows when it is complete, but what is
/// uploaded or copied there by hand shows from its first byte on. Source: pve-storage 9.1
/// PVE::API2::Storage::Status upload and download_url, pve-common 9.1
/// PVE::Tools::download_file_from_url.

namespace castello {

/// A file that nobody's task is known to write counts as whole when it has not changed for so long.
inline constexpr std::chrono::seconds kStillFor {10};

struct ImageState
{
    enum class Kind {
        Missing,
        Coming, ///< somebody is copying it there
        Torn, ///< the beginning of what this computer sent; nobody copies any more
        Whole,
    };
    Kind kind = Kind::Missing;
    std::optional<Upid> copy {}; ///< what may bring it, as far as the token sees such tasks
};

/// What the hosts are copying, asked once for several looks.
struct CopiesSeen
{
    std::optional<QList<Upid>> copies {}; ///< of every host that is up; nothing = not asked yet
    QDateTime now {}; ///< the server's clock; invalid when it does not tell
};

/// Looks for it on the castle's image storage there. Errors: those of listing it.
[[nodiscard]] Async<ImageState> lookAtImage(ProxmoxPointer cluster,
    HostRef host,
    QString file,
    std::shared_ptr<CopiesSeen> seen,
    std::stop_token stop);

} // namespace castello
