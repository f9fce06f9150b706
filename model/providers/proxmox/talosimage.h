// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/talos/schematic.h"

namespace castello {

/// Of the machines on Proxmox VE whose groups add nothing to it.
[[nodiscard]] Schematic proxmoxSchematic(const Castle &castle);

/// A file of the Image Factory from which VMs get their system disk.
struct ProxmoxImage
{
    Schematic schematic;
    QString version;
    ImagePath way = ImagePath::Import;
    bool isSigned = false; ///< for Secure Boot

    /// `nocloud-amd64.qcow2`, `nocloud-amd64-secureboot.iso`
    [[nodiscard]] QString factoryFile() const;
    /// Below the factory's URL: `/image/ID/v1.13.9/nocloud-amd64.qcow2`.
    [[nodiscard]] QString factoryPath() const;
    /// On a storage: `talos-v1.13.9-0123456789ab-nocloud-amd64.qcow2`, only of characters that
    /// Proxmox accepts.
    [[nodiscard]] QString fileName() const;
};

/// The image of a group, or of the cluster, on a host that usually takes `way`. Secure Boot always
/// takes the ISO, because disk images before Talos v1.14 enroll no keys. Source: Talos v1.13.9
/// pkg/imager/out.go.
[[nodiscard]] ProxmoxImage proxmoxImage(
    const Castle &castle, ImagePath way = ImagePath::Import, const QString &group = {});

/// The imageOwner of each machine on the host, each once.
[[nodiscard]] QStringList imageOwnersOn(const Castle &castle, const HostRef &host);

/// Whether a file on a storage bears such a name: one of ours, of whatever castle.
[[nodiscard]] bool isImageFileName(const QString &fileName);

} // namespace castello
