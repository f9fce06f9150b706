// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/alerts.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/generate/flux/observability.h"
#include "model/yaml/yamljson.h"

namespace castello {

using namespace Qt::StringLiterals;

Error missingWebhook(const Site &site, const Alerts &alerts)
{
    return {ErrorCode::NotFound,
        Text::tr("alerts need a webhook URL, but %1 has no entry “%2”; %3")
            .arg(site.keys->description(),
                alerts.credentials,
                site.keys->remedy(alerts.credentials)),
        {},
        {}};
}

Async<std::optional<QJsonObject>> alertsSecret(ClusterPointer cluster, std::stop_token stop)
{
    const auto alerts = cluster->castle.components.alerts;
    if (!alerts) {
        co_return std::nullopt;
    }
    const SitePointer site = cluster->site;
    const KubernetesRef ref {u"v1"_s, u"Secret"_s, u"flux-system"_s, kAlertsSecret};
    CASTELLO_CO_TRY(kept, site->keys->read(alerts->credentials));
    if (!kept) {
        if (const auto kubernetes = cluster->kubernetes(); kubernetes && !cluster->vms.isEmpty()) {
            const auto planted = co_await kubernetes->objects().read(ref, stop);
            if (planted && *planted) {
                co_return std::nullopt;
            }
        }
        co_return std::unexpected(missingWebhook(*site, *alerts));
    }
    const QString address = QString::fromUtf8(kept->reveal().trimmed());
    if (!alerts->credentials.startsWith(kAlertsEntryPrefix)
        || !(address.startsWith(u"https://") || address.startsWith(u"http://"))) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr(
                "the key store entry “%1” is not a webhook URL; store the URL (https://…) in it")
                .arg(alerts->credentials));
    }
    QJsonObject secret
        = toJson(kubernetesObject(ref.apiVersion, ref.kind, ref.name, ref.space)).toObject();
    secret.insert(u"stringData", QJsonObject {{u"address"_s, address}});
    co_return secret;
}

} // namespace castello
