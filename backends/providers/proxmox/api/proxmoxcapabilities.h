// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/api/proxmoxtypes.h"

#include <utility>

namespace castello {

/// What a server can do, by its release: the only place that compares releases. Everything that
/// differs between them is asked here, by what it means.
/// Source: API schemas of Proxmox VE 7.4, 8.4 and 9.2, changelogs of pve-manager and pve-storage.
class ProxmoxCapabilities
{
public:
    /// Those of the newest release.
    ProxmoxCapabilities() = default;
    /// Errors: InvalidInput, with the reason, for a release that Castello cannot use.
    [[nodiscard]] static Result<ProxmoxCapabilities> of(const ProxmoxRelease &release);

    /// Whether a disk can be made from an image that lies on a storage, as content `import`.
    [[nodiscard]] bool canImportImages() const { return m_release >= Release(8, 4); }
    /// Whether stopping a VM can end a shutdown that is under way.
    [[nodiscard]] bool canOverruleShutdown() const { return m_release >= Release(8, 2); }
    /// Whether fetching something from elsewhere has a privilege of its own, Sys.AccessNetwork on
    /// the host. Without, it takes Sys.Audit and Sys.Modify on everything.
    [[nodiscard]] bool hasNetworkPrivilege() const { return m_release >= Release(8, 2); }

    /// Whether a shutdown goes by ACPI where the guest has no agent though `agent` is on; else it
    /// waits, and pulls the plug.
    /// Source: qemu-server 8.3.4, commit 03614a89.
    [[nodiscard]] bool fallsBackToAcpi() const { return m_release >= Release(8, 4); }
    /// Whether a custom CPU model has a right of its own. Source: qemu-server
    /// check_cpu_model_access.
    [[nodiscard]] bool hasCpuMappings() const { return m_release >= Release(9, 2); }
    /// Source: the API schema of 9.2.11, `tpmstate0`.
    [[nodiscard]] bool allowsQcow2Tpm() const { return m_release >= Release(9, 2); }
    /// `9.2`
    [[nodiscard]] QString name() const
    {
        return QStringLiteral("%1.%2").arg(m_release.first).arg(m_release.second);
    }

    friend bool operator==(const ProxmoxCapabilities &, const ProxmoxCapabilities &) = default;

private:
    using Release = std::pair<int, int>;
    Release m_release {9, 2};
};

} // namespace castello
