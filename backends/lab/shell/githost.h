// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/flux/gitsource.h"

namespace castello::lab {

/// The lab's Git server: bare repositories in a folder, which a rehearsal writes to directly and
/// the lab's clusters read from. Whoever they belong to, they stay when a cluster goes.
class GitHost final : public GitSource
{
public:
    explicit GitHost(QString folder);

    /// An empty repository behind the remote, unless there is one. Returns what is wrong; empty =
    /// nothing.
    [[nodiscard]] QString addRepository(const QString &remote) const;

    [[nodiscard]] std::expected<QString, QString> tip(
        const QString &url, const QString &branch) const override;
    [[nodiscard]] QMap<QString, QByteArray> files(
        const QString &url, const QString &commit) const override;
    [[nodiscard]] bool commit(const QString &url,
        const QString &branch,
        const QMap<QString, QByteArray> &changed,
        qint64 secondsSinceEpoch) const override;

    /// Clusters are refused until their key is registered: what a person forgets at first.
    bool refusesKeys = false;

private:
    QString m_folder;
};

} // namespace castello::lab
