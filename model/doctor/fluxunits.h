// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/doctor/knowncharts.h"
#include "model/generate/flux/manifestfolder.h"

/// A Flux repository, anybody's, as what Flux reconciles. Patches are not applied.

namespace castello {

/// A Kustomization or a HelmRelease.
struct FluxUnit
{
    bool isRelease = false;
    QString space;
    QString name;
    Manifest manifest; ///< its own
    qsizetype parent = -1; ///< the Kustomization that applies it
    QStringList dependsOn; ///< `NAMESPACE/NAME` of units of its kind
    FolderContent content; ///< of a Kustomization
    /// It makes objects that cannot be read here: a chart, another source, a remote resource.
    bool isOpaque = false;
    const KnownChart *chart = nullptr;
    bool decrypts = false;

    [[nodiscard]] QJsonValue spec(QStringView key) const { return manifest.object[u"spec"][key]; }
};

/// `cert-manager.io`; empty for the core group.
[[nodiscard]] QString groupOf(const Manifest &manifest);

/// The folders from which clusters start: those that a Kustomization in them leads back to, as
/// after `flux bootstrap`; without any, the outermost that hold Kustomizations.
[[nodiscard]] QStringList clusterFolders(const QMap<QString, QByteArray> &files);

/// All that such a folder leads to, itself first, and each after its parent.
[[nodiscard]] QList<FluxUnit> readFluxUnits(
    const QMap<QString, QByteArray> &files, const QString &folder);

} // namespace castello
