// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxcapabilities.h"

#include <QCoreApplication>

namespace castello {

Result<ProxmoxCapabilities> ProxmoxCapabilities::of(const ProxmoxRelease &release)
{
    const QStringList numbers = release.release.split(u'.');
    ProxmoxCapabilities server;
    server.m_release = {numbers.value(0).toInt(), numbers.value(1).toInt()};
    if (server.m_release < Release(8, 0)) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Proxmox",
                "This server runs Proxmox VE %1, which does not support privileges on bridges, has "
                "a different API behaviour and no longer gets security updates. Upgrade it to 8.0 "
                "or later.")
                .arg(release.version));
    }
    return server;
}

} // namespace castello
