// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/export/generate.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/workloads.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/secrets/machinesecrets.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/generators.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/generatetalos.h"
#include "model/generate/talos/talosconfig.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QSslCertificate>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The administrator's certificate of the talosconfig that lies there already, while it serves: a
/// new one each time would be a change in Git that says nothing.
CertificateAndKey talosAdminFor(
    const Site &site, const QString &infrastructure, const FileEncryption &encryption)
{
    const auto present
        = readSopsFile(QDir(infrastructure).filePath(encryptedPath(u"talos/talosconfig"_s)),
            encryption.identities);
    const auto pemAt = [&](QStringView key) {
        const YamlValue *value
            = present && *present ? (*present)->find(u"contexts", site.castle.name, key) : nullptr;
        return value == nullptr ? QByteArray() : QByteArray::fromBase64(value->text().toLatin1());
    };
    const QByteArray certificate = pemAt(u"crt");
    const bool serves = pemAt(u"ca") == site.access().bundle.os.certificate
        && QSslCertificate(certificate).expiryDate() > site.now().addMonths(6);
    return serves ? CertificateAndKey {certificate, Secret(pemAt(u"key"))}
                  : site.access().talosAdmin;
}

} // namespace

Async<FolderFindings> writeRepositories(SitePointer site, QString folder, std::stop_token stop)
{
    CASTELLO_CO_TRY(wasMade, ensureAccess(site, stop));
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_CHECK(loadMachineSecrets(site));
    FolderFindings all;
    Result<QByteArray> flux;
    if (site->workloads) {
        flux = co_await publishedFluxManifest(site, stop);
    }
    if (!flux && flux.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(flux.error());
    }
    if (!flux) {
        all.remarks.append(
            Text::tr("Flux's own manifest could not be fetched: %1. Generate again later, or let "
                     "“flux bootstrap” write %2.")
                .arg(flux.error().toString(), kWorkloadsFolder + fluxManifestPath(site->castle)));
    }
    const GeneratorInput input {withSecrets(cluster->castle, site->secrets->ofPatches),
        site->access().bundle,
        talosAdminFor(*site, QDir(folder).filePath(kInfrastructureFolder), encryption),
        site->extraSubjectNames,
        site->secrets->logins,
        flux.value_or(QByteArray())};
    QList<std::pair<QString, QList<GeneratedFile>>> made; // all, before anything is written
    for (const Generator &generator : generators()) {
        const auto files = generator.generate(input);
        if (!files) {
            co_return std::unexpected(files.error());
        }
        made.append({generator.folder, *files});
    }
    for (const auto &[repository, files] : std::as_const(made)) {
        const auto findings = updateGeneratedFolder(QDir(folder).filePath(repository),
            generatorIdOf(site->castle, site->castleId),
            files,
            encryption);
        if (!findings) {
            co_return std::unexpected(findings.error());
        }
        for (const QString &path : findings->leftAlone) {
            all.leftAlone.append(repository + path);
        }
        for (const QString &path : findings->outdated) {
            if (flux || !path.endsWith(kFluxManifestName)) {
                all.outdated.append(repository + path);
            }
        }
    }
    co_return all;
}

Async<QList<GeneratedFile>> revealFiles(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasSecrets, loadAccess(site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no secrets yet: the first deploy creates them")
                .arg(site->castle.name));
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_CHECK(loadMachineSecrets(site));
    const auto files = generateTalos(withSecrets(cluster->castle, site->secrets->ofPatches),
        site->access().bundle,
        site->access().talosAdmin,
        {site->extraSubjectNames, site->secrets->logins});
    if (!files) {
        co_return std::unexpected(files.error());
    }
    co_return *files;
}

Async<GeneratedFile> administratorKubeconfig(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasSecrets, loadAccess(site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no cluster yet: the first deploy creates it").arg(site->castle.name));
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    QUrl server(clusterEndpointUrl(cluster->castle));
    const SocketAddress endpoint {server.host(), quint16(server.port())};
    CASTELLO_CO_TRY(dialled, site->addresses->resolve(endpoint, stop)); // of the lab a port here
    server.setHost(dialled.host);
    server.setPort(dialled.port);
    co_return generateKubeconfig(site->castle.name,
        server.toString(),
        site->access().bundle.kubernetes.certificate,
        site->access().kubernetesAdmin);
}

Async<GeneratedFile> clientTalosconfig(
    SitePointer site, QStringList roles, std::chrono::hours validity, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasSecrets, loadAccess(site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no cluster yet: the first deploy creates it").arg(site->castle.name));
    }
    const auto client = issueTalosClient(*site, roles, validity);
    if (!client) {
        co_return std::unexpected(client.error());
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    QList<IpAddress> endpoints;
    for (const Machine &machine : cluster->controlPlanes()) {
        if (const auto address = cluster->addressOf(machine.id)) {
            endpoints.append(*address);
        }
    }
    co_return generateTalosconfig(
        site->castle.name, endpoints, site->access().bundle.os.certificate, *client);
}

} // namespace castello
