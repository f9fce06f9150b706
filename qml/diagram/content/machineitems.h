// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "qml/diagram/scene.h"
#include "qml/diagram/sceneinput.h"

namespace castello {

struct DrawnMachine
{
    Machine machine; ///< its ordinal is 0 if only its VM is left
    HostRef host; ///< where it runs or will run; empty if it has no host
    qsizetype item = -1; ///< index in the scene
};

/// Adds the hosts, then each group followed by its machines. `there` is the castle at its target.
QList<DrawnMachine> addMachines(const SceneInput &input, const Castle &there, Scene &scene);

/// How many of the hosts can fail, whichever they are, while etcd keeps its quorum.
[[nodiscard]] int survivableFailures(QList<int> membersByHost);

/// “8 GiB”
[[nodiscard]] QString sizeText(Mebibytes size);

} // namespace castello
