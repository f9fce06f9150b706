// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/charts.h"
#include "model/yaml/yamlvalue.h"

#include <QStringList>

/// The Kubernetes objects that the Flux tree is made of.
/// Source: the CRDs of Flux 2.9.4.

namespace castello {

/// apiVersion, kind and metadata of an object; no namespace for cluster-wide kinds.
[[nodiscard]] YamlValue kubernetesObject(const QString &apiVersion,
    const QString &kind,
    const QString &name,
    const QString &namespaceName = {});

enum class PodSecurity { Default, Privileged };

/// The object with what keeps Flux from ever deleting it, whichever Kustomization applied it last.
/// Source: Flux kustomize-controller 1.9, deleteObjects.
[[nodiscard]] YamlValue neverPruned(YamlValue object);

/// A namespace that Flux never deletes. Talos enforces `baseline` elsewhere: drivers and speakers
/// need Privileged, and need it before their chart is installed.
[[nodiscard]] YamlValue namespaceObject(const QString &name, PodSecurity security);

struct ReleaseOptions
{
    /// Ready only once its Services of the type LoadBalancer have their addresses; by itself Flux
    /// asks for less. Source: fluxcd/cli-utils, kstatus, serviceConditions.
    bool awaitsAddresses = false;
    /// Helm installed it before Flux was there. From an OCIRepository Flux would add a digest to
    /// the chart's version, which is a label of its pods, and so restart them all. Source:
    /// helm-controller 1.6, docs/spec/v2, “Chart reference”.
    bool isAdopted = false;
    bool keepsData = false; ///< its claims, namespaces and definitions outlive it
};

/// The source of a chart (HelmRepository or OCIRepository, by its URL) and the HelmRelease that
/// installs it; both are named like the chart. Failed installs are tried again; Helm's default is
/// never. `values` may be null.
[[nodiscard]] QList<YamlValue> helmRelease(const Chart &chart,
    const QString &namespaceName,
    YamlValue values,
    const ReleaseOptions &options = {});

/// A source, after the Secret with the authority of its server if that has one.
[[nodiscard]] QList<YamlValue> withAuthority(const YamlValue &source, const Chart &chart);

/// What a Flux Kustomization applies, and after which others.
struct FluxKustomization
{
    QString name;
    QString path; ///< below the repository, without ./
    QStringList after; ///< names of Kustomizations that must be ready
    QString interval = QStringLiteral("1h");
    QString timeout = QStringLiteral("5m");
    /// Until everything applied is ready. Not for the root, which applies itself too.
    bool waits = true;
    /// Whether what loses its lines in Git goes from the cluster, and everything with the
    /// Kustomization itself.
    bool prunes = true;
    bool decrypts = false; ///< with the key in the Secret sops-age; not inherited by others
    YamlValue healthCheckExprs; ///< null = none
    /// Claims stay on the cluster whatever becomes of their lines, and so do namespaces and
    /// definitions, which take along all that is in them.
    bool keepsData = false;
    QString source = QStringLiteral("flux-system"); ///< a GitRepository
};

[[nodiscard]] YamlValue kustomizationObject(const FluxKustomization &kustomization);

/// The patches of FluxKustomization::keepsData.
[[nodiscard]] YamlValue dataKeepingPatches();

/// The content of a `kustomization.yaml` that lists the files and folders beside it.
[[nodiscard]] YamlValue kustomizationFile(const QStringList &resources);

/// Objects as a file, each after a comment that leads editors to its schema where they have none.
[[nodiscard]] QByteArray emitManifests(const QList<YamlValue> &objects);

} // namespace castello
