// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/import/importjob.h"

#include "app/import/importfiles.h"
#include "backends/async/pool.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "backends/secrets/keystores/sopsidentities.h"
#include "backends/secrets/pki/talosbundle.h"
#include "backends/secrets/sops/sops.h"
#include "backends/talos/clustersurvey.h"
#include "model/import/foreignfiles.h"
#include "model/yaml/yamlemitter.h"

#include <QDir>

namespace castello {

namespace {

/// A store that is locked or not there has none.
Async<QList<AgeIdentity>> identitiesOfStore(ImportAccess access)
{
    if (!access.keys) {
        co_return QList<AgeIdentity>();
    }
    const auto identities = co_await readOperatorIdentities(*access.keys);
    co_return identities.value_or(QList<AgeIdentity>());
}

struct ImportAttempt
{
    Result<ImportedCastle> imported;
    bool lacksAKey = false;
};

QFuture<Result<ImportAttempt>> importWith(
    const ImportSources &given, const QList<AgeIdentity> &identities, const std::stop_token &stop)
{
    return runInPool(
        [given, identities]() -> Result<ImportAttempt> {
            bool lacksAKey = false;
            ImportSources sources = given;
            sources.decrypt = [&](const QByteArray &file) {
                auto documents = decryptSopsDocuments(file, identities);
                lacksAKey = lacksAKey
                    || (!documents && documents.error().code == ErrorCode::PermissionDenied);
                return documents;
            };
            auto imported = importCastle(sources);
            return ImportAttempt {std::move(imported), lacksAKey};
        },
        stop);
}

QFuture<Result<CollectedFiles>> collectInPool(const QStringList &paths, const std::stop_token &stop)
{
    return runInPool([paths, stop] { return collectFiles(paths, stop); }, stop);
}

Async<ClusterSurvey> surveyBy(QString talosconfig, ImportAccess access, std::stop_token stop)
{
    CASTELLO_CO_TRY(file, openImportedFile(talosconfig, access));
    auto survey = co_await surveyCluster(file.text, access.addresses, stop);
    if (!survey) {
        co_return std::unexpected(Error(survey.error()).within(talosconfig));
    }
    co_return survey;
}

} // namespace

Async<OpenedFile> openImportedFile(QString path, ImportAccess access)
{
    const auto text = readImportedFile(path).transform(withPlainEncoding);
    if (!text) {
        co_return std::unexpected(text.error());
    }
    if (!text->contains("ENC[")) {
        co_return OpenedFile {Secret(*text), false};
    }
    auto documents = decryptSopsDocuments(*text, identitiesOfSops());
    if (!documents && documents.error().code == ErrorCode::PermissionDenied) {
        CASTELLO_CO_TRY(identities, identitiesOfStore(access));
        documents = decryptSopsDocuments(*text, identities);
    }
    if (!documents) {
        co_return std::unexpected(Error(documents.error()).within(path));
    }
    co_return OpenedFile {Secret(emitYamlDocuments(*documents)), true};
}

Async<ImportedCastle> runImport(
    QStringList paths, QString talosconfig, ImportAccess access, std::stop_token stop)
{
    CASTELLO_CO_TRY(files, collectInPool(paths, stop));
    ImportSources &sources = files.sources;
    sources.addedCertificateNames = access.addedCertificateNames;
    if (!talosconfig.isEmpty()) {
        CASTELLO_CO_TRY(survey, surveyBy(talosconfig, access, stop));
        sources.living = survey.machines;
        sources.notes += survey.notes;
    }
    const QList<AgeIdentity> ofSops = identitiesOfSops();
    CASTELLO_CO_TRY(attempt, importWith(sources, ofSops, stop));
    if (attempt.lacksAKey) {
        CASTELLO_CO_TRY(own, identitiesOfStore(access));
        if (!own.isEmpty()) {
            CASTELLO_CO_TRY(again, importWith(sources, ofSops + own, stop));
            attempt = again;
        }
    }
    if (attempt.imported && !attempt.imported->talosconfig.isEmpty()) {
        attempt.imported->talosconfig = QDir(files.folder).filePath(attempt.imported->talosconfig);
    }
    co_return attempt.imported;
}

Async<Secret> controlPlaneConfigOf(QString talosconfig, ImportAccess access, std::stop_token stop)
{
    CASTELLO_CO_TRY(survey, surveyBy(talosconfig, access, stop));
    for (const LivingMachine &machine : std::as_const(survey.machines)) {
        if (const Secret config = controlPlaneConfigIn(machine.config); readSecretsYaml(config)) {
            co_return config;
        }
    }
    co_return failure(ErrorCode::NotFound,
        ImportText::tr("no control plane node responds, and only control plane nodes have the "
                       "cluster's secrets"));
}

} // namespace castello
