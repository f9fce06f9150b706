// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/sshwire.h"

#include "backends/secrets/age/agestanzas.h"
#include "model/base/text.h"

#include <QtEndian>

namespace castello::age {

namespace {

/// What is asked for beyond the end is empty, and so is all that follows.
struct SshReader
{
    QByteArrayView rest;

    QByteArrayView take(qint64 count)
    {
        const bool isThere = count <= rest.size();
        const QByteArrayView taken = isThere ? rest.first(count) : QByteArrayView();
        rest = isThere ? rest.sliced(count) : QByteArrayView();
        return taken;
    }

    QByteArrayView string()
    {
        const QByteArrayView size = take(4);
        return take(size.isEmpty() ? 0 : qFromBigEndian<quint32>(size.data()));
    }
};

std::unexpected<Error> noOpenSshKey()
{
    return failure(ErrorCode::InvalidInput,
        Text::tr("this is not a complete private key in OpenSSH format; convert it with "
                 "“ssh-keygen -p -f FILE”"));
}

} // namespace

Result<SshPublicKey> readSshPublicKey(QByteArrayView wire)
{
    SshReader reader {wire};
    SshPublicKey key;
    key.name = reader.string().toByteArray();
    if (key.name == "ssh-rsa") {
        key.type = AgeKeyType::SshRsa;
        key.exponent = reader.string().toByteArray();
    }
    key.value = reader.string().toByteArray();
    const bool isTaken = key.type == AgeKeyType::SshRsa
        ? key.value.size() >= 2048 / 8
        : key.name == "ssh-ed25519" && key.value.size() == kPointBytes;
    if (!isTaken || !reader.rest.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("age does not accept this SSH key; use a complete key of type ssh-ed25519, or "
                     "ssh-rsa with 2048 bits or more"));
    }
    return key;
}

Result<SshPrivateKey> readSshPrivateKey(QByteArrayView pem)
{
    constexpr QByteArrayView begin = "-----BEGIN OPENSSH PRIVATE KEY-----";
    const qsizetype end = pem.indexOf("-----END OPENSSH");
    if (!pem.startsWith(begin) || end < begin.size()) {
        return noOpenSshKey();
    }
    const Secret file(QByteArray::fromBase64(
        QByteArray::fromRawData(pem.data() + begin.size(), end - begin.size())));
    SshReader outer {file.reveal()};
    if (!outer.take(15).startsWith("openssh-key-v1")) {
        return noOpenSshKey();
    }
    if (outer.string() != "none") {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the SSH key has a passphrase; use a key without one, or create an age "
                     "identity with “castello identity new”"));
    }
    outer.string(); // how a passphrase would be stretched
    outer.string();
    outer.take(4); // the number of keys, always one
    const QByteArrayView wire = outer.string();
    return readSshPublicKey(wire).and_then([&](const SshPublicKey &key) -> Result<SshPrivateKey> {
        SshReader inner {outer.string()};
        inner.take(8); // tells a wrong passphrase
        const bool isRsa = key.type == AgeKeyType::SshRsa;
        const bool belongs = inner.string() == key.name && inner.string() == key.value
            && (!isRsa || inner.string() == key.exponent);
        const QByteArrayView value = inner.string();
        if (!belongs || value.size() < kPointBytes) {
            return noOpenSshKey();
        }
        return SshPrivateKey {key.type,
            wire.toByteArray(),
            Secret((isRsa ? value : value.first(kPointBytes)).toByteArray())};
    });
}

} // namespace castello::age
