// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>

#include <expected>

namespace castello::lab {

/// Git servers as a cluster sees them.
class GitSource
{
public:
    GitSource() = default;
    GitSource(const GitSource &) = delete;
    GitSource &operator=(const GitSource &) = delete;
    virtual ~GitSource() = default;

    /// The commit that a branch is at. The error is what a Git client says.
    [[nodiscard]] virtual std::expected<QString, QString> tip(
        const QString &url, const QString &branch) const
        = 0;
    /// The files of a commit that `tip` gave, by path.
    [[nodiscard]] virtual QMap<QString, QByteArray> files(
        const QString &url, const QString &commit) const
        = 0;
    /// Commits these files on top of the branch, as Flux. Returns whether that worked.
    [[nodiscard]] virtual bool commit(const QString &url,
        const QString &branch,
        const QMap<QString, QByteArray> &changed,
        qint64 secondsSinceEpoch) const
        = 0;
};

} // namespace castello::lab
