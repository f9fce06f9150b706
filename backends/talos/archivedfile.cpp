// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/archivedfile.h"

#include "model/secrets/secret.h"

#include <QCoreApplication>

#include <algorithm>
#include <optional>
#include <zlib.h>

namespace castello {

namespace {

constexpr qsizetype kTarBlock = 512;
constexpr qsizetype kUnpackedAtOnce = 64 * 1024;

std::unexpected<Error> brokenArchive(const char *detail)
{
    return failure(ErrorCode::Unexpected,
        QCoreApplication::translate(
            "castello::Talos", "The machine sent an archive that cannot be read; try again."),
        QString::fromLatin1(detail));
}

// A number of a tar header: octal digits, then a NUL or a blank.
std::optional<qint64> octal(QByteArrayView field)
{
    qint64 value = 0;
    qsizetype digits = 0;
    for (const char c : field.trimmed()) {
        if (c == '\0') {
            break;
        }
        if (c < '0' || c > '7' || ++digits > 11) {
            return std::nullopt;
        }
        value = value * 8 + (c - '0');
    }
    return digits > 0 ? std::optional(value) : std::nullopt;
}

// Sum of all bytes with the checksum's own field as blanks.
bool hasRightChecksum(QByteArrayView header)
{
    qint64 sum = 0;
    for (qsizetype i = 0; i < kTarBlock; ++i) {
        sum += i >= 148 && i < 156 ? ' ' : uchar(header[i]);
    }
    return octal(header.sliced(148, 8)) == sum;
}

} // namespace

class ArchivedFile::Parts
{
public:
    Parts(QByteArray name, TakePiece take)
        : m_name(std::move(name))
        , m_take(std::move(take))
    {
        inflateInit2(&m_stream, 16 + MAX_WBITS); // 16: a gzip header, and nothing else
    }
    ~Parts()
    {
        inflateEnd(&m_stream);
        wipe(m_plain);
    }
    Parts(const Parts &) = delete;
    Parts &operator=(const Parts &) = delete;

    Result<void> unpack(QByteArrayView packed);
    [[nodiscard]] Result<void> finish() const;

private:
    Result<void> readTar(QByteArrayView plain);
    Result<void> readHeader();

    QByteArray m_name;
    TakePiece m_take;
    z_stream m_stream {};
    QByteArray m_plain {kUnpackedAtOnce, Qt::Uninitialized};
    QByteArray m_header; ///< what came of it
    qint64 m_content = 0; ///< that is still to come of the member
    qint64 m_padding = 0; ///< behind it
    bool m_isWanted = false; ///< the member
    bool m_wasFound = false;
    bool m_hasEnded = false; ///< the tar
    bool m_isUnpacked = false; ///< the gzip
};

Result<void> ArchivedFile::Parts::unpack(QByteArrayView packed)
{
    m_stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(packed.data()));
    m_stream.avail_in = uInt(packed.size());
    while (!m_isUnpacked) {
        m_stream.next_out = reinterpret_cast<Bytef *>(m_plain.data());
        m_stream.avail_out = uInt(m_plain.size());
        const int end = inflate(&m_stream, Z_NO_FLUSH);
        if (end != Z_OK && end != Z_STREAM_END && end != Z_BUF_ERROR) {
            return brokenArchive("gzip");
        }
        m_isUnpacked = end == Z_STREAM_END;
        const qsizetype size = m_plain.size() - qsizetype(m_stream.avail_out);
        if (auto read = readTar(QByteArrayView(m_plain).first(size)); !read) {
            return read;
        }
        if (size == 0 || (m_stream.avail_in == 0 && m_stream.avail_out > 0)) {
            break; // all of it is unpacked
        }
    }
    return {};
}

Result<void> ArchivedFile::Parts::readTar(QByteArrayView plain)
{
    while (!plain.isEmpty() && !m_hasEnded) {
        if (m_content > 0) {
            const QByteArrayView piece = plain.first(std::min<qint64>(m_content, plain.size()));
            if (m_isWanted) {
                if (auto taken = m_take(piece); !taken) {
                    return taken;
                }
            }
            m_content -= piece.size();
            plain = plain.sliced(piece.size());
        } else if (m_padding > 0) {
            const qint64 skipped = std::min<qint64>(m_padding, plain.size());
            m_padding -= skipped;
            plain = plain.sliced(skipped);
        } else {
            const qsizetype size = std::min(kTarBlock - m_header.size(), plain.size());
            m_header += plain.first(size);
            plain = plain.sliced(size);
            if (m_header.size() == kTarBlock) {
                if (auto read = readHeader(); !read) {
                    return read;
                }
            }
        }
    }
    return {};
}

Result<void> ArchivedFile::Parts::readHeader()
{
    const QByteArray header = std::exchange(m_header, {});
    m_hasEnded = header.front() == '\0'; // two empty blocks end an archive
    if (m_hasEnded) {
        return {};
    }
    const auto size = octal(QByteArrayView(header).sliced(124, 12));
    if (!size || !hasRightChecksum(header)) {
        return brokenArchive("tar header");
    }
    m_content = *size;
    m_padding = (kTarBlock - *size % kTarBlock) % kTarBlock;
    const QByteArrayView name = QByteArrayView(header).first(qstrnlen(header.data(), 100));
    const bool isFile = header[156] == '0' || header[156] == '\0';
    m_isWanted = isFile && !m_wasFound && name == m_name;
    m_wasFound = m_wasFound || m_isWanted;
    return {};
}

Result<void> ArchivedFile::Parts::finish() const
{
    if (!m_isUnpacked) {
        return brokenArchive("gzip ends early");
    }
    if (m_content > 0 || !m_header.isEmpty()) {
        return brokenArchive("tar ends early");
    }
    if (!m_wasFound) {
        return brokenArchive("no such file");
    }
    return {};
}

ArchivedFile::ArchivedFile(QByteArray name, TakePiece take)
    : m_parts(std::make_unique<Parts>(std::move(name), std::move(take)))
{ }

ArchivedFile::ArchivedFile(ArchivedFile &&) noexcept = default;
ArchivedFile::~ArchivedFile() = default;

Result<void> ArchivedFile::add(QByteArrayView packed)
{
    return m_parts->unpack(packed);
}

Result<void> ArchivedFile::finish() const
{
    return m_parts->finish();
}

} // namespace castello
