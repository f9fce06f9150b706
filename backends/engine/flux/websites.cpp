// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/websites.h"

#include "backends/async/lanes.h"
#include "backends/engine/site.h"
#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

/// A balancer takes minutes to find its targets healthy. Source: AWS, "Health checks for Network
/// Load Balancer target groups".
constexpr auto kWebsitePatience = 10min;
constexpr auto kWebsitePause = 10s;
constexpr auto kWebsiteDeadline = 15s;
constexpr int kWebsitesAtOnce = 8;

/// The first path of each host, by host. Not those of another controller or of cert-manager's
/// solvers, and no wildcard.
QMap<QString, QString> websitesOf(const QList<QJsonObject> &ingresses)
{
    QMap<QString, QString> paths;
    for (const QJsonObject &ingress : ingresses) {
        const QJsonValue spec = ingress[u"spec"];
        const QJsonValue metadata = ingress[u"metadata"];
        const QString oldClass
            = metadata[u"annotations"][u"kubernetes.io/ingress.class"].toString(u"traefik"_s);
        if (spec[u"ingressClassName"].toString(oldClass) != u"traefik"
            || metadata[u"labels"][u"acme.cert-manager.io/http01-solver"].isString()) {
            continue;
        }
        for (const QJsonValue rule : spec[u"rules"].toArray()) {
            const QString host = rule[u"host"].toString();
            const QString path = rule[u"http"][u"paths"][0][u"path"].toString();
            if (!host.isEmpty() && !host.startsWith(u'*') && !paths.contains(host)) {
                paths.insert(host, path.startsWith(u'/') ? path : u"/"_s);
            }
        }
    }
    return paths;
}

/// Empty while Traefik's Service is pending.
Async<QString> ingressOf(ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    if (hasProviderBalancer(cluster->castle)) {
        co_return cluster->castle.cluster.endpoint.host();
    }
    const KubernetesRef traefik {u"v1"_s, u"Service"_s, u"traefik"_s, u"traefik"_s};
    CASTELLO_CO_TRY(service, objects.read(traefik, stop));
    co_return service.value_or(QJsonObject())
        .value(u"status")[u"loadBalancer"][u"ingress"][0][u"ip"]
        .toString();
}

Async<int> statusOfWebsite(
    std::shared_ptr<const HttpTransport> website, QString path, std::stop_token stop)
{
    HttpRequest request;
    request.method = "GET";
    request.target = QUrl::toPercentEncoding(path, "/");
    CASTELLO_CO_TRY(response, website->send(request, kWebsiteDeadline, stop));
    co_return int(response.status);
}

Async<WebsiteAnswers> askWebsites(
    ClusterPointer cluster, QString ingress, QMap<QString, QString> paths, std::stop_token stop)
{
    const QStringList hosts = paths.keys();
    const auto ask = [&](const QString &host) {
        return statusOfWebsite(
            cluster->site->network->website({ingress, 443}, host), paths.value(host), stop);
    };
    CASTELLO_CO_TRY(statuses, inLanes<int, QString>(hosts, kWebsitesAtOnce, ask));
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    WebsiteAnswers answers {ingress};
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        const Result<int> &status = statuses[i];
        if (status && *status < 500) {
            answers.answering.append(hosts.at(i));
        } else if (!status && status.error().code == ErrorCode::PermissionDenied) {
            answers.untrusted.append(hosts.at(i));
        } else {
            answers.failing.append(u"%1 (%2)"_s.arg(
                hosts.at(i), status ? u"HTTP %1"_s.arg(*status) : Text::tr("no answer")));
        }
    }
    co_return answers;
}

} // namespace

Async<WebsiteAnswers> awaitWebsites(ClusterPointer cluster, steps::Say say, std::stop_token stop)
{
    if (!cluster->castle.components.traefik) {
        co_return WebsiteAnswers();
    }
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    const KubernetesRef kind {u"networking.k8s.io/v1"_s, u"Ingress"_s};
    CASTELLO_CO_TRY(ingresses, objects.list(kind, stop));
    CASTELLO_CO_TRY(ingress, ingressOf(cluster, objects, stop));
    const QMap<QString, QString> paths = websitesOf(ingresses);
    if (ingress.isEmpty()) {
        WebsiteAnswers answers;
        for (const QString &host : paths.keys()) {
            answers.failing.append(u"%1 (%2)"_s.arg(host, Text::tr("Traefik has no address")));
        }
        co_return answers;
    }
    const auto end = cluster->clock->now() + kWebsitePatience;
    for (QStringList said;;) {
        CASTELLO_CO_TRY(answers, askWebsites(cluster, ingress, paths, stop));
        if (answers.failing.isEmpty() || cluster->clock->now() >= end) {
            co_return answers;
        }
        if (std::exchange(said, answers.failing) != answers.failing) {
            say(Text::tr("Waiting up to ten minutes for an answer at %1: %2")
                    .arg(ingress, said.join(", "_L1)));
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kWebsitePause, stop));
    }
}

} // namespace castello
