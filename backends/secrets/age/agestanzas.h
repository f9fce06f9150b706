// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/age/ageformat.h"

#include <optional>

/// How a file key is wrapped for each type of key. Private to this folder.
namespace castello::age {

constexpr qsizetype kFileKeyBytes = 16;
constexpr qsizetype kPointBytes = 32;

/// The file key from a stanza, nothing when the stanza is for somebody else.
using Unwrapped = Result<std::optional<Secret>>;

// agestanzas.cpp
[[nodiscard]] Result<Stanza> wrapFileKey(const Secret &fileKey, const AgeRecipient &recipient);
[[nodiscard]] Unwrapped unwrapFileKey(const Stanza &stanza, const AgeIdentity &identity);

struct WrappingKey
{
    Secret key;
    QByteArray nonce = QByteArray(12, '\0'); ///< each key is used once
};
[[nodiscard]] Result<Stanza> sealStanza(
    const QByteArrayList &arguments, const Result<WrappingKey> &wrapping, const Secret &fileKey);
/// A key that could not be agreed on, and a body of the wrong size, are damage.
[[nodiscard]] Unwrapped openStanza(const Stanza &stanza, const Result<WrappingKey> &wrapping);

// agepostquantum.cpp
constexpr qsizetype kPostQuantumKeyBytes = 1184 + kPointBytes;
[[nodiscard]] Result<QByteArray> postQuantumPublicKey(const Secret &seed);
[[nodiscard]] Result<Stanza> wrapPostQuantum(const Secret &fileKey, const AgeRecipient &recipient);
[[nodiscard]] Unwrapped unwrapPostQuantum(const Stanza &stanza, const AgeIdentity &identity);

// agessh.cpp
[[nodiscard]] Result<Stanza> wrapSsh(const Secret &fileKey, const AgeRecipient &recipient);
[[nodiscard]] Unwrapped unwrapSsh(const Stanza &stanza, const AgeIdentity &identity);

} // namespace castello::age
