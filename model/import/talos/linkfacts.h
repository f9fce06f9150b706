// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// Address, gateway, MTU and VLAN of the link by which a machine is reached, and the VIP, from its
/// `config`; of its other links the report tells.
void takeLinkFacts(FoundMachine &machine, FoundCluster &found);

/// Takes `192.168.1.11` or `192.168.1.11/24`. False for anything else.
bool takeAddress(FoundMachine &machine, const QString &written);
/// Whether the documents give a link an address that leads further than to a neighbour.
[[nodiscard]] bool hasStaticAddress(const QList<ConfigPart> &config);

} // namespace castello
