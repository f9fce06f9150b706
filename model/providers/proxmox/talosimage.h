// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/talos/schematic.h"

namespace castello {

/// Of the castle's machines on Proxmox VE.
[[nodiscard]] Schematic proxmoxSchematic(const Castle &castle);

/// What the Image Factory calls the disk image or the ISO.
[[nodiscard]] QString factoryFile(ImagePath way);

/// Path of an image below the factory's URL, by schematic id:
/// `/image/ID/v1.13.9/nocloud-amd64.qcow2`, or `….iso`.
[[nodiscard]] QString imagePath(
    const QString &schematic, const QString &talosVersion, ImagePath way = ImagePath::Import);

/// Name of the image on a Proxmox storage: `talos-v1.13.9-0123456789ab-nocloud-amd64.qcow2`, or
/// `….iso`, only of characters that Proxmox accepts.
[[nodiscard]] QString imageFileName(
    const Schematic &schematic, const QString &talosVersion, ImagePath way = ImagePath::Import);

/// Whether a file on a storage bears such a name: one of ours, of whatever castle.
[[nodiscard]] bool isImageFileName(const QString &fileName);

} // namespace castello
