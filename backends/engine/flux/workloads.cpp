// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/workloads.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/document/castledocument.h"
#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/manifestmerge.h"
#include "model/generate/flux/partlists.h"
#include "model/generate/flux/renovate.h"
#include "model/providers/porting.h"
#include "model/system/files.h"
#include "model/yaml/yamlpath.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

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
    (void)replaceFile(path, manifest);
}

/// From the nearest place that has it; as it was generated before what a person made of that.
Async<QByteArray> releaseManifest(SitePointer site, WorkloadsFiles files, std::stop_token stop)
{
    const QString path = fluxManifestPath(site->castle);
    QByteArrayList nearby {files.generated.value(path)};
    if (!nearby.first().isEmpty()) { // else Git's is of `flux bootstrap`, and may lack controllers
        nearby.append(files.branch.value(path));
    }
    for (const QByteArray &file : std::as_const(nearby)) {
        if (versionOfFluxManifest(file) == site->castle.versions.flux) {
            co_return withControllersNamed(file);
        }
    }
    CASTELLO_CO_TRY(manifest, publishedFluxManifest(site, stop));
    co_return manifest;
}

Async<WorkloadsFiles> readWorkloads(SitePointer site)
{
    CASTELLO_CO_TRY(generated,
        readGeneratedFiles(*site->workloads, generatorIdOf(site->castle, site->castleId)));
    co_return readBranchFiles(*site->workloads).transform([&generated](const auto &branch) {
        return WorkloadsFiles {generated, branch};
    });
}

/// The files whose version in Git is never a conflict: settings of the whole repository, the lists
/// that the user fills, and files of `flux bootstrap` or of the user that Castello finds in place.
QStringList startingPoints(
    const Castle &castle, const QList<GeneratedFile> &made, const WorkloadsFiles &files)
{
    const QString folder = clusterFolder(castle) + u'/';
    static const QRegularExpression listOfApps(uR"(\Aapps/[^/]+/kustomization\.yaml\z)"_s);
    QStringList paths = (files.branch.keys() + files.generated.keys()).filter(listOfApps);
    for (const QString &path : files.branch.keys()) {
        const bool isList
            = path == folder + u"infrastructure.yaml"_s || path == folder + u"apps.yaml"_s;
        if (!path.contains(u'/')
            || (path.startsWith(folder + u"flux-system/"_s) && !files.generated.contains(path))
            || (isList
                && !(files.generated.contains(path)
                    && std::ranges::contains(made, path, &GeneratedFile::path)))) {
            paths.append(path);
        }
    }
    return paths;
}

/// Fields that the castle changes now are applied or conflict, so the last generated files count.
QList<GitConflict> overridesIn(
    const GeneratedTree &tree, const WorkloadsFiles &files, const QList<GitConflict> &conflicts)
{
    QList<GitConflict> found;
    for (const GeneratedFile &file : tree.files) {
        if (files.generated.contains(file.path) && !tree.defaults.contains(file.path)
            && !file.path.contains(u"/flux-system/")) {
            found += overriddenFields(file.path,
                tree.agreed.value(file.path, files.generated.value(file.path)),
                files.branch.value(file.path));
        }
    }
    found.removeIf([&conflicts](const GitConflict &field) {
        return std::ranges::any_of(conflicts, [&field](const GitConflict &it) {
            return it.path == field.path && (it.object.isEmpty() || it.object == field.object)
                && field.field.startsWith(it.field);
        });
    });
    return found;
}

} // namespace

Async<QByteArray> publishedFluxManifest(SitePointer site, std::stop_token stop)
{
    const QString version = site->castle.versions.flux;
    const QString path = site->fluxFolder + u'/' + version + u".yaml"_s;
    if (const QByteArray kept = keptManifest(path, version); !kept.isEmpty()) {
        co_return withControllersNamed(kept);
    }
    CASTELLO_CO_TRY(manifest, site->fluxReleases->manifest(version, stop));
    keepManifest(path, manifest);
    co_return manifest;
}

