// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/agelongfile.h"

#include "backends/secrets/age/ageformat.h"
#include "backends/secrets/primitives.h"

namespace castello {

using namespace age;

namespace {

/// A hundred recipients have one of twelve thousand bytes.
constexpr qint64 kLongestHeader = 1 << 20; ///< a post-quantum recipient takes 1.5 KiB

} // namespace

class AgeWriter::Parts
{
public:
    ~Parts() { wipe(waiting); }

    ChunkCipher cipher;
    QByteArray ready; ///< the beginning of the file, until it is taken
    QByteArray waiting; ///< plaintext: the last chunk is sealed otherwise, so one is kept back
};

AgeWriter::AgeWriter(std::unique_ptr<Parts> parts)
    : m_parts(std::move(parts))
{ }
AgeWriter::AgeWriter(AgeWriter &&) noexcept = default;
AgeWriter::~AgeWriter() = default;

Result<AgeWriter> AgeWriter::create(const QList<AgeRecipient> &recipients)
{
    const auto beginning = beginFile(recipients);
    const auto nonce = openssl::randomBytes(kPayloadNonceBytes);
    if (!beginning || !nonce) {
        return std::unexpected(beginning ? nonce.error() : beginning.error());
    }
    return ChunkCipher::create(beginning->fileKey, *nonce)
        .transform([&](const ChunkCipher &cipher) {
            auto parts = std::unique_ptr<Parts>(
                new Parts {cipher, beginning->header + *nonce, QByteArray()});
            parts->waiting.reserve(2 * kChunkBytes); // once, so that no copy stays behind
            return AgeWriter(std::move(parts));
        });
}

Result<QByteArray> AgeWriter::add(QByteArrayView plaintext)
{
    QByteArray sealed = std::exchange(m_parts->ready, {});
    QByteArray &waiting = m_parts->waiting;
    while (!plaintext.isEmpty()) {
        if (waiting.size() == kChunkBytes) {
            const auto chunk = m_parts->cipher.seal(waiting, false);
            if (!chunk) {
                return chunk;
            }
            sealed += *chunk;
            waiting.resize(0);
        }
        const qsizetype size = std::min(kChunkBytes - waiting.size(), plaintext.size());
        waiting += plaintext.first(size);
        plaintext = plaintext.sliced(size);
    }
    return sealed;
}

Result<QByteArray> AgeWriter::finish()
{
    return m_parts->cipher.seal(m_parts->waiting, true).transform([this](const QByteArray &chunk) {
        return std::exchange(m_parts->ready, {}) + chunk;
    });
}

class AgeReader::Parts
{
public:
    QIODevice *file;
    ChunkCipher cipher;
    bool hasEnded = false;
};

AgeReader::AgeReader(std::unique_ptr<Parts> parts)
    : m_parts(std::move(parts))
{ }
AgeReader::AgeReader(AgeReader &&) noexcept = default;
AgeReader::~AgeReader() = default;

Result<AgeReader> AgeReader::open(QIODevice *file, const QList<AgeIdentity> &identities)
{
    const QByteArray beginning = file->peek(kLongestHeader);
    const auto header = parseHeader(beginning);
    if (!header) {
        return std::unexpected(header.error());
    }
    const auto fileKey = openHeader(*header, identities);
    if (!fileKey) {
        return std::unexpected(fileKey.error());
    }
    const qint64 size = beginning.size() - header->payload.size();
    if (file->skip(size) != size || header->payload.size() < kPayloadNonceBytes) {
        return damaged("header");
    }
    return ChunkCipher::create(*fileKey, file->read(kPayloadNonceBytes))
        .transform([file](const ChunkCipher &cipher) {
            return AgeReader(std::unique_ptr<Parts>(new Parts {file, cipher}));
        });
}

Result<Secret> AgeReader::next()
{
    if (m_parts->hasEnded) {
        return Secret();
    }
    const QByteArray sealed = m_parts->file->read(kChunkBytes + openssl::kTagBytes);
    m_parts->hasEnded = m_parts->file->atEnd();
    return m_parts->cipher.open(sealed, m_parts->hasEnded);
}

} // namespace castello
