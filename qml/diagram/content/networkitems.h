// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/content/machineitems.h"

namespace castello {

/// Adds the networks, the API endpoint, and a line from each machine to each of its networks. In a
/// cloud, adds the region, its network and its load balancer instead.
void addNetworks(const SceneInput &input,
    const Castle &there,
    const QList<DrawnMachine> &machines,
    Scene &scene);

} // namespace castello
