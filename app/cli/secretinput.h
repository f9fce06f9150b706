// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/secrets/keystores/passphrasekeystore.h"
#include "model/base/error.h"
#include "model/secrets/secret.h"

#include <QString>

#include <stop_token>

namespace castello::cli {

/// One line, or one key in PEM form, from the terminal, unseen, or from standard input when it is
/// none. Errors: InvalidInput when nothing came.
[[nodiscard]] Result<Secret> readSecretLine(const QString &prompt);

/// The code of a second factor. Errors: InvalidInput (nobody is there to ask).
[[nodiscard]] Async<Secret> askCode(QString user, QString server, std::stop_token stop);

/// The passphrase of a key file: from CASTELLO_PASSPHRASE, else asked for; twice for a new file.
[[nodiscard]] Result<Secret> readPassphrase(PassphraseKeyStore::Purpose purpose);

} // namespace castello::cli
