// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/providerkind.h"

#include <QSet>

namespace castello {

/// A range that no group has.
[[nodiscard]] VmidRange freeVmids(const Castle &castle, int count);
/// A group's range for `needed` machines: longer at its end where that is free, another one
/// otherwise.
[[nodiscard]] VmidRange grownVmids(const Castle &castle, const Group &group, int needed);

/// ProviderKind::fitGroup
void fitVmids(const Castle &castle, Group &group, GroupEdit edit);

/// For a machine whose group has no range: the first VMID from 400 that is neither taken nor in a
/// group's range.
[[nodiscard]] std::optional<int> firstUnreservedVmid(const Castle &castle, const QSet<int> &taken);

} // namespace castello
