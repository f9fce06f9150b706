// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxunits.h"

#include "model/generate/flux/fluxmanifest.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Files = QMap<QString, QByteArray>;

bool isKustomization(const Manifest &manifest)
{
    return groupOf(manifest) == u"kustomize.toolkit.fluxcd.io"
        && manifest.object[u"kind"] == "Kustomization"_L1;
}

bool isHelmRelease(const Manifest &manifest)
{
    return groupOf(manifest) == u"helm.toolkit.fluxcd.io"
        && manifest.object[u"kind"] == "HelmRelease"_L1;
}

QString folderOf(const QJsonValue &path)
{
    return QDir::cleanPath(u"./"_s + path.toString());
}

bool liesIn(const QString &file, const QString &folder)
{
    return folder == u"." || file.startsWith(folder + u'/');
}

/// With the variables that its Kustomization names itself; others stay as `${NAME}`.
QString substituted(const QJsonValue &value, const FluxUnit &parent)
{
    QString text = value.toString();
    const QJsonObject variables = parent.spec(u"postBuild")[u"substitute"].toObject();
    for (auto it = variables.constBegin(); it != variables.constEnd(); ++it) {
        text.replace(u"${%1}"_s.arg(it.key()), it.value().toString());
    }
    return text;
}

FluxUnit unitOf(const Manifest &manifest, const FluxUnit &parent)
{
    FluxUnit unit;
    unit.isRelease = isHelmRelease(manifest);
    unit.manifest = manifest;
    const QJsonValue metadata = manifest.object[u"metadata"];
    const QJsonValue target = parent.spec(u"targetNamespace");
    unit.name = substituted(metadata[u"name"], parent);
    unit.space = substituted(target.isString() ? target : metadata[u"namespace"], parent);
    for (const QJsonValue needed : unit.spec(u"dependsOn").toArray()) {
        const QString space = substituted(needed[u"namespace"], parent);
        unit.dependsOn.append(
            (space.isEmpty() ? unit.space : space) + u'/' + substituted(needed[u"name"], parent));
    }
    const QByteArray patches = QJsonDocument(parent.spec(u"patches").toArray()).toJson();
    unit.decrypts = unit.spec(u"decryption").isObject() || patches.contains("decryption");
    return unit;
}

/// The chart that a release names, else what its source is called at the end of its address.
const KnownChart *knownChartOf(const FluxUnit &unit, const QList<FluxUnit> &units)
{
    if (const QJsonValue chart = unit.spec(u"chart")[u"spec"][u"chart"]; chart.isString()) {
        return findKnownChart(chart.toString());
    }
    const QJsonValue source = unit.spec(unit.isRelease ? u"chartRef" : u"sourceRef");
    for (const FluxUnit &other : units) {
        for (const Manifest &manifest : other.content.manifests) {
            const QJsonObject &object = manifest.object;
            if (object[u"kind"] == source[u"kind"]
                && object[u"metadata"][u"name"] == source[u"name"]) {
                const QString name = object[u"spec"][u"url"].toString().section(u'/', -1);
                if (const KnownChart *known = findKnownChart(name.section(u'.', 0, 0))) {
                    return known;
                }
            }
        }
    }
    return findKnownChart(source[u"name"].toString());
}

/// Whether kustomize-controller has a key for all; where the repository holds Flux itself, only
/// that counts. Source: kustomize-controller 1.7, --sops-age-secret.
bool decryptsEverything(const Files &files, const QString &folder)
{
    const QString flux = folder + u"/flux-system"_s;
    const bool holdsFlux = files.contains(flux + u"/kustomization.yaml"_s);
    return std::ranges::any_of(files.asKeyValueRange(), [&](const auto &file) {
        return (!holdsFlux || liesIn(file.first, flux))
            && file.second.contains("--sops-age-secret");
    });
}

void readContent(FluxUnit &unit, const Files &files, const QString &folder)
{
    unit.content = readFolder(files, folder, kFluxManifestName);
    unit.isOpaque = std::ranges::any_of(unit.content.faults, [](const FolderFault &fault) {
        return fault.kind == FolderFault::Kind::NotKnown && fault.what.contains(u'/');
    });
}

/// What an ArtifactGenerator copies of the repository into the artifact of that name, as far as
/// these are whole folders: paths there → paths here. Source: source-watcher 2.2,
/// ArtifactGenerator.
QMap<QString, QString> artifactPaths(
    const Files &files, const QList<FluxUnit> &units, const QJsonValue &name)
{
    QJsonArray copies;
    for (const FluxUnit &unit : units) {
        for (const Manifest &manifest : unit.content.manifests) {
            for (const QJsonValue artifact : manifest.object[u"spec"][u"artifacts"].toArray()) {
                if (artifact[u"name"] == name
                    && manifest.object[u"spec"][u"sources"].toArray().size() == 1) {
                    copies = artifact[u"copy"].toArray();
                }
            }
        }
    }
    QMap<QString, QString> copied;
    for (const QJsonValue copy : std::as_const(copies)) {
        const QString from = copy[u"from"].toString().section(u'/', 1);
        if (!from.endsWith(u"/**")) {
            return {};
        }
        const QString to = copy[u"to"].toString().section(u'/', 1);
        for (const QString &path : files.keys()) {
            if (path.startsWith(from.chopped(2))) {
                copied.insert(
                    QDir::cleanPath(u"./%1/%2"_s.arg(to, path.sliced(from.size() - 2))), path);
            }
        }
    }
    return copied;
}

