// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "qml/diagram/scene.h"

namespace castello {

/// Cores, memory and disk: used by others, by us, and planned on top. Of a host that nothing is
/// known of, only what the castle asks for.
[[nodiscard]] QList<Capacity> capacityOf(const Castle &castle,
    const LiveState &live,
    const HostRef &host,
    const QList<const Machine *> &machines);

} // namespace castello
