// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/archive/gzip.h"

#include <zlib.h>

namespace castello {

namespace {

constexpr int kGzipWindow = 16 + MAX_WBITS; ///< with gzip's head and sum

z_stream streamBetween(const QByteArray &from, QByteArray &to)
{
    z_stream stream {};
    stream.next_in = reinterpret_cast<const Bytef *>(from.constData());
    stream.avail_in = uInt(from.size());
    stream.next_out = reinterpret_cast<Bytef *>(to.data());
    stream.avail_out = uInt(to.size());
    return stream;
}

} // namespace

QByteArray gzipOf(const QByteArray &bytes)
{
    constexpr qsizetype kFrame = 18;
    QByteArray archive(qsizetype(compressBound(uLong(bytes.size()))) + kFrame, Qt::Uninitialized);
    z_stream stream = streamBetween(bytes, archive);
    deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, kGzipWindow, 8, Z_DEFAULT_STRATEGY);
    deflate(&stream, Z_FINISH);
    archive.resize(qsizetype(stream.total_out));
    deflateEnd(&stream);
    return archive;
}

std::optional<QByteArray> gunzipped(const QByteArray &archive, qsizetype limit)
{
    QByteArray bytes(limit, Qt::Uninitialized);
    z_stream stream = streamBetween(archive, bytes);
    const bool isWhole
        = inflateInit2(&stream, kGzipWindow) == Z_OK && inflate(&stream, Z_FINISH) == Z_STREAM_END;
    const auto size = qsizetype(stream.total_out);
    inflateEnd(&stream);
    return isWhole ? std::optional(bytes.first(size)) : std::nullopt;
}

} // namespace castello
