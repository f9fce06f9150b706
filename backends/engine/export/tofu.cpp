// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/export/tofu.h"

#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/secrets/machinesecrets.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/generate/tofu/tofuvariables.h"
#include "model/import/terraform/ownproject.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMostToldEdits = 8;

Result<QList<GeneratedFile>> tofuFilesOf(const Cluster &cluster)
{
    const Site &site = *cluster.site;
    return generateTofu({cluster.castle,
        cluster.ownership.ours,
        cluster.world.imagePaths,
        site.secrets->logins,
        site.otherServers,
        site.extraSubjectNames,
        site.secrets->ofPatches});
}

/// Empty where there can be no project.
QByteArray wantedVariables(const Cluster &cluster)
{
    const auto files = tofuFilesOf(cluster).value_or(QList<GeneratedFile>());
    const auto found = std::ranges::find(files, QString(kTofuVariablesFile), &GeneratedFile::path);
    return found == files.cend() ? QByteArray() : found->content;
}

} // namespace

QString usualTofuFolder(const Site &site)
{
    return QDir::cleanPath(QDir(site.filesFolder).absoluteFilePath(kTofuFolder));
}

Async<TofuExport> writeTofu(ClusterPointer cluster, QString folder, std::stop_token stop)
{
    const SitePointer site = cluster->site;
    if (const auto inside = requireInside(castleBoundary(site->filesFolder), folder);
        !inside && folder == usualTofuFolder(*site)) { // any other is the user's own choice
        co_return std::unexpected(inside.error());
    }
    CASTELLO_CO_CHECK(loadMachineSecrets(site));
    auto files = tofuFilesOf(*cluster);
    if (!files) {
        co_return std::unexpected(files.error());
    }
    if (!cluster->ownership.ours.isEmpty() && !QFileInfo::exists(bundlePath(*site))) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("machines of this cluster exist, but its secrets file %1 is missing. Restore "
                     "the file from Git: the machines cannot be accessed without it, and new "
                     "secrets would create a second cluster")
                .arg(bundlePath(*site)));
    }
    CASTELLO_CO_CHECK(ensureAccess(site, stop));
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    files->append({u"talos/secrets.yaml"_s,
        writeSecretsYaml(site->access().bundle).reveal().toByteArray(),
        Sensitivity::Secret});
    const auto findings = updateGeneratedFolder(folder, site->castleId, *files, encryption);
    if (!findings) {
        co_return std::unexpected(findings.error());
    }
    TofuExport written {folder, {writtenListOf(site->castleId)}, {}, findings->leftAlone, {}};
    std::ranges::transform(*files, std::back_inserter(written.files), writtenPath);
    for (const QString &path : findings->outdated) { // OpenTofu reads whatever lies there
        (QDir(folder).remove(path) ? written.deleted : written.leftAlone).append(path);
    }
    if (const QString edits = describeTofuEdits(*cluster, folder); !edits.isEmpty()) {
        written.remarks.append(edits);
    }
    written.living
        = int(std::ranges::count_if(cluster->machines, [&cluster](const Machine &machine) {
              return cluster->ownership.ours.contains(machine.id);
          }));
    co_return written;
}

Async<TofuExport> exportTofu(SitePointer site, QString folder, std::stop_token stop)
{
    if (const QString obstacle = obstacleToTofu(site->castle); !obstacle.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput, obstacle);
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    CASTELLO_CO_TRY(written, writeTofu(cluster, folder, stop));
    for (const DisputedVm &disputed : std::as_const(cluster->ownership.disputed)) {
        written.remarks.append(adoptionRemedy(disputed, cluster->site->scope)
                .after(Text::tr("VM %1 is left alone: %2").arg(disputed.vm.id, disputed.reason)));
    }
    co_return written;
}

Async<TofuExport> keepTofu(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(written, exportTofu(site, usualTofuFolder(*site), stop));
    if (site->infrastructureTrouble) {
        co_return std::unexpected(*site->infrastructureTrouble);
    }
    QStringList ours;
    for (const QString &file : written.files + written.deleted) {
        if (!written.leftAlone.contains(file)) { // a person's own changes are theirs to commit
            ours.append(kTofuFolder + file);
        }
    }
    WorkTree tree = *site->infrastructure;
    tree.dropsMissing = true;
    CASTELLO_CO_CHECK(keepFiles(tree,
        ours,
        u"Update the OpenTofu project of %1\n"_s.arg(site->castle.name),
        site->now(),
        stop));
    co_return written;
}

bool isTofuCurrent(const Cluster &cluster)
{
    const auto &repository = cluster.castle.gitops.infrastructure;
    if (!repository || !repository->hasTofu) {
        return true;
    }
    const QString folder = usualTofuFolder(*cluster.site);
    const auto present = readIfThere(QDir(folder).filePath(kTofuVariablesFile));
    return present
        && (!isAsWritten(folder, cluster.castleId, kTofuVariablesFile) // then it is theirs
            || withPlainEncoding(*present) == wantedVariables(cluster));
}

QString describeTofuEdits(const Cluster &cluster, const QString &folder)
{
    const QString path = QDir(folder).filePath(kTofuVariablesFile);
    const auto present = readIfThere(path);
    if (cluster.castle.replica || !present || !QDir(folder).exists(writtenListOf(cluster.castleId))
        || isAsWritten(folder, cluster.castleId, kTofuVariablesFile)) {
        return {};
    }
    const auto theirs = readTofuVariables(path, withPlainEncoding(*present));
    const auto ours = readTofuVariables(path, wantedVariables(cluster));
    if (!theirs || !ours) {
        return {}; // OpenTofu says what is wrong with it
    }
    const QList<TofuDifference> differences = differencesBetween(*theirs, *ours);
    QStringList told;
    for (const TofuDifference &difference : differences.mid(0, kMostToldEdits)) {
        const auto shown = [](const QString &value) { return value.isEmpty() ? u"–"_s : value; };
        told.append(Text::tr("%1 is %2 in the OpenTofu file and %3 in the castle")
                .arg(difference.path, shown(difference.first), shown(difference.second)));
    }
    if (differences.size() > kMostToldEdits) {
        told.append(u"…"_s);
    }
    return told.isEmpty()
        ? QString()
        : Text::tr("the OpenTofu file %1 was edited: %2. Use the same values in both, or Castello "
                   "and OpenTofu will undo each other's changes")
              .arg(path, told.join("; "_L1));
}

} // namespace castello
