// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/cursor.h"
#include "model/castle/leafwriter.h"

/// Values that have a form of their own in a castle's document.

namespace castello::grammar {

[[nodiscard]] bool read(const Cursor &cursor, QUuid &target);
void write(const LeafWriter &writer, const QUuid &id);

[[nodiscard]] bool read(const Cursor &cursor, HostRef &target);
void write(const LeafWriter &writer, const HostRef &host);

[[nodiscard]] bool read(const Cursor &cursor, TalosPatch &target);
void write(const LeafWriter &writer, const TalosPatch &patch);

} // namespace castello::grammar
