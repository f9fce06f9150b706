// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/gestures.h"

/// Lines that a user draws between two items. Each line is one setting of the castle, and is named
/// by the path of that setting.
namespace castello {

enum class LinkKind {
    Route, ///< Traefik to an application: `apps.blog.host`
    Volume, ///< an application to Longhorn: `apps.blog.volumes.data`
    Network, ///< a group to a network: `groups.worker.addresses.lan`
};

struct Link
{
    LinkKind kind = LinkKind::Network;
    QString owner; ///< path of the item that gets the setting
    QString other; ///< path of the item at the other end
};

/// What the user is asked for.
struct LinkValues
{
    QString host {};
    Mebibytes size = Mebibytes::fromGibibytes(1);
    QString mountPath = QStringLiteral("/data");
};

/// Whether a line can start at this item.
[[nodiscard]] bool isLinkable(const QString &item);

/// What a line between two items means, in either direction. Errors: InvalidInput or Conflict,
/// with the reason why the line is not allowed.
[[nodiscard]] Result<Link> linkBetween(
    const Castle &castle, const QString &from, const QString &to);

/// Translated, for the hint at the pointer and for the undo list.
[[nodiscard]] QString describeLink(const Link &link);

/// Errors: InvalidInput if validation rejects the settings; those of connectToNetwork.
[[nodiscard]] Result<Addition> addLink(
    const Castle &castle, const Link &link, const LinkValues &settings = {});

/// The kind of line that a path names; nothing for any other path.
[[nodiscard]] std::optional<LinkKind> linkKindAt(const QString &path);

/// Removes the setting of the line at `path`.
void removeLink(Castle &castle, const QString &path);

} // namespace castello
