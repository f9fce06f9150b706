// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

/// How machines come by their system disk where no template is named.

namespace castello {

/// What a host's machines get, never Auto: as the provider says, else a copy of the disk image
/// where release and image storage take such, else the ISO. `content` is what the image storage
/// takes there; empty when it is not known.
[[nodiscard]] ImagePath imageWayOn(
    const ProxmoxSettings &provider, const ProxmoxCapabilities &server, const QStringList &content);

/// The same for every host that the castle's machines are on; empty where they are cloned. One
/// request where the castle leaves it open. Errors: those of the server.
[[nodiscard]] Async<QMap<HostRef, ImagePath>> chooseImageWays(
    ProxmoxPointer cluster, std::stop_token stop);

} // namespace castello