void readArtifact(
    FluxUnit &unit, const Files &files, const QMap<QString, QString> &paths, const QString &folder)
{
    Files artifact;
    for (const auto &[there, here] : paths.asKeyValueRange()) {
        artifact.insert(there, files.value(here));
    }
    readContent(unit, artifact, folder);
    for (Manifest &manifest : unit.content.manifests) {
        manifest.file = paths.value(manifest.file);
    }
    for (FolderFault &fault : unit.content.faults) {
        fault.file = paths.value(fault.file);
    }
}

/// The Kustomization that leads back to the folder, or one in its place.
FluxUnit rootUnit(const Files &files, const QString &folder)
{
    FluxUnit root;
    root.space = root.name = u"flux-system"_s;
    root.decrypts = true; // nothing here says that it does not
    readContent(root, files, folder);
    for (const Manifest &manifest : std::as_const(root.content.manifests)) {
        if (isKustomization(manifest) && folderOf(manifest.object[u"spec"][u"path"]) == folder) {
            FluxUnit own = unitOf(manifest, {});
            own.content = root.content;
            own.decrypts |= files.value(folder + u"/flux-system/kustomization.yaml"_s)
                                .contains("decryption");
            return own;
        }
    }
    return root;
}

/// The GitRepository that this repository is: the root's, else that of the first Kustomization.
QJsonValue ownSource(const FluxUnit &root)
{
    QList<Manifest> candidates = root.content.manifests;
    candidates.prepend(root.manifest);
    for (const Manifest &manifest : std::as_const(candidates)) {
        const QJsonValue source = manifest.object[u"spec"][u"sourceRef"];
        if (isKustomization(manifest) && source[u"kind"] == "GitRepository"_L1) {
            return source[u"name"];
        }
    }
    return u"flux-system"_s;
}

} // namespace

QString groupOf(const Manifest &manifest)
{
    const QString apiVersion = manifest.object[u"apiVersion"].toString();
    return apiVersion.left(std::max<qsizetype>(apiVersion.indexOf(u'/'), 0));
}

QStringList clusterFolders(const Files &files)
{
    QStringList bootstrapped;
    QMap<qsizetype, QStringList> byDepth;
    for (const auto &[file, text] : files.asKeyValueRange()) {
        if (!text.contains("apiVersion: kustomize.toolkit.fluxcd.io/")) {
            continue;
        }
        for (const Manifest &manifest : readFolder(files, file, kFluxManifestName).manifests) {
            if (!isKustomization(manifest)) {
                continue;
            }
            const QJsonValue spec = manifest.object[u"spec"];
            const QString folder = folderOf(spec[u"path"]);
            const bool isOutside
                = folder == u"." && spec[u"sourceRef"][u"name"] != "flux-system"_L1;
            if (!isOutside && liesIn(file, folder)
                && std::ranges::contains(readFolder(files, folder, kFluxManifestName).manifests,
                    file,
                    &Manifest::file)) {
                bootstrapped.append(folder);
            }
            byDepth[file.count(u'/')].append(QDir::cleanPath(file + u"/.."_s));
        }
    }
    QStringList folders
        = !bootstrapped.isEmpty() || byDepth.isEmpty() ? bootstrapped : byDepth.first();
    folders.removeDuplicates();
    return folders;
}

QList<FluxUnit> readFluxUnits(const Files &files, const QString &folder)
{
    QList<FluxUnit> units {rootUnit(files, folderOf(folder))};
    const QJsonValue source = ownSource(units.first());
    const auto idOf = [](const FluxUnit &unit) {
        return QStringList {unit.space, unit.name, QString::number(int(unit.isRelease))};
    };
    QSet<QStringList> seen {idOf(units.first())};
    for (qsizetype i = 0; i < units.size(); ++i) {
        const FluxUnit parent = units.at(i);
        for (const Manifest &manifest : parent.content.manifests) {
            if (!isKustomization(manifest) && !isHelmRelease(manifest)) {
                continue;
            }
            FluxUnit unit = unitOf(manifest, parent);
            if (seen.contains(idOf(unit))) {
                continue;
            }
            seen.insert(idOf(unit));
            unit.parent = i;
            const QString path = substituted(unit.spec(u"path"), parent);
            const QJsonValue from = unit.spec(u"sourceRef");
            const bool isOwn = from[u"kind"] == "GitRepository"_L1 && from[u"name"] == source;
            const auto artifact = from[u"kind"] == "ExternalArtifact"_L1
                ? artifactPaths(files, units, from[u"name"])
                : QMap<QString, QString>();
            unit.isOpaque = (!isOwn && artifact.isEmpty()) || path.contains(u"${");
            if (!unit.isOpaque && isOwn) {
                readContent(unit, files, folderOf(path));
            } else if (!unit.isOpaque) {
                readArtifact(unit, files, artifact, folderOf(path));
            }
            units.append(unit);
        }
    }
    const bool hasKeyForAll = decryptsEverything(files, folderOf(folder));
    for (FluxUnit &unit : units) {
        unit.chart = unit.isOpaque ? knownChartOf(unit, units) : nullptr;
        unit.decrypts |= hasKeyForAll;
    }
    return units;
}

} // namespace castello
