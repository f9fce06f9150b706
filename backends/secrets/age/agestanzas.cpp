// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/agestanzas.h"

#include "backends/secrets/primitives.h"

namespace castello::age {

namespace {

Result<WrappingKey> x25519Wrapping(const Secret &scalar, QByteArrayView peer, QByteArrayView salt)
{
    return openssl::x25519(scalar.reveal(), peer)
        .and_then([salt](const Secret &shared) {
            return openssl::hkdf(shared.reveal(), salt, "age-encryption.org/v1/X25519");
        })
        .transform([](const Secret &key) { return WrappingKey {key}; });
}

Result<Stanza> wrapX25519(const Secret &fileKey, const AgeRecipient &recipient)
{
    return AgeIdentity::create().and_then([&](const AgeIdentity &ephemeral) {
        const QByteArray &share = ephemeral.recipient().publicKey();
        const QByteArray &point = recipient.publicKey();
        return sealStanza({"X25519", encodeBase64(share)},
            x25519Wrapping(ephemeral.privateKey(), point, share + point),
            fileKey);
    });
}

Unwrapped unwrapX25519(const Stanza &stanza, const AgeIdentity &identity)
{
    if (stanza.arguments.first() != "X25519") {
        return std::nullopt;
    }
    const QByteArray share = decodeBase64(stanza.arguments.last());
    if (stanza.arguments.size() != 2 || share.size() != kPointBytes) {
        return damaged("header");
    }
    return openStanza(stanza,
        x25519Wrapping(identity.privateKey(), share, share + identity.recipient().publicKey()));
}

openssl::Aead cipherOf(const WrappingKey &wrapping)
{
    return {EVP_chacha20_poly1305(), wrapping.key.reveal(), wrapping.nonce};
}

} // namespace

Result<Stanza> sealStanza(
    const QByteArrayList &arguments, const Result<WrappingKey> &wrapping, const Secret &fileKey)
{
    return wrapping
        .and_then(
            [&](const WrappingKey &key) { return openssl::seal(cipherOf(key), fileKey.reveal()); })
        .transform([&](const QByteArray &body) { return Stanza {arguments, body}; });
}

Unwrapped openStanza(const Stanza &stanza, const Result<WrappingKey> &wrapping)
{
    if (!wrapping || stanza.body.size() != kFileKeyBytes + openssl::kTagBytes) {
        return damaged("header");
    }
    const auto fileKey = openssl::unseal(cipherOf(*wrapping), stanza.body);
    return fileKey ? std::optional(*fileKey) : std::nullopt;
}

Result<Stanza> wrapFileKey(const Secret &fileKey, const AgeRecipient &recipient)
{
    switch (recipient.type()) {
    case AgeKeyType::X25519:
        return wrapX25519(fileKey, recipient);
    case AgeKeyType::PostQuantum:
        return wrapPostQuantum(fileKey, recipient);
    default:
        return wrapSsh(fileKey, recipient);
    }
}

Unwrapped unwrapFileKey(const Stanza &stanza, const AgeIdentity &identity)
{
    switch (identity.recipient().type()) {
    case AgeKeyType::X25519:
        return unwrapX25519(stanza, identity);
    case AgeKeyType::PostQuantum:
        return unwrapPostQuantum(stanza, identity);
    default:
        return unwrapSsh(stanza, identity);
    }
}

} // namespace castello::age
