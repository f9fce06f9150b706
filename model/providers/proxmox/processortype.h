// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// Of a VM whose castle names none: the API's own default cannot run Talos.
inline constexpr QLatin1StringView kUsualProcessor {"x86-64-v2-AES"};

/// A VM's processor in one writing, `host,flags=+aes;+pcid`, so that two can be compared: Proxmox
/// takes the type with or without its key (`cputype=host`), and everything else in any order.
/// Source: qemu-server 9.2 PVE::QemuServer::CPUConfig, its property string.
[[nodiscard]] QString canonicalProcessor(const QString &processor);

/// Whether a VM's processor is what the castle asks for. Where that names a type alone, flags that
/// somebody set in Proxmox are theirs.
[[nodiscard]] bool isProcessorAsked(const QString &has, const QString &asked);

} // namespace castello
