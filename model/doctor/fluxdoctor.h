// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"

#include <QMap>
#include <QStringList>

#include <chrono>

/// What would go wrong, or slowly, if a new cluster started from a Flux repository.

namespace castello {

struct FluxFinding
{
    /// Its subject is the Kustomization that it is about, its position in `file`.
    Diagnostic diagnostic;
    QString file;
};

/// When an application answers, from the moment at which Flux has read the repository. An estimate.
struct FluxForecast
{
    QString name; ///< of its Kustomization or release
    std::chrono::seconds time {0};
    QStringList path; ///< what it waits for longest, in their order
    friend bool operator==(const FluxForecast &, const FluxForecast &) = default;
};

struct FluxExamination
{
    QString folder;
    int kustomizations = 0;
    int releases = 0;
    QStringList unread; ///< Kustomizations whose objects lie elsewhere
    QList<FluxFinding> findings; ///< the gravest first
    QList<FluxForecast> forecasts; ///< the latest first; none where there is a cycle
    QStringList hostNames; ///< of its Ingresses and routes, sorted; not those that charts create
};

/// `files` by path; `folder`: one of clusterFolders (fluxunits.h).
[[nodiscard]] FluxExamination examineFlux(
    const QMap<QString, QByteArray> &files, const QString &folder);

} // namespace castello
