// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/providers/aws/api/accesskeys.h"

#include <QProcessEnvironment>
#include <QUrl>

#include <functional>
#include <memory>
#include <stop_token>

namespace castello {
class KeyStore;
}

/// Where keys come from. Never from the metadata address of a container or an instance.

namespace castello::aws {

/// Reads the keys anew at each call.
using KeySource = std::function<Async<AccessKeys>(std::stop_token stop)>;

[[nodiscard]] KeySource fixedKeys(AccessKeys keys);

/// The server that an entry of the key store is bound to when it is for AWS, in any region: for
/// findLogin and allowServer (credentials.h).
[[nodiscard]] QUrl keysServer();

/// Whether a castle's `credentials` are an entry of the key store, whose first use the caller
/// judges (mayBeUsed) and records (allowServer).
[[nodiscard]] bool namesStoreEntry(const QString &credentials);

/// The keys that a castle's `credentials` name:
/// - nothing: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; else the profile
///   AWS_PROFILE, AWS_DEFAULT_PROFILE or `default`
/// - `profile:NAME`: its plain keys, its `credential_process`, else what `aws configure
///   export-credentials` says
/// - an entry of the key store: `KEY:SECRET`.
///
/// Errors of the source: NotFound, InvalidInput, those of findLogin and of runKeyCommand.
[[nodiscard]] KeySource keysNamed(
    QString credentials, std::shared_ptr<KeyStore> store, QProcessEnvironment environment);

} // namespace castello::aws
