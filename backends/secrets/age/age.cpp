// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/age.h"

#include "backends/secrets/age/ageformat.h"
#include "backends/secrets/age/agestanzas.h"
#include "backends/secrets/primitives.h"
#include "model/base/text.h"

#include <QRegularExpression>

#include <functional>
#include <optional>

namespace castello {

using namespace age;
using namespace openssl;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSaltBytes = 16;
constexpr int kHighestWorkFactor = 22;

const QByteArray kScryptSalt = "age-encryption.org/v1/scrypt"_ba;

Result<WrappingKey> scryptWrapKey(const Secret &passphrase, const QByteArray &salt, int workFactor)
{
    return scrypt(passphrase.reveal(), kScryptSalt + salt, workFactor)
        .transform([](const Secret &key) { return WrappingKey {key}; });
}

Unwrapped unwrapScrypt(const Stanza &stanza, const Secret &passphrase)
{
    static const QRegularExpression decimal(u"\\A[1-9][0-9]?\\z"_s);
    if (stanza.arguments.first() != "scrypt") {
        return std::nullopt;
    }
    const bool hasArguments = stanza.arguments.size() == 3;
    const QByteArray salt = hasArguments ? decodeBase64(stanza.arguments[1]) : QByteArray();
    const QString factor = hasArguments ? QString::fromLatin1(stanza.arguments[2]) : QString();
    if (salt.size() != kSaltBytes || !decimal.match(factor).hasMatch()
        || factor.toInt() > kHighestWorkFactor) {
        return damaged("header");
    }
    const auto key = scryptWrapKey(passphrase, salt, factor.toInt());
    if (!key) {
        return std::unexpected(key.error());
    }
    return openStanza(stanza, key);
}

Result<Secret> newFileKey()
{
    return randomBytes(kFileKeyBytes).transform([](QByteArray key) {
        return Secret(std::move(key));
    });
}

Result<QByteArray> headerMac(const Secret &fileKey, QByteArrayView authenticated)
{
    return hkdf(fileKey.reveal(), {}, "header").and_then([authenticated](const Secret &key) {
        return hmacSha256(key.reveal(), authenticated);
    });
}

Result<QByteArray> writeHeader(const Secret &fileKey, const QList<Stanza> &stanzas)
{
    const QByteArray header = writeStanzas(stanzas);
    return headerMac(fileKey, header).transform([&header](const QByteArray &mac) {
        return header + ' ' + encodeBase64(mac) + '\n';
    });
}

Result<QByteArray> writeFile(const Beginning &beginning, QByteArrayView plaintext)
{
    return sealPayload(beginning.fileKey, plaintext)
        .transform([&beginning](const QByteArray &payload) {
            return encodeArmor(beginning.header + payload);
        });
}

using Unwrap = std::function<Unwrapped(const Stanza &)>;

/// The file key, which `unwrap` finds. Errors: PermissionDenied with `closed` when it does not.
Result<Secret> findFileKey(const Header &header, const Unwrap &unwrap, const QString &closed)
{
    const bool hasScrypt = std::ranges::any_of(
        header.stanzas, [](const Stanza &stanza) { return stanza.arguments.first() == "scrypt"; });
    if (hasScrypt && header.stanzas.size() > 1) {
        return damaged("header");
    }
    for (const Stanza &stanza : header.stanzas) {
        const auto fileKey = unwrap(stanza);
        if (!fileKey) {
            return std::unexpected(fileKey.error());
        }
        if (!*fileKey) {
            continue;
        }
        const auto mac = headerMac(**fileKey, header.authenticated);
        if (!mac || Secret(*mac) != Secret(header.mac)) {
            return damaged("MAC");
        }
        return **fileKey;
    }
    return failure(ErrorCode::PermissionDenied, closed);
}

Result<Secret> readFile(
    QByteArrayView file, const std::function<Result<Secret>(const Header &)> &fileKeyOf)
{
    Result<QByteArray> binary = isArmored(file) ? decodeArmor(file) : file.toByteArray();
    if (!binary) {
        return std::unexpected(std::move(binary).error());
    }
    const auto header = parseHeader(*binary);
    if (!header) {
        return std::unexpected(header.error());
    }
    return fileKeyOf(*header).and_then(
        [&header](const Secret &fileKey) { return openPayload(fileKey, header->payload); });
}

} // namespace

Result<Beginning> age::beginFile(const QList<AgeRecipient> &recipients)
{
    if (recipients.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("there is no recipient to encrypt for; specify at least one age recipient "
                     "(public key)"));
    }
    const auto fileKey = newFileKey();
    if (!fileKey) {
        return std::unexpected(fileKey.error());
    }
    QList<Stanza> stanzas;
    for (const AgeRecipient &recipient : recipients) {
        const auto stanza = wrapFileKey(*fileKey, recipient);
        if (!stanza) {
            return std::unexpected(stanza.error());
        }
        stanzas.append(*stanza);
    }
    return writeHeader(*fileKey, stanzas).transform([&fileKey](const QByteArray &header) {
        return Beginning {*fileKey, header};
    });
}

Result<Secret> age::openHeader(const Header &header, const QList<AgeIdentity> &identities)
{
    const auto unwrap = [&identities](const Stanza &stanza) -> Unwrapped {
        for (const AgeIdentity &identity : identities) {
            if (auto fileKey = unwrapFileKey(stanza, identity); !fileKey || *fileKey) {
                return fileKey;
            }
        }
        return std::nullopt;
    };
    return findFileKey(header,
        unwrap,
        Text::tr("none of the %n age identities can decrypt the file; ask one of its recipients to "
                 "add you",
            nullptr,
            int(identities.size())));
}

Result<QByteArray> encryptAge(QByteArrayView plaintext, const QList<AgeRecipient> &recipients)
{
    return beginFile(recipients).and_then([plaintext](const Beginning &beginning) {
        return writeFile(beginning, plaintext);
    });
}

Result<Secret> decryptAge(QByteArrayView file, const QList<AgeIdentity> &identities)
{
    return readFile(
        file, [&identities](const Header &header) { return openHeader(header, identities); });
}

Result<QByteArray> encryptWithPassphrase(
    QByteArrayView plaintext, const Secret &passphrase, int workFactor)
{
    if (passphrase.isEmpty()) {
        return failure(
            ErrorCode::InvalidInput, Text::tr("the passphrase is empty; enter a passphrase"));
    }
    const auto fileKey = newFileKey();
    const auto salt = randomBytes(kSaltBytes);
    if (!fileKey || !salt) {
        return cryptoFailure();
    }
    return sealStanza({"scrypt"_ba, encodeBase64(*salt), QByteArray::number(workFactor)},
        scryptWrapKey(passphrase, *salt, workFactor),
        *fileKey)
        .and_then([&](const Stanza &stanza) { return writeHeader(*fileKey, {stanza}); })
        .and_then(
            [&](const QByteArray &header) { return writeFile({*fileKey, header}, plaintext); });
}

Result<Secret> decryptWithPassphrase(QByteArrayView file, const Secret &passphrase)
{
    const auto unwrap
        = [&passphrase](const Stanza &stanza) { return unwrapScrypt(stanza, passphrase); };
    return readFile(file, [&unwrap](const Header &header) {
        return findFileKey(header,
            unwrap,
            Text::tr("the passphrase does not decrypt the file; check it and try again"));
    });
}

} // namespace castello
