// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// The group's extensions whose service waits for an ExtensionServiceConfig that no patch provides.
/// Talos fails the boot after 70 minutes of waiting and reboots. Source: Talos v1.13.9,
/// StartAllServices in v1alpha1_sequencer_tasks.go, and BootTimeout in constants.go.
[[nodiscard]] QStringList unconfiguredExtensions(const Castle &castle, const Group &group);

/// The consequence and the remedy for one of them, as a sentence without a full stop.
[[nodiscard]] QString missingConfigText(const QString &extension, const QString &group);

} // namespace castello
