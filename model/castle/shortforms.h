// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/sections.h"

namespace castello::grammar {

// Keys with a short and a long form. The short form is written whenever it says everything.

/// Each disk is `200GiB` or `{size: 200GiB, storage: tank, format: none}`.
[[nodiscard]] bool readDataDisks(const Cursor &cursor, Group &group);
void writeDataDisks(const LeafWriter &writer, const Group &group);
void outlineDataDisks(Outline &sections, const QString &path);

/// One range, or a list with one range of each address family.
[[nodiscard]] bool readPool(const Cursor &cursor, MetalLb &balancer);
void writePool(const LeafWriter &writer, const MetalLb &balancer);

} // namespace castello::grammar
