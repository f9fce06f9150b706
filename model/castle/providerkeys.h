// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/fields.h"

namespace castello::grammar {

/// A key of groups that one kind of provider adds. A required one is so only for groups that live
/// there.
struct GroupKey
{
    QStringView after; ///< the key of all groups that it is written behind
    Field<Group> field;
};

/// What a kind of provider adds to the grammar.
struct ProviderKeys
{
    std::span<const Field<ProviderSettings>> settings; ///< of `providers.NAME`, but for `type`
    std::span<const GroupKey> group {};
};

/// By the keys of its `type`.
[[nodiscard]] bool read(const Cursor &cursor, ProviderSettings &target);
void write(const LeafWriter &writer, const ProviderSettings &provider);
void outline(Outline &sections, const QString &path, std::type_identity<ProviderSettings>);

/// The keys that all groups have, with those of every kind of provider among them: as they are
/// required of the group at the cursor, or without one of any group.
[[nodiscard]] std::vector<Field<Group>> withProviderKeys(
    std::span<const Field<Group>> common, const Cursor *group = nullptr);

} // namespace castello::grammar
