// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/secrets/secret.h"

#include <QList>

namespace castello {

enum class AgeKeyType {
    X25519, ///< `age1…`, `AGE-SECRET-KEY-1…`
    PostQuantum, ///< ML-KEM-768 with X25519: `age1pq1…`, `AGE-SECRET-KEY-PQ-1…`
    SshEd25519,
    SshRsa,
};

/// Whom a file is encrypted to. Tag and plugin recipients are refused by name.
class AgeRecipient
{
public:
    /// Errors: InvalidInput. An identity given by mistake is not repeated in the message.
    [[nodiscard]] static Result<AgeRecipient> parse(QStringView text);

    /// An SSH key keeps its comment, as in the files that SOPS writes.
    [[nodiscard]] QString toString() const { return m_text; }
    [[nodiscard]] AgeKeyType type() const { return m_type; }
    /// Of an SSH key its wire form.
    [[nodiscard]] const QByteArray &publicKey() const { return m_publicKey; }

    friend bool operator==(const AgeRecipient &a, const AgeRecipient &b)
    {
        return a.m_publicKey == b.m_publicKey;
    }

private:
    friend class AgeIdentity;
    [[nodiscard]] static AgeRecipient of(AgeKeyType type, const QByteArray &publicKey);

    AgeKeyType m_type = AgeKeyType::X25519;
    QByteArray m_publicKey;
    QString m_text;
};

/// Who can open a file.
class AgeIdentity
{
public:
    /// Precondition: no SSH type. Errors: InvalidInput where OpenSSL is too old for the type.
    [[nodiscard]] static Result<AgeIdentity> create(AgeKeyType type = AgeKeyType::X25519);
    /// A line of age's, or an OpenSSH private key without a passphrase.
    /// Errors: InvalidInput, which never repeats the text.
    [[nodiscard]] static Result<AgeIdentity> parse(const Secret &text);
    /// The identities of a key file: one a line, or one SSH key; blank lines and those that begin
    /// with # are skipped. Errors: InvalidInput when a line is none, or when there is none at all.
    [[nodiscard]] static Result<QList<AgeIdentity>> parseFile(const Secret &text);

    [[nodiscard]] const AgeRecipient &recipient() const { return m_recipient; }
    [[nodiscard]] Secret toText() const { return m_text; }
    /// A scalar, a seed, or RSA's private exponent.
    [[nodiscard]] const Secret &privateKey() const { return m_privateKey; }

private:
    [[nodiscard]] static Result<AgeIdentity> of(AgeKeyType type, Secret privateKey);

    Secret m_privateKey;
    Secret m_text;
    AgeRecipient m_recipient;
};

} // namespace castello
