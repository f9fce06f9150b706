// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/fluxkeys.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/git/knownhosts.h"
#include "backends/secrets/pki/sshkey.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/generateflux.h"
#include "model/versions/catalogue.h"
#include "model/yaml/yamljson.h"

#include <QDir>

#include <functional>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kDeployKeyFile = u"bootstrap/flux-git.sops.yaml"_s;
const QString kIdentityFile = u"bootstrap/sops-age.sops.yaml"_s;
const QString kIdentityKey = u"age.agekey"_s;
const QString kKnownHosts = u"known_hosts"_s;

YamlValue secretManifest(const QString &name, YamlValue content)
{
    YamlValue manifest = kubernetesObject(u"v1"_s, u"Secret"_s, name, u"flux-system"_s);
    manifest.insert(u"stringData"_s, std::move(content));
    return manifest;
}

QString textOf(const Secret &secret)
{
    return QString::fromUtf8(secret.reveal());
}

/// Whom Flux is to take for the repository's server.
Result<QString> hostsOf(const Site &site)
{
    const QString remote = site.castle.gitops.workloads->remote;
    const QByteArray hosts = site.knownHosts(remote);
    if (hosts.isEmpty()) {
        return failure(ErrorCode::NotFound,
            Text::tr("this computer does not know the SSH host key for %1, which Flux needs to "
                     "verify the server; connect to the server once with ssh, verify the "
                     "fingerprint, and try again")
                .arg(remote));
    }
    return QString::fromUtf8(hosts);
}

Result<YamlValue> makeDeployKey(const Site &site)
{
    const auto hosts = hostsOf(site);
    const auto key = createSshKey("flux-" + site.castle.name.toUtf8());
    if (!hosts || !key) {
        return std::unexpected(hosts ? key.error() : hosts.error());
    }
    return secretManifest(deployKeySecret().name,
        YamlValue::mapping({
            {u"identity"_s, textOf(key->privateKey)},
            {u"identity.pub"_s, QString::fromUtf8(key->publicKey)},
            {kKnownHosts, *hosts},
        }));
}

/// The key that Flux has; nothing when what it has is no SSH key.
std::optional<YamlValue> adoptedDeployKey(const QJsonObject &planted)
{
    const QJsonObject data = planted["data"_L1].toObject();
    if (!data.contains("identity"_L1) || !data.contains(kKnownHosts)) {
        return std::nullopt;
    }
    YamlValue content = YamlValue::mapping();
    for (auto it = data.constBegin(); it != data.constEnd(); ++it) {
        content.insert(
            it.key(), QString::fromUtf8(QByteArray::fromBase64(it.value().toString().toLatin1())));
    }
    return secretManifest(deployKeySecret().name, content);
}

/// The repository may have moved to another server since the key was made.
Result<void> renewHosts(const Site &site, YamlValue &manifest)
{
    YamlValue content = *manifest.find(u"stringData");
    const YamlValue *hosts = content.find(kKnownHosts);
    const QString &remote = site.castle.gitops.workloads->remote;
    if (hosts != nullptr && !knownHostLines(hosts->text().toUtf8(), remote).isEmpty()) {
        return {};
    }
    return hostsOf(site).transform([&](const QString &now) {
        content.insert(kKnownHosts, now);
        manifest.insert(u"stringData"_s, content);
    });
}

YamlValue identityManifest(const Secret &identity)
{
    return secretManifest(u"sops-age"_s, YamlValue::mapping({{kIdentityKey, textOf(identity)}}));
}

/// A file is as strong as its weakest recipient, which the cluster shall not be.
Result<YamlValue> makeIdentity(const Site &site)
{
    if (site.clusterIdentity) {
        return identityManifest(*site.clusterIdentity);
    }
    const QStringList &operators = site.operators;
    const bool isPostQuantum = !operators.isEmpty()
        && operators.filter(u"age1pq1").size() == operators.size()
        && catalogue(Product::Flux).hasFeature(site.castle.versions.flux, u"postQuantumAge"_s);
    return AgeIdentity::create(isPostQuantum ? AgeKeyType::PostQuantum : AgeKeyType::X25519)
        .transform([](const AgeIdentity &identity) { return identityManifest(identity.toText()); });
}

