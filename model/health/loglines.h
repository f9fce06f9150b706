// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/printable.h"

#include <QByteArray>
#include <QHash>
#include <QStringList>

#include <deque>

namespace castello {

/// Whose log.
struct LogSource
{
    enum class Kind { Kernel, Service, Container };
    Kind kind = Kind::Kernel;
    QString machine {};
    QString name {}; ///< of the service or container
    QString space {};
    QString pod {};
    QString containerId {}; ///< for Talos, which keeps several containers of one name

    /// `worker-1`, `worker-1/kubelet`, `blog/blog-5d8f-x7k2p/blog`
    [[nodiscard]] QString toString() const;

    friend bool operator==(const LogSource &, const LogSource &) = default;
};

/// Turns `2026-01-05T10:00:00.1234Z stderr F text` into `2026-01-05T10:00:00Z text`. Source: the
/// kubelet's CRI log format; Go's RFC3339Nano drops trailing zeros.
[[nodiscard]] QString withPlainTime(QString line);

/// Makes printable lines of a log that comes in pieces, and over several connections.
class LogLines
{
public:
    static constexpr qsizetype kLongestLine = 16 * 1024; ///< bytes; a longer one is broken there
    static constexpr size_t kRemembered = 20'000; ///< lines; more than the kernel keeps

    /// The lines that these bytes complete.
    [[nodiscard]] QStringList take(QByteArrayView bytes);
    /// The log has ended: a last line without its line break.
    [[nodiscard]] QStringList finish();
    /// The connection broke, and the next one begins with the log's tail: lines that were given
    /// already are dropped, up to the first new one.
    void beginAgain();

private:
    void give(QByteArrayView line, QStringList &lines);

    QByteArray m_rest;
    std::deque<size_t> m_given; ///< hashes
    QHash<size_t, int> m_expectedAgain;
};

} // namespace castello
