// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// The networks of a group, first the one on which the cluster talks: that of its endpoint, else
/// one with a way out.
[[nodiscard]] QStringList networksOf(const Castle &castle, const Group &group);

/// Of which a machine's MAC address in each of these networks is made: another network more or less
/// changes none of them.
[[nodiscard]] QList<int> cardNumbers(const QStringList &networks);

} // namespace castello