/// The manifest in the file; `make` is called when there is no such file, and may be none.
Async<std::optional<YamlValue>> ensureManifest(SitePointer site,
    QString name,
    std::function<Result<YamlValue>(const Site &)> make,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    const QString path = QDir(site->filesFolder).absoluteFilePath(name);
    const auto kept = readSopsFile(path, encryption.identities);
    if (!kept || *kept || !make) {
        co_return kept;
    }
    const auto made = make(*site);
    if (!made) {
        co_return std::unexpected(made.error());
    }
    const auto written = createSopsFile(path, *made, manifestRules(encryption), encryption.now);
    if (!written) {
        co_return std::unexpected(written.error());
    }
    co_return *made;
}

QString recipientIn(const YamlValue &manifest)
{
    const YamlValue *key = manifest.find(u"stringData", kIdentityKey);
    const auto identities = key != nullptr ? AgeIdentity::parseFile(Secret(key->text().toUtf8()))
                                           : Result<QList<AgeIdentity>>();
    return identities && !identities->isEmpty() ? identities->first().recipient().toString()
                                                : QString();
}

} // namespace

QStringList fluxKeyFiles(const Castle &castle)
{
    QStringList files;
    if (hasFlux(castle) && !castle.secrets.cluster.isEmpty()) {
        files.append(kIdentityFile);
    }
    if (hasFlux(castle) && castle.gitops.workloads->remote.startsWith("ssh://"_L1)) {
        files.append(kDeployKeyFile);
    }
    return files;
}

KubernetesRef deployKeySecret()
{
    return {u"v1"_s, u"Secret"_s, u"flux-system"_s, u"flux-system"_s};
}

Async<FluxKeys> ensureFluxKeys(SitePointer site, QJsonObject planted, std::stop_token stop)
{
    FluxKeys keys;
    const QString &wanted = site->clusterRecipient;
    if (!wanted.isEmpty()) {
        std::function<Result<YamlValue>(const Site &)> make;
        if (site->clusterIdentity) {
            make = makeIdentity;
        }
        CASTELLO_CO_TRY(identity, ensureManifest(site, kIdentityFile, make, stop));
        if (!identity || recipientIn(*identity) != wanted) {
            co_return failureWithRemedy(ErrorCode::NotFound,
                Text::tr("the age identity of %1, which the cluster needs to read encrypted "
                         "workloads, is not in %2")
                    .arg(wanted, QDir(site->filesFolder).absoluteFilePath(kIdentityFile)),
                {Text::tr("Restore the file with the cluster's age identity from Git, or create a "
                          "new identity"),
                    site->suggest(Suggestion::NewClusterIdentity)});
        }
        keys.secrets.append(toJson(*identity).toObject());
    }
    if (site->castle.gitops.workloads->remote.startsWith("ssh://"_L1)) {
        const std::optional<YamlValue> adopted = adoptedDeployKey(planted);
        const auto make = [adopted](const Site &place) {
            return adopted ? Result<YamlValue>(*adopted) : makeDeployKey(place);
        };
        CASTELLO_CO_TRY(manifest, ensureManifest(site, kDeployKeyFile, make, stop));
        if (const auto renewed = renewHosts(*site, *manifest); !renewed) {
            co_return std::unexpected(renewed.error());
        }
        keys.secrets.append(toJson(*manifest).toObject());
        if (const YamlValue *key = manifest->find(u"stringData", u"identity.pub")) {
            keys.deployKey = key->text().toUtf8();
        }
        if (const YamlValue *key = manifest->find(u"stringData", u"identity")) {
            keys.privateDeployKey = Secret(key->text().toUtf8());
        }
    }
    co_return keys;
}

Async<QString> ensureClusterIdentity(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(manifest, ensureManifest(site, kIdentityFile, makeIdentity, stop));
    co_return recipientIn(*manifest);
}

} // namespace castello
