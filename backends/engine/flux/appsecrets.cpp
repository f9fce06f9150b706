// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/appsecrets.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/machinesecrets.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxapps.h"
#include "model/generate/flux/fluxcharts.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/imagelogins.h"
#include "model/generate/flux/imageupdates.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<FileEncryption> encryptionForCluster(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    co_return AgeRecipient::parse(site->clusterRecipient)
        .transform([&encryption](const AgeRecipient &cluster) {
            encryption.recipients.append(cluster);
            return encryption;
        });
}

Async<QByteArray> encryptAppSecret(
    SitePointer site, QString app, QByteArray previous, QStringList *notes, std::stop_token stop)
{
    CASTELLO_CO_TRY(encryption, encryptionForCluster(site, stop));
    const YamlValue before = decryptSops(previous, encryption.identities).value_or(YamlValue());
    const QMap<QString, QString> entries = site->castle.apps.value(app).secrets;
    YamlValue data = YamlValue::mapping();
    for (auto it = entries.cbegin(); it != entries.cend(); ++it) {
        CASTELLO_CO_TRY(value, site->keys->read(it.value()));
        const YamlValue *inGit = before.find(u"data", it.key());
        if (!value && inGit != nullptr) {
            data.insert(it.key(), *inGit);
            notes->append(Text::tr("the key %1 in the Secret of application %2 keeps its value in "
                                   "Git, because the key store has no “%3”")
                    .arg(it.key(), app, it.value()));
            continue;
        }
        if (!value) {
            co_return failure(ErrorCode::NotFound,
                Text::tr("the application %1 needs a secret, and %2 has no “%3”; %4")
                    .arg(app,
                        site->keys->description(),
                        it.value(),
                        site->keys->remedy(it.value())));
        }
        const QString encoded = QString::fromLatin1(value->reveal().toByteArray().toBase64());
        data.insert(it.key(), encoded);
        if (inGit == nullptr || inGit->text() != encoded) {
            notes->append(Text::tr("the key store entry “%1” is written to Git, encrypted with "
                                   "SOPS, as the key %2 in the Secret of application %3")
                    .arg(it.value(), it.key(), app));
        }
    }
    YamlValue secret = kubernetesObject(u"v1"_s, u"Secret"_s, appSecretName(app), app);
    secret.insert(u"data"_s, data);
    const SopsRules rules = manifestRules(encryption);
    co_return before.isNull()
        ? encryptSops(secret, rules, encryption.now)
        : updateSops(previous, secret, encryption.identities, rules, encryption.now);
}

/// `note` is added if the Secret differs from the one in Git.
Async<QByteArray> encryptLogin(SitePointer site,
    YamlValue secret,
    QByteArray previous,
    QString note,
    QStringList *notes,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(encryption, encryptionForCluster(site, stop));
    const YamlValue before = decryptSops(previous, encryption.identities).value_or(YamlValue());
    if (before != secret && !notes->contains(note)) {
        notes->append(note);
    }
    const SopsRules rules = manifestRules(encryption);
    co_return before.isNull()
        ? encryptSops(secret, rules, encryption.now)
        : updateSops(previous, secret, encryption.identities, rules, encryption.now);
}

Async<QByteArray> encryptChartLogin(
    SitePointer site, QString chart, QByteArray previous, QStringList *notes, std::stop_token stop)
{
    const QString entry = chartLogin(site->castle, chart);
    const QString server = serverOf(site->castle.charts.value(chart).repository);
    CASTELLO_CO_TRY(login, readRegistryLogin(site, entry, server));
    const QString note
        = Text::tr("the key store entry “%1” is written to Git, encrypted with SOPS, "
                   "as the login of the chart %2")
              .arg(entry, chart);
    co_return co_await encryptLogin(
        site, chartLoginSecret(site->castle, chart, login), previous, note, notes, stop);
}

Async<QByteArray> encryptImageLogin(SitePointer site,
    QString name,
    QString space,
    QByteArray previous,
    QStringList *notes,
    std::stop_token stop)
{
    const App app = site->castle.apps.value(name);
    const QString registry = registryOf(app.image);
    CASTELLO_CO_TRY(login, readRegistryLogin(site, app.credentials, registry));
    // The kubelet and Flux look up Docker Hub under this name.
    const QString server = registry == u"docker.io" ? u"https://index.docker.io/v1/"_s : registry;
    const QString note = Text::tr("the key store entry “%1” is written to Git, encrypted with "
                                  "SOPS, as the login for the image of %2")
                             .arg(app.credentials, name);
    co_return co_await encryptLogin(site,
        registrySecret(imageLoginName(name), space, server, login),
        previous,
        note,
        notes,
        stop);
}

} // namespace

Async<AppSecrets> encryptAppSecrets(SitePointer site, WorkloadsFiles files, std::stop_token stop)
{
    AppSecrets secrets;
    const auto orPrevious = [&secrets](const Result<QByteArray> &file, const QByteArray &previous) {
        if (!file) {
            secrets.obstacle = file.error();
            secrets.notes.append(file.error().toString());
        }
        return file.value_or(previous);
    };
    const QStringList apps = site->castle.apps.keys();
    for (const QString &app : apps) {
        if (site->castle.apps.value(app).secrets.isEmpty()) {
            continue;
        }
        const QByteArray previous = files.generated.value(appSecretFile(site->castle, app));
        const auto file = co_await encryptAppSecret(site, app, previous, &secrets.notes, stop);
        secrets.files.insert(app, orPrevious(file, previous));
    }
    for (const QString &app : apps) {
        const QMap<QString, QString> spaces = imageLoginFiles(site->castle, app);
        for (const QString &path : spaces.keys()) {
            const QByteArray previous = files.generated.value(path);
            const auto file = co_await encryptImageLogin(
                site, app, spaces.value(path), previous, &secrets.notes, stop);
            secrets.imageLogins.insert(path, orPrevious(file, previous));
        }
    }
    for (const QString &chart : site->castle.charts.keys()) {
        if (hasChartLogin(site->castle, chart)) {
            const QByteArray previous = files.generated.value(chartLoginFile(site->castle, chart));
            const auto file
                = co_await encryptChartLogin(site, chart, previous, &secrets.notes, stop);
            secrets.chartLogins.insert(chart, orPrevious(file, previous));
        }
    }
    if (secrets.obstacle && secrets.obstacle->code == ErrorCode::Cancelled) {
        co_return std::unexpected(*secrets.obstacle);
    }
    co_return secrets;
}

} // namespace castello
