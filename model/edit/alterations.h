// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/castle/castle.h"
#include "model/providers/providerkind.h"

/// What gestures and quick fixes do to a castle as a value; castlechange.h makes the edits of it.

namespace castello {

inline constexpr QLatin1StringView kLonghornDisk("longhorn");
/// Stands where a person must write their own; a rule says so.
inline constexpr QLatin1StringView kExampleEmail("you@example.com");
inline constexpr QLatin1StringView kExampleGitHost("git.example.com");
/// A web server with a page of its own, on port 8080.
inline constexpr QLatin1StringView kFirstImage("docker.io/nginxinc/nginx-unprivileged:1.28-alpine");

/// How many addresses a new group of this role gets, so that it can grow.
[[nodiscard]] int usualAddressCount(MachineRole role);

/// Null when there is none.
[[nodiscard]] Group *groupAt(Castle &castle, QStringView key);

/// A host with the next free name, at the provider or, when that is empty, the first one; a
/// provider comes with it when there is none.
HostRef addHost(Castle &castle, const QString &provider = {});
/// The only network, or the only one with a gateway; empty if there is no such network.
[[nodiscard]] QString mainNetwork(const Castle &castle);
/// Returns the key of a network with the next free name and addresses.
QString addNetwork(Castle &castle);
/// Returns the key of a group of usual size that is nowhere yet.
QString addGroup(Castle &castle, MachineRole role);
/// A range for the group and the network's name at its providers. Errors: Conflict (no free
/// addresses).
[[nodiscard]] Result<void> connect(Castle &castle, Group &group, const QString &network);
/// ProviderKind::fitGroup, of every kind that it lives at.
void fitToProviders(const Castle &castle, Group &group, GroupEdit edit);
/// What the group and its providers lack of each other: its options, their names for its networks.
void connectProviders(Castle &castle, Group &group);
void place(Castle &castle, Group &group, const HostRef &host);
/// Machines beyond the count lose their overrides; ranges grow when they must.
void setCount(Castle &castle, Group &group, int count);
/// A virtual address in the control planes' network; of a single control plane its own. Does
/// nothing when there is no network with a free address.
void addEndpoint(Castle &castle);
/// Gives the workers, or the control planes when there are no workers, a disk for Longhorn, unless
/// machines have one.
void addLonghornDisks(Castle &castle);
/// How many machines have a disk for Longhorn.
[[nodiscard]] int longhornMachineCount(const Castle &castle);

/// Hosts that were there before stay, also when their last machine went.
void keepHosts(const Castle &before, Castle &after);

} // namespace castello
