// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/agekeys.h"

#include "backends/secrets/age/agestanzas.h"
#include "backends/secrets/age/bech32.h"
#include "backends/secrets/age/sshwire.h"
#include "backends/secrets/primitives.h"
#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kKeyBytes = 32;
const QByteArray kRecipientPrefix = "age"_ba;
const QByteArray kIdentityPrefix = "age-secret-key-"_ba;
const QByteArray kPostQuantumRecipient = "age1pq"_ba;
const QByteArray kPostQuantumIdentity = "age-secret-key-pq-"_ba;

std::unexpected<Error> refusal(const QString &message)
{
    return failure(ErrorCode::InvalidInput, message);
}

bool isPem(const Secret &text)
{
    return text.reveal().trimmed().startsWith("-----BEGIN");
}

/// Why a recipient of another kind cannot be used.
QString explainRecipient(QStringView text, const QByteArray &prefix)
{
    if (text.contains("AGE-"_L1, Qt::CaseInsensitive) || text.contains("PRIVATE KEY"_L1)) {
        return Text::tr(
            "this is a private age identity; give the public recipient, which begins with age1");
    }
    if (prefix == "age1tag" || prefix == "age1tagpq") {
        return Text::tr(
            "hardware recipients (%1…) are not supported; use an X25519 recipient (age1…)")
            .arg(QString::fromLatin1(prefix + '1'));
    }
    if (prefix.startsWith("age1") && prefix != kPostQuantumRecipient) {
        return Text::tr(
            "recipients of the age plugin %1 are not supported; use an X25519 recipient (age1…)")
            .arg(QString::fromLatin1(prefix.sliced(4)));
    }
    return Text::tr("“%1” is not an age recipient; copy the whole line that begins with age1")
        .arg(text);
}

QString explainIdentity(const QByteArray &prefix)
{
    if (prefix.startsWith("age-plugin-")) {
        return Text::tr("identities of age plugins are not supported; use an X25519 identity");
    }
    if (prefix == kRecipientPrefix || prefix == kPostQuantumRecipient) {
        return Text::tr("this is a public age recipient; give the identity, which begins with "
                        "AGE-SECRET-KEY-1");
    }
    return Text::tr(
        "this is not an age identity; copy the whole line that begins with AGE-SECRET-KEY-1");
}

} // namespace

AgeRecipient AgeRecipient::of(AgeKeyType type, const QByteArray &publicKey)
{
    AgeRecipient recipient;
    recipient.m_type = type;
    recipient.m_publicKey = publicKey;
    recipient.m_text = QString::fromLatin1(type == AgeKeyType::X25519
            ? encodeBech32({kRecipientPrefix, publicKey})
            : type == AgeKeyType::PostQuantum
            ? encodeBech32({kPostQuantumRecipient, publicKey})
            : age::readSshPublicKey(publicKey)->name + ' ' + publicKey.toBase64());
    return recipient;
}

Result<AgeRecipient> AgeRecipient::parse(QStringView text)
{
    if (text.startsWith("ssh-"_L1)) {
        const QByteArray wire = QByteArray::fromBase64(text.split(u' ').value(1).toLatin1());
        return age::readSshPublicKey(wire).transform([&](const age::SshPublicKey &key) {
            AgeRecipient recipient = of(key.type, wire);
            recipient.m_text = text.toString();
            return recipient;
        });
    }
    const auto [prefix, key] = decodeBech32(text.toLatin1()).value_or(Bech32());
    if (prefix == kRecipientPrefix && key.size() == kKeyBytes) {
        return of(AgeKeyType::X25519, key);
    }
    if (prefix == kPostQuantumRecipient && key.size() == age::kPostQuantumKeyBytes) {
        return of(AgeKeyType::PostQuantum, key);
    }
    return refusal(explainRecipient(text, prefix));
}

Result<AgeIdentity> AgeIdentity::create(AgeKeyType type)
{
    return openssl::randomBytes(kKeyBytes).and_then(
        [type](QByteArray random) { return of(type, Secret(std::move(random))); });
}

Result<AgeIdentity> AgeIdentity::of(AgeKeyType type, Secret privateKey)
{
    const bool isClassic = type == AgeKeyType::X25519;
    const auto publicKey = isClassic ? openssl::x25519PublicKey(privateKey.reveal())
                                     : age::postQuantumPublicKey(privateKey);
    if (!publicKey) {
        return std::unexpected(publicKey.error());
    }
    Bech32 text {
        isClassic ? kIdentityPrefix : kPostQuantumIdentity, privateKey.reveal().toByteArray()};
    AgeIdentity identity;
    identity.m_text = Secret(encodeBech32(text).toUpper());
    wipe(text.data);
    identity.m_privateKey = std::move(privateKey);
    identity.m_recipient = AgeRecipient::of(type, *publicKey);
    return identity;
}

Result<AgeIdentity> AgeIdentity::parse(const Secret &text)
{
    if (isPem(text)) {
        return age::readSshPrivateKey(text.reveal().trimmed())
            .transform([&text](const age::SshPrivateKey &key) {
                AgeIdentity identity;
                identity.m_text = text;
                identity.m_privateKey = key.value;
                identity.m_recipient = AgeRecipient::of(key.type, key.publicKey);
                return identity;
            });
    }
    auto [prefix, key] = decodeBech32(text.reveal()).value_or(Bech32());
    if ((prefix != kIdentityPrefix && prefix != kPostQuantumIdentity) || key.size() != kKeyBytes) {
        return refusal(explainIdentity(prefix));
    }
    return of(prefix == kIdentityPrefix ? AgeKeyType::X25519 : AgeKeyType::PostQuantum,
        Secret(std::move(key)));
}

Result<QList<AgeIdentity>> AgeIdentity::parseFile(const Secret &text)
{
    if (isPem(text)) {
        return parse(text).transform([](const AgeIdentity &only) { return QList {only}; });
    }
    QList<AgeIdentity> identities;
    QByteArrayView rest = text.reveal();
    for (int number = 1; !rest.isEmpty(); ++number) {
        const qsizetype end = rest.indexOf('\n');
        const QByteArrayView line = rest.first(end < 0 ? rest.size() : end).trimmed();
        rest = end < 0 ? QByteArrayView() : rest.sliced(end + 1);
        if (line.isEmpty() || line.startsWith('#')) {
            continue;
        }
        auto identity = parse(Secret(line.toByteArray()));
        if (!identity) {
            return std::unexpected(std::move(identity).error().within(
                Text::tr("line %1 of the age keys").arg(number)));
        }
        identities.append(std::move(*identity));
    }
    if (identities.isEmpty()) {
        return refusal(Text::tr(
            "there is no age identity in the text; give a line that begins with AGE-SECRET-KEY-1"));
    }
    return identities;
}

} // namespace castello
