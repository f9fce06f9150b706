// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/agestanzas.h"
#include "backends/secrets/primitives.h"
#include "model/base/text.h"

#include <openssl/params.h>

#include <array>

// Source: C2SP age specification, MLKEM768-X25519; its KEM is that of draft-ietf-hpke-pq, the key
// schedule that of RFC 9180 5.1. OpenSSL's own HPKE lacks this KEM.
namespace castello::age {

using namespace Qt::StringLiterals;
using namespace openssl;

namespace {

constexpr const char *kLattice = "ML-KEM-768";
constexpr const char *kHybridStanza = "mlkem768x25519";
constexpr qsizetype kLatticeSeedBytes = 64;
constexpr qsizetype kCapsuleBytes = 1088;

/// `part` is OpenSSL's name of what is given: `seed` or `pub`.
Result<KeyPtr> latticeKey(const char *part, QByteArrayView value)
{
    if (!KeyContextPtr(EVP_PKEY_CTX_new_from_name(nullptr, kLattice, nullptr))) {
        ERR_clear_error();
        return failure(ErrorCode::InvalidInput,
            Text::tr("post-quantum keys need OpenSSL 3.5 or later; use Castello's portable "
                     "archive, which includes it"));
    }
    std::array parameters {OSSL_PARAM_construct_octet_string(
                               part, const_cast<char *>(value.data()), size_t(value.size())),
        OSSL_PARAM_construct_end()};
    return keyFrom(kLattice, parameters.data());
}

struct HybridKey
{
    KeyPtr lattice;
    Secret scalar;
};

Result<HybridKey> expandSeed(const Secret &seed)
{
    return digest(EVP_shake256(), {seed.reveal()}, kLatticeSeedBytes + kPointBytes)
        .and_then([](const Secret &both) {
            return latticeKey("seed", both.reveal().first(kLatticeSeedBytes))
                .transform([&both](KeyPtr key) {
                    return HybridKey {
                        std::move(key), Secret(both.reveal().last(kPointBytes).toByteArray())};
                });
        });
}

Result<WrappingKey> keySchedule(const Secret &shared)
{
    const QByteArray suite = "HPKE-v1HPKE\x64\x7a\x00\x01\x00\x03"_ba; // KEM, KDF, AEAD
    const QByteArray noSalt(32, '\0');
    const auto noKey = hmacSha256(noSalt, suite + "psk_id_hash");
    const auto info = hmacSha256(noSalt, suite + "info_hashage-encryption.org/" + kHybridStanza);
    if (!noKey || !info) {
        return cryptoFailure();
    }
    const auto derive = [&](char size, const char *label) {
        return hkdf(suite + "secret",
            shared.reveal(),
            "\0"_ba + size + suite + label + '\0' + *noKey + *info);
    };
    const auto key = derive(32, "key");
    const auto nonce = derive(12, "base_nonce");
    if (!key || !nonce) {
        return cryptoFailure();
    }
    return WrappingKey {*key, nonce->reveal().first(12).toByteArray()};
}

Result<WrappingKey> combine(const Secret &ofLattice,
    const Result<Secret> &ofCurve,
    QByteArrayView share,
    const AgeRecipient &recipient)
{
    return ofCurve
        .and_then([&](const Secret &agreed) {
            return digest(EVP_sha3_256(),
                {ofLattice.reveal(),
                    agreed.reveal(),
                    share,
                    recipient.publicKey().last(kPointBytes),
                    R"(\.//^\)"});
        })
        .and_then(keySchedule);
}

} // namespace

Result<QByteArray> postQuantumPublicKey(const Secret &seed)
{
    return expandSeed(seed).and_then([](const HybridKey &key) -> Result<QByteArray> {
        QByteArray lattice(kPostQuantumKeyBytes - kPointBytes, '\0');
        const auto point = x25519PublicKey(key.scalar.reveal());
        if (!point
            || EVP_PKEY_get_octet_string_param(
                   key.lattice.get(), "pub", bytes(lattice), size_t(lattice.size()), nullptr)
                != 1) {
            return cryptoFailure();
        }
        return lattice + *point;
    });
}

Result<Stanza> wrapPostQuantum(const Secret &fileKey, const AgeRecipient &recipient)
{
    const QByteArrayView theirs = recipient.publicKey();
    const auto lattice = latticeKey("pub", theirs.chopped(kPointBytes));
    const auto ephemeral = AgeIdentity::create();
    if (!lattice || !ephemeral) {
        return std::unexpected(lattice ? ephemeral.error() : lattice.error());
    }
    const KeyContextPtr context(EVP_PKEY_CTX_new(lattice->get(), nullptr));
    QByteArray capsule(kCapsuleBytes, '\0');
    QByteArray agreed(32, '\0');
    size_t capsuleSize = kCapsuleBytes;
    auto size = size_t(agreed.size());
    if (!context || EVP_PKEY_encapsulate_init(context.get(), nullptr) != 1
        || EVP_PKEY_encapsulate(context.get(), bytes(capsule), &capsuleSize, bytes(agreed), &size)
            != 1) {
        return cryptoFailure();
    }
    const QByteArray &share = ephemeral->recipient().publicKey();
    const auto ofCurve = x25519(ephemeral->privateKey().reveal(), theirs.last(kPointBytes));
    return sealStanza({kHybridStanza, encodeBase64(capsule + share)},
        combine(Secret(std::move(agreed)), ofCurve, share, recipient),
        fileKey);
}

Unwrapped unwrapPostQuantum(const Stanza &stanza, const AgeIdentity &identity)
{
    if (stanza.arguments.first() != kHybridStanza) {
        return std::nullopt;
    }
    const QByteArray sent = decodeBase64(stanza.arguments.last());
    if (stanza.arguments.size() != 2 || sent.size() != kCapsuleBytes + kPointBytes) {
        return damaged("header");
    }
    const auto own = expandSeed(identity.privateKey());
    if (!own) {
        return std::unexpected(own.error());
    }
    const KeyContextPtr context(EVP_PKEY_CTX_new(own->lattice.get(), nullptr));
    QByteArray agreed(32, '\0');
    auto size = size_t(agreed.size());
    if (!context || EVP_PKEY_decapsulate_init(context.get(), nullptr) != 1
        || EVP_PKEY_decapsulate(context.get(), bytes(agreed), &size, bytes(sent), kCapsuleBytes)
            != 1) {
        return cryptoFailure();
    }
    const QByteArray share = sent.last(kPointBytes);
    return openStanza(stanza,
        combine(Secret(std::move(agreed)),
            x25519(own->scalar.reveal(), share),
            share,
            identity.recipient()));
}

} // namespace castello::age
