// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/workloads.h"

#include "backends/engine/site.h"
#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/generateflux.h"

#include <QDir>
#include <QFile>
#include <QSaveFile>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Empty when this computer has none.
QByteArray keptManifest(const QString &path, const QString &version)
{
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    const QString named = versionOfFluxManifest(content);
    // A person may have put the release's own file there, which does not name its version.
    return named == version ? content
        : named.isEmpty()   ? fluxManifestFile(version, content).value_or(QByteArray())
                            : QByteArray();
}

/// Only saves the next download.
void keepManifest(const QString &path, const QByteArray &manifest)
{
    QDir().mkpath(QFileInfo(path).path());
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(manifest) == manifest.size()) {
        file.commit();
    }
}

QString manifestPath(const Site &site)
{
    return fluxSystemFolder(site.castle) + u'/' + kFluxManifestName;
}

/// The release as it was published, from the nearest place that has it.
Async<QByteArray> releaseManifest(SitePointer site, std::stop_token stop)
{
    const QString version = site->castle.versions.flux;
    CASTELLO_CO_TRY(
        generated, readGeneratedFile(*site->workloads, site->castleId, manifestPath(*site)));
    if (generated && versionOfFluxManifest(*generated) == version) {
        co_return *generated;
    }
    const QString path = site->fluxFolder + u'/' + version + u".yaml"_s;
    if (const QByteArray kept = keptManifest(path, version); !kept.isEmpty()) {
        co_return kept;
    }
    CASTELLO_CO_TRY(manifest, site->fluxReleases->manifest(version, stop));
    keepManifest(path, manifest);
    co_return manifest;
}

} // namespace

Async<QByteArray> fluxManifest(SitePointer site, std::stop_token stop)
{
    const auto committed = readBranchFile(*site->workloads, manifestPath(*site));
    if (!committed) {
        co_return std::unexpected(committed.error());
    }
    if (*committed && versionOfFluxManifest(**committed) == site->castle.versions.flux) {
        co_return **committed;
    }
    CASTELLO_CO_TRY(manifest, releaseManifest(site, stop));
    co_return manifest;
}

Async<GitUpdate> prepareWorkloads(SitePointer site, std::stop_token stop)
{
    if (site->workloadsTrouble) {
        co_return std::unexpected(*site->workloadsTrouble);
    }
    CASTELLO_CO_CHECK(fetchBranch(*site->workloads, stop));
    CASTELLO_CO_TRY(manifest, releaseManifest(site, stop));
    const auto files = generateFlux(site->castle, {manifest});
    if (!files) {
        co_return std::unexpected(files.error());
    }
    CASTELLO_CO_TRY(update,
        prepareUpdate(*site->workloads, {site->castleId, site->castle.name, *files}, site->now()));
    co_return update;
}

Async<void> pushPrepared(SitePointer site, GitUpdate update, std::stop_token stop)
{
    return pushBranch(*site->workloads, std::move(update.after), std::move(stop));
}

} // namespace castello
