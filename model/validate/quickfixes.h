// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/documentchange.h"
#include "model/castle/addressuse.h"
#include "model/versions/catalogue.h"

/// What settles a finding, where there is one thing that does. Nothing when there is no room for it
/// or nothing to do it with.

namespace castello::quickfix {

using Fix = std::optional<DocumentChange>;

[[nodiscard]] Fix addControlPlanes(const Castle &castle);
/// To the next odd number, so that no machine is taken away.
[[nodiscard]] Fix makeControlPlanesOdd(const Castle &castle, const QString &group);
/// On the first host; a host comes with it when there is none.
[[nodiscard]] Fix placeGroup(const Castle &castle, const QString &group);
/// The hosts of the provider that a group is on.
[[nodiscard]] QList<HostRef> hostsBeside(const Castle &castle, const Group &group);
/// Over all of these, in turn.
[[nodiscard]] Fix spreadGroup(const Castle &castle, const QString &group);
/// To the first network with room; a network comes with it when there is none.
[[nodiscard]] Fix connectGroup(const Castle &castle, const QString &group);
[[nodiscard]] Fix addEndpoint(const Castle &castle);
[[nodiscard]] Fix addVersion(const Castle &castle, Product product);
/// Enough addresses for a group, of its own.
[[nodiscard]] Fix takeFreeAddresses(
    const Castle &castle, const QString &group, const QString &network);
/// Another place for what has an address of something else: a group can take others, and so can the
/// endpoint; what the network has is a fact.
[[nodiscard]] Fix moveAway(const Castle &castle, const AddressUse &use);
[[nodiscard]] Fix addLonghornDisks(const Castle &castle);
/// What leads from one castle to the other, if they differ.
[[nodiscard]] Fix ifChanged(const QString &title, const Castle &before, const Castle &after);
/// One value, with the title “Write …”.
[[nodiscard]] Fix write(const QStringList &path, const QString &yaml);
[[nodiscard]] Fix remove(const QStringList &path, const QString &title);

} // namespace castello::quickfix
