// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/rights.h"

/// Commands that an administrator runs on a host, as root, so that Castello has its rights. They
/// take none from anybody: an entry of somebody's own at a path replaces everything that they have
/// there from above. Source: pve-access-control 9.1 PVE::AccessControl::roles.

namespace castello {

/// Whether a user is there for Castello alone, by the name that we propose: `castello@pve`,
/// `castello-home@pve`. Nobody else is given rights, only a token of theirs, which has those that
/// both have.
[[nodiscard]] bool isMadeForCastello(const QString &user);

/// Gives a role on a path to a token, `USER@REALM!ID`, and to its user if that one is made for
/// Castello. Empty when there is nobody to give it to: a person who comes with a password.
[[nodiscard]] QString grantCommand(const QString &path, const QString &who, const QString &role);

/// Makes the roles and gives them. What would take away others that the token has there by
/// `permissions` is left out. May be run again. Quoted for the shell.
[[nodiscard]] QStringList grantCommands(const QList<RequiredRight> &rights,
    const QString &who,
    const ProxmoxPermissions &permissions = {});

/// What to know of these commands, or to do where there are none; empty for users made for
/// Castello. Translated.
[[nodiscard]] QString grantNote(const QString &who, bool hasCommands);

/// Commands that grant the same to the token's user, as comments. Empty where grantCommands does
/// that, or the user lacks nothing.
[[nodiscard]] QStringList userGrantCommands(const QList<RequiredRight> &rights, const QString &who);

/// What is run once, so that there are a pool and a user with a token, whose secret Proxmox then
/// prints; the last ones are grantCommands(). A user that these make is given the rights, too, one
/// that was there keeps what it has. One that finds what it makes fails and does no harm.
[[nodiscard]] QStringList setupCommands(const ProxmoxSettings &provider,
    const QStringList &hosts,
    const QString &token,
    const ProxmoxCapabilities &server = {},
    const VnetZones &zones = {},
    const QList<RequiredRight> &further = {});

} // namespace castello
