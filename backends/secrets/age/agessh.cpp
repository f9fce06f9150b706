// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/agestanzas.h"
#include "backends/secrets/age/sshwire.h"
#include "backends/secrets/primitives.h"

#include <QCryptographicHash>

#include <openssl/param_build.h>
#include <openssl/rsa.h>

// Source: age v1.3.1, package agessh.
namespace castello::age {

using namespace openssl;

namespace {

using NumberPtr = std::unique_ptr<BIGNUM, Deleter<BN_clear_free>>;

QByteArray tagOf(const AgeRecipient &recipient)
{
    return encodeBase64(
        QCryptographicHash::hash(recipient.publicKey(), QCryptographicHash::Sha256).first(4));
}

/// u = (1 + y) / (1 - y), RFC 7748 4.1.
Result<QByteArray> montgomeryPoint(QByteArray edwards)
{
    edwards.back() = char(edwards.back() & 0x7f); // the sign of x
    const std::unique_ptr<BN_CTX, Deleter<BN_CTX_free>> context(BN_CTX_new());
    const NumberPtr y(BN_lebin2bn(bytes(edwards), kPointBytes, nullptr));
    const NumberPtr prime(BN_new());
    const NumberPtr u(BN_new());
    QByteArray point(kPointBytes, '\0');
    if (!context || !y || !prime || !u || !BN_set_bit(prime.get(), 255)
        || !BN_sub_word(prime.get(), 19)
        || !BN_mod_sub(u.get(), BN_value_one(), y.get(), prime.get(), context.get())
        || !BN_mod_inverse(u.get(), u.get(), prime.get(), context.get()) || !BN_add_word(y.get(), 1)
        || !BN_mod_mul(u.get(), u.get(), y.get(), prime.get(), context.get())
        || BN_bn2lebinpad(u.get(), bytes(point), kPointBytes) < 0) {
        return cryptoFailure();
    }
    return point;
}

Result<WrappingKey> ed25519Wrapping(
    const Result<Secret> &agreed, const AgeRecipient &recipient, QByteArrayView salt)
{
    constexpr QByteArrayView label = "age-encryption.org/v1/ssh-ed25519";
    if (!agreed) {
        return std::unexpected(agreed.error());
    }
    return hkdf("", recipient.publicKey(), label)
        .and_then([&](const Secret &tweak) { return x25519(tweak.reveal(), agreed->reveal()); })
        .and_then([&](const Secret &shared) { return hkdf(shared.reveal(), salt, label); })
        .transform([](const Secret &key) { return WrappingKey {key}; });
}

/// `secret` is empty for a public key.
Result<KeyPtr> rsaKey(const SshPublicKey &key, QByteArrayView secret)
{
    const auto number = [](QByteArrayView value) {
        return NumberPtr(BN_bin2bn(bytes(value), int(value.size()), BN_secure_new()));
    };
    const NumberPtr n = number(key.value);
    const NumberPtr e = number(key.exponent);
    const NumberPtr d = number(secret);
    const std::unique_ptr<OSSL_PARAM_BLD, Deleter<OSSL_PARAM_BLD_free>> builder(
        OSSL_PARAM_BLD_new());
    if (!n || !e || !d || !builder || !OSSL_PARAM_BLD_push_BN(builder.get(), "n", n.get())
        || !OSSL_PARAM_BLD_push_BN(builder.get(), "e", e.get())
        || (!secret.isEmpty() && !OSSL_PARAM_BLD_push_BN(builder.get(), "d", d.get()))) {
        return cryptoFailure();
    }
    const std::unique_ptr<OSSL_PARAM, Deleter<OSSL_PARAM_free>> parameters(
        OSSL_PARAM_BLD_to_param(builder.get()));
    return keyFrom("RSA", parameters.get());
}

/// Encrypts; with the private exponent, decrypts.
Result<QByteArray> oaep(QByteArrayView input, const SshPublicKey &key, QByteArrayView secret = {})
{
    return rsaKey(key, secret).and_then([&](const KeyPtr &rsa) -> Result<QByteArray> {
        const auto begin = secret.isEmpty() ? EVP_PKEY_encrypt_init : EVP_PKEY_decrypt_init;
        const auto apply = secret.isEmpty() ? EVP_PKEY_encrypt : EVP_PKEY_decrypt;
        const QByteArray label = QByteArray("age-encryption.org/v1/ssh-rsa").toHex();
        const KeyContextPtr context(EVP_PKEY_CTX_new(rsa.get(), nullptr));
        QByteArray output(key.value.size(), '\0');
        auto size = size_t(output.size());
        if (!context || begin(context.get()) != 1
            || EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_OAEP_PADDING) != 1
            || EVP_PKEY_CTX_set_rsa_oaep_md(context.get(), EVP_sha256()) != 1
            || EVP_PKEY_CTX_ctrl_str(context.get(), "rsa_oaep_label", label.constData()) != 1
            || apply(context.get(), bytes(output), &size, bytes(input), size_t(input.size()))
                != 1) {
            return cryptoFailure();
        }
        output.truncate(qsizetype(size));
        return output;
    });
}

} // namespace

Result<Stanza> wrapSsh(const Secret &fileKey, const AgeRecipient &recipient)
{
    const SshPublicKey key = *readSshPublicKey(recipient.publicKey());
    if (key.type == AgeKeyType::SshRsa) {
        return oaep(fileKey.reveal(), key).transform([&](const QByteArray &body) {
            return Stanza {{key.name, tagOf(recipient)}, body};
        });
    }
    const auto point = montgomeryPoint(key.value);
    const auto ephemeral = AgeIdentity::create();
    if (!point || !ephemeral) {
        return cryptoFailure();
    }
    const QByteArray &share = ephemeral->recipient().publicKey();
    return sealStanza({key.name, tagOf(recipient), encodeBase64(share)},
        ed25519Wrapping(
            x25519(ephemeral->privateKey().reveal(), *point), recipient, share + *point),
        fileKey);
}

Unwrapped unwrapSsh(const Stanza &stanza, const AgeIdentity &identity)
{
    const AgeRecipient &recipient = identity.recipient();
    const SshPublicKey key = *readSshPublicKey(recipient.publicKey());
    if (stanza.arguments.first() != key.name || stanza.arguments.value(1) != tagOf(recipient)) {
        return std::nullopt;
    }
    if (key.type == AgeKeyType::SshRsa) {
        auto fileKey = oaep(stanza.body, key, identity.privateKey().reveal());
        if (stanza.arguments.size() != 2 || !fileKey || fileKey->size() != kFileKeyBytes) {
            return damaged("header");
        }
        return Secret(std::move(*fileKey));
    }
    const QByteArray share = decodeBase64(stanza.arguments.last());
    const auto point = montgomeryPoint(key.value);
    if (stanza.arguments.size() != 3 || share.size() != kPointBytes || !point) {
        return damaged("header");
    }
    const auto agreed
        = digest(EVP_sha512(), {identity.privateKey().reveal()}).and_then([&](const Secret &hash) {
              return x25519(hash.reveal().first(kPointBytes), share);
          });
    return openStanza(stanza, ed25519Wrapping(agreed, recipient, share + *point));
}

} // namespace castello::age
