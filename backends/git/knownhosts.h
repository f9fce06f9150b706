// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QByteArray>
#include <QString>

namespace castello {

/// The lines of a `known_hosts` file that name the server of an `ssh://` URL, with hashed names as
/// they stand. Empty when it is not known.
/// Source: sshd(8), SSH_KNOWN_HOSTS FILE FORMAT.
[[nodiscard]] QByteArray knownHostLines(const QByteArray &file, const QString &url);

/// The same from ~/.ssh/known_hosts.
[[nodiscard]] QByteArray knownHostLines(const QString &url);

/// `SHA256:…` of a public key in the SSH wire format, as `ssh-keygen -l` prints it.
[[nodiscard]] QString sshFingerprint(const QByteArray &key);

/// Appends the server's key to `~/.ssh/known_hosts`. Errors: Conflict if the server has a key
/// there, which is never replaced; InvalidInput; PermissionDenied.
[[nodiscard]] Result<void> trustHostKey(const QString &url, const QByteArray &key);

} // namespace castello
