// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/plantedsecrets.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/alerts.h"
#include "backends/engine/secrets/backupkeys.h"
#include "backends/engine/volumes/volumeaccess.h"
#include "model/base/text.h"
#include "model/generate/flux/backupcomponents.h"
#include "model/generate/flux/ingresscomponents.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct PlantedSecret
{
    KubernetesRef ref;
    Result<QJsonObject> data; ///< as it should be, in base64
};

QJsonObject secretData(const QString &key, const QByteArray &value)
{
    return {{key, QString::fromLatin1(value.toBase64())}};
}

Async<QList<PlantedSecret>> wantedSecrets(ClusterPointer cluster, std::stop_token stop)
{
    const Site &site = *cluster->site;
    const Components &components = cluster->castle.components;
    QList<PlantedSecret> secrets;
    if (components.certManager && components.certManager->challenge != AcmeChallenge::Http) {
        PlantedSecret dns {{u"v1"_s, u"Secret"_s, u"cert-manager"_s, kDnsTokenSecret},
            secretData(
                kDnsTokenKey, QByteArrayView(site.dnsToken.reveal()).trimmed().toByteArray())};
        if (site.dnsTrouble) {
            dns.data = std::unexpected(*site.dnsTrouble);
        }
        secrets.append(dns);
    }
    const auto webhook = co_await alertsSecret(cluster, stop);
    if (webhook && *webhook) {
        const QString address = (*webhook)->value(u"stringData")[u"address"].toString();
        secrets.append({refOf(**webhook), secretData(u"address"_s, address.toUtf8())});
    } else if (components.alerts) {
        secrets.append({{u"v1"_s, u"Secret"_s, u"flux-system"_s, kAlertsSecret},
            std::unexpected(webhook ? missingWebhook(site, *components.alerts) : webhook.error())});
    }
    if (components.backups && components.backups->isBucket()) {
        const auto keys = co_await backupKeys(cluster);
        secrets.append({{u"v1"_s, u"Secret"_s, longhornRef({}).space, kBackupsSecret}, keys});
    }
    co_return secrets;
}

} // namespace

Async<void> observePlantedSecrets(
    ClusterPointer cluster, ObservedGitOps *seen, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes || !seen->isConnected) {
        co_return {};
    }
    CASTELLO_CO_TRY(secrets, wantedSecrets(cluster, stop));
    for (const PlantedSecret &secret : std::as_const(secrets)) {
        const auto found = co_await kubernetes->objects().read(secret.ref, stop);
        if (!found || !*found) {
            continue; // the step that installs its component creates it
        }
        const QString name = secret.ref.space + u'/' + secret.ref.name;
        if (!secret.data) {
            seen->reasons.append(Text::tr("the Secret %1 keeps its present values: %2")
                    .arg(name, secret.data.error().toString()));
        } else if ((*found)->value(u"data") != *secret.data) {
            seen->isConnected = false;
            seen->reasons.append(
                Text::tr("the Secret %1 gets new values from the castle and the key store")
                    .arg(name));
        }
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    co_return {};
}

} // namespace castello
