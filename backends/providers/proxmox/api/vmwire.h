// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/formencoding.h"
#include "backends/providers/proxmox/api/proxmoxtypes.h"
#include "model/plan/observed.h"

#include <QJsonObject>

/// VMs between our words and Proxmox's. Pure functions.

namespace castello {

/// The parameters of the call that creates the VM, tags left out: at create they need a right that
/// a token limited to a pool does not have. Source: pve-docs qm(1), as recorded from 9.2.
[[nodiscard]] FormParameters createParameters(const VmSpec &spec);

/// The parameters of the clone call.
[[nodiscard]] FormParameters cloneParameters(const CloneSpec &spec);

/// Whether a key of a VM's configuration is a place for a disk or a CD: `scsi1`, `ide2`.
[[nodiscard]] bool isDrivePlace(const QString &key);
/// Those that have one.
[[nodiscard]] QStringList drivePlaces(const QJsonObject &config);

/// What makes a clone, as it was read, the machine, in one call: marks, size, network, and the
/// disks that a template has not, beside the drives that are there (`taken`). What the template
/// decides stays: firmware, controllers, the processor type when it names one. Tags may be set
/// here: the clone is in its pool by now.
[[nodiscard]] FormParameters cloneConfigParameters(const VmSpec &spec,
    const QStringList &tags,
    const ObservedVm &clone,
    const QStringList &taken = {});

/// What makes a VM that was made before as large as it shall be and puts it into the network where
/// it shall be: only what differs, so that a person's own settings stay. `disks`: further ones, by
/// place, or behind it where drives are (`taken`).
[[nodiscard]] FormParameters changeParameters(const VmSpec &spec,
    const QMap<QString, Mebibytes> &disks,
    const ObservedVm &vm,
    const QStringList &taken = {});

/// The first IPv4 or IPv6 address in a cloud-init `ipconfig0`: `ip=192.168.1.155/24,gw=…`; nothing
/// when there is none (`ip=dhcp`).
[[nodiscard]] std::optional<IpAddress> firstAddressOf(const QString &ipConfig);

/// Takes over what GET …/config says; unknown keys are not looked at.
void readVmConfig(const QJsonObject &config, ObservedVm *vm);
/// The same, of a template.
[[nodiscard]] ProxmoxTemplate toTemplate(const QJsonObject &config);

/// What kind of image a file is, as Proxmox judges it: by its ending.
[[nodiscard]] ImagePath imageWay(const QString &fileName);
/// Proxmox's word for where such images lie on a storage: `import`, `iso`.
[[nodiscard]] QString contentType(ImagePath way);

/// A size in Proxmox's writing: `40G`, or `1536M` where it is no whole GiB.
[[nodiscard]] QString toDiskSize(Mebibytes size);

} // namespace castello