Async<QByteArray> fluxManifest(SitePointer site, std::stop_token stop)
{
    const auto committed = readBranchFile(*site->workloads, fluxManifestPath(site->castle));
    if (!committed) {
        co_return std::unexpected(committed.error());
    }
    if (*committed && versionOfFluxManifest(**committed) == site->castle.versions.flux) {
        co_return **committed;
    }
    CASTELLO_CO_TRY(files, readWorkloads(site));
    CASTELLO_CO_TRY(manifest, releaseManifest(site, files, stop));
    co_return manifest;
}

Async<WorkloadsFiles> fetchWorkloads(SitePointer site, std::stop_token stop)
{
    if (site->workloadsTrouble) {
        co_return std::unexpected(*site->workloadsTrouble);
    }
    CASTELLO_CO_CHECK(fetchBranch(*site->workloads, stop));
    CASTELLO_CO_TRY(files, readWorkloads(site));
    co_return files;
}

SitePointer withVersionsOfGit(const SitePointer &site, const WorkloadsFiles &files)
{
    if (site->castleFile.isEmpty()) {
        return site;
    }
    const CastleAfterGit after = withVersionsOfGit(site->castle, files);
    auto taken = std::make_shared<Site>(*site);
    taken->castle = after.castle;
    taken->takenVersions = after.taken;
    return taken;
}

Result<QString> writeTakenVersions(const Site &site)
{
    const QString file = QDir(site.filesFolder).filePath(site.castleFile);
    auto document = CastleDocument::open(file);
    if (!document) {
        return std::unexpected(document.error());
    }
    for (const VersionChange &change : site.takenVersions) {
        const YamlValue all = document->value().value_or(YamlValue());
        const YamlValue *now = findYamlValue(all, splitYamlPath(change.key).value());
        if (now != nullptr && now->text() != change.before && now->text() != change.after) {
            return failure(ErrorCode::Conflict,
                Text::tr("the value of %1 in %2 was changed in the meantime; deploy again")
                    .arg(change.key, file));
        }
        if (const auto edited = document->set(change.key, change.after); !edited) {
            return std::unexpected(edited.error());
        }
    }
    return document->save(file).transform([&site] { return site.castleFile; });
}

Async<WorkloadsUpdate> prepareWorkloads(
    SitePointer site, WorkloadsFiles files, std::stop_token stop)
{
    CASTELLO_CO_TRY(manifest, releaseManifest(site, files, stop));
    CASTELLO_CO_TRY(secrets, encryptAppSecrets(site, files, stop));
    const auto made = generateFlux(site->castle,
        {manifest,
            !hasOtherRenovateFile(files.branch.keys()),
            secrets.files,
            secrets.chartLogins,
            secrets.imageLogins});
    if (!made) {
        co_return std::unexpected(made.error());
    }
    QList<VersionChange> overruled = overruledVersions(site->castle, files);
    overruled.removeIf([&site](const VersionChange &change) { // raised once more since the plan
        return std::ranges::contains(site->takenVersions, change.key, &VersionChange::key);
    });
    RepositoryState repository {files.generated, files.branch, {}};
    GeneratedTree tree {generatorIdOf(site->castle, site->castleId),
        site->castle.name,
        besideUsersLists(site->castle, *made, repository),
        generatedWithVersionsOfGit(site->castle, files, overruled)};
    tree.defaults = startingPoints(site->castle, tree.files, files);
    tree.winner = site->conflictWinner;
    CASTELLO_CO_TRY(update, prepareUpdate(*site->workloads, tree, site->now()));
    repository.conflicts = update.keptByHand;
    std::ranges::transform(
        update.conflicts, std::back_inserter(repository.conflicts), &GitConflict::path);
    if (const auto moved = besideUsersLists(site->castle, *made, repository); moved != tree.files) {
        tree.files = moved;
        tree.defaults = startingPoints(site->castle, tree.files, files);
        CASTELLO_CO_TRY(beside, prepareUpdate(*site->workloads, tree, site->now()));
        update = beside;
    }
    co_return WorkloadsUpdate {
        update, overruled, secrets, overridesIn(tree, files, update.conflicts)};
}

Async<void> pushPrepared(SitePointer site, QString commit, std::stop_token stop)
{
    return pushBranch(*site->workloads, std::move(commit), std::move(stop));
}

} // namespace castello
