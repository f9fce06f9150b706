// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QMap>
#include <QString>

namespace castello {

/// A kind that Kubernetes no longer serves under an API version.
struct RemovedApi
{
    QString apiVersion;
    QString kind;
    int minor = 0; ///< of the first Kubernetes 1.x without it
    QString successor {}; ///< API version that serves the same objects; empty = they are lost
    friend bool operator==(const RemovedApi &, const RemovedApi &) = default;
};

struct RemovedApiUse
{
    RemovedApi api;
    QString place; ///< `FILE:LINE` in Git, `NAMESPACE/NAME` in the cluster
    bool isInGit = false;
    friend bool operator==(const RemovedApiUse &, const RemovedApiUse &) = default;
};

/// Those that Kubernetes `from` has and `to` has not; without `from`, all that `to` has lost.
[[nodiscard]] QList<RemovedApi> apisRemovedBetween(QStringView from, QStringView to);

/// The documents of a repository's YAML files that are of one of them.
[[nodiscard]] QList<RemovedApiUse> findInFiles(
    const QList<RemovedApi> &apis, const QMap<QString, QByteArray> &files);

} // namespace castello
