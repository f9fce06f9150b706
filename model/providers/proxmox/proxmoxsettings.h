// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/imagepath.h"

#include <QMap>
#include <QString>
#include <QStringList>

#include <optional>

namespace castello {

struct ProviderKind;

/// Who brings an image onto the storage.
enum class ImageTransfer {
    Auto, ///< the host, where the token may have it do so; else this computer
    Download, ///< the host fetches it
    Upload, ///< this computer fetches it and sends it there
};

/// The one that Proxmox's installer makes.
inline constexpr QLatin1StringView kUsualBridge {"vmbr0"};

/// Of its API and its web interface, where a URL names none.
inline constexpr quint16 kProxmoxPort = 8006;

/// A server or cluster of Proxmox VE on which machines can live.
struct ProxmoxSettings
{
    QString url; ///< https://HOST:8006
    QString
        fingerprint; ///< pinned SHA-256 of the server certificate, `AA:BB:…`; empty = system CAs
    /// Certificate of the authority that signed the server's: PEM, or its base64 alone; goes before
    /// the fingerprint, and outlives it: Proxmox renews a server's certificate by itself.
    QString authority;
    QString credentials; ///< name of an entry in the key store
    QString pool;
    QString diskStorage;
    QString imageStorage;
    QMap<QString, QString> bridges; ///< network key → bridge
    QStringList hosts; ///< that the castle may use, besides those that groups name
    /// Name or VMID of a template that machines are cloned from, on each host that is used; empty =
    /// they get their disks from an image.
    QString templateVm;
    /// Whether a clone holds only what differs from the template; unset = where its storage can.
    std::optional<bool> linkedClone;
    ImagePath image = ImagePath::Auto;
    ImageTransfer imageTransfer = ImageTransfer::Auto;
    friend bool operator==(const ProxmoxSettings &, const ProxmoxSettings &) = default;

    [[nodiscard]] static const ProviderKind *kind();
};

/// First and last VMID, both included.
struct VmidRange
{
    int first = 0;
    int last = 0;
    /// A group without a range gets free VMIDs.
    [[nodiscard]] bool isSet() const { return first != 0; }
    [[nodiscard]] bool contains(int vmid) const { return vmid >= first && vmid <= last; }
    friend bool operator==(const VmidRange &, const VmidRange &) = default;
};

/// Where a network interface is plugged in.
struct NetworkAttachment
{
    QString bridge;
    std::optional<int> vlan;
    friend bool operator==(const NetworkAttachment &, const NetworkAttachment &) = default;
};

/// What only a VM on Proxmox VE has: as a group asks for it, or as it was seen.
struct ProxmoxOptions
{
    VmidRange vmids {}; ///< of its group; never seen
    QString cpuType {}; ///< empty = what Talos runs on everywhere
    bool hasCloudInitDrive = false; ///< only seen: every VM of ours gets one
    bool isUnderHa = false; ///< only seen
    QStringList
        unusedDisks {}; ///< only seen: volumes that somebody detached, which keep their room
    QMap<QString, NetworkAttachment> attachments {}; ///< only seen, by MAC address
    QStringList handMadeDisks {}; ///< only seen: places of disks without the options that ours have
    bool hasSnapshots = false; ///< only seen
    QString storage {}; ///< of its group; empty = the provider's
    QMap<QString, QString> diskStorages {}; ///< only seen, by place
    /// Only seen: `hostpci0` or `usb0` → its resource mapping, or empty for a raw device.
    QMap<QString, QString> devices {};
    bool hasPciExpress = false; ///< only seen
    bool isLinkedClone = false; ///< only seen
    bool hotplugsDisks = true; ///< only seen
    bool hasPendingHardware = false; ///< only seen: cores, memory or disks wait for the next start
    QStringList volumes {}; ///< only seen: the IDs of all volumes that its config names
    friend bool operator==(const ProxmoxOptions &, const ProxmoxOptions &) = default;
};

} // namespace castello
