// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/keystores.h"

#include "backends/secrets/keystores/environmentkeystore.h"
#include "backends/secrets/keystores/keychainkeystore.h"

#include <QCoreApplication>
#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

Result<std::shared_ptr<KeyStore>> openKeyStore(
    const QString &name, PassphraseKeyStore::AskPassphrase ask)
{
    if (name.isEmpty() || name == "keychain"_L1) {
        return std::make_shared<KeychainKeyStore>();
    }
    if (name == "environment"_L1) {
        return std::make_shared<EnvironmentKeyStore>();
    }
    if (name.startsWith("file:"_L1) && name != "file:"_L1) {
        QString path = QDir::fromNativeSeparators(name.sliced(5));
        if (path.startsWith("~/"_L1)) { // no shell has read it
            path.replace(0, 1, QDir::homePath());
        }
        return std::make_shared<PassphraseKeyStore>(path, std::move(ask));
    }
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::KeyStores",
            "“%1” is not a key store; use keychain, environment or file:PATH")
            .arg(name));
}

} // namespace castello
