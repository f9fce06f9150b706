// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/age/agekeys.h"

/// Reads the SSH keys that age takes. Source: RFC 4253 6.6, RFC 8709, OpenSSH PROTOCOL.key.
namespace castello::age {

struct SshPublicKey
{
    AgeKeyType type = AgeKeyType::SshEd25519;
    QByteArray name; ///< `ssh-ed25519`
    QByteArray value; ///< the point, or the modulus
    QByteArray exponent;
};

/// Errors: InvalidInput for other types, and for RSA below 2048 bits.
[[nodiscard]] Result<SshPublicKey> readSshPublicKey(QByteArrayView wire);

struct SshPrivateKey
{
    AgeKeyType type = AgeKeyType::SshEd25519;
    QByteArray publicKey; ///< wire form
    Secret value; ///< the seed, or the private exponent
};

/// Errors: InvalidInput, also for one under a passphrase.
[[nodiscard]] Result<SshPrivateKey> readSshPrivateKey(QByteArrayView pem);

} // namespace castello::age
