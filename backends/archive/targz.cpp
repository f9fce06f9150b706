// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/archive/targz.h"

#include "backends/archive/gzip.h"
#include "model/secrets/secret.h"

namespace castello {

namespace {

constexpr qsizetype kBlock = 512;

/// One file of a ustar archive. Source: POSIX.1 pax.
QByteArray tarOf(const QByteArray &name, const QByteArray &content)
{
    QByteArray header(kBlock, '\0');
    const auto put = [&header](qsizetype at, const QByteArray &text) {
        header.replace(at, text.size(), text);
    };
    put(0, name);
    put(100, "0000600");
    put(108, "0000000");
    put(116, "0000000");
    put(124, QByteArray::number(content.size(), 8).rightJustified(11, '0'));
    put(136, "00000000000");
    put(148, "        "); // the sum is made with blanks in its own place
    put(156, "0");
    put(257,
        QByteArrayLiteral("ustar\0"
                          "00"));
    uint sum = 0;
    for (const char byte : std::as_const(header)) {
        sum += static_cast<uchar>(byte);
    }
    put(148, QByteArray::number(sum, 8).rightJustified(6, '0') + QByteArrayLiteral("\0 "));
    const qsizetype padding = (kBlock - content.size() % kBlock) % kBlock;
    return header + content + QByteArray(padding, '\0');
}

} // namespace

QByteArray tarGzOf(const QMap<QByteArray, QByteArray> &files)
{
    QByteArray tar;
    for (const auto &[name, content] : files.asKeyValueRange()) {
        tar += tarOf(name, content);
    }
    tar.append(2 * kBlock, '\0');
    const QByteArray archive = gzipOf(tar);
    wipe(tar);
    return archive;
}

} // namespace castello
