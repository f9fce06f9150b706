// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/websites.h"

#include "backends/async/lanes.h"
#include "backends/engine/core/site.h"
#include "backends/engine/core/traefikrelease.h"
#include "backends/engine/flux/ingresshosts.h"
#include "model/base/text.h"
#include "model/doctor/routedhosts.h"
#include "model/providers/porting.h"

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

Async<QMap<QString, IngressHost>> readIngressHosts(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    const KubernetesRef ingress {u"networking.k8s.io/v1"_s, u"Ingress"_s};
    const KubernetesRef service {u"v1"_s, u"Service"_s};
    const KubernetesRef slice {u"discovery.k8s.io/v1"_s, u"EndpointSlice"_s};
    CASTELLO_CO_TRY(ingresses, objects.list(ingress, stop));
    CASTELLO_CO_TRY(services, objects.list(service, stop));
    CASTELLO_CO_TRY(slices, objects.list(slice, stop));
    CASTELLO_CO_TRY(traefik, readTraefikRelease(cluster, stop));
    co_return ingressHosts(ingresses, services, slices, traefik.allowsExternalNames);
}

Async<QStringList> readUncheckedHosts(KubernetesObjects objects, std::stop_token stop)
{
    const QList<KubernetesRef> kinds {{u"networking.k8s.io/v1"_s, u"Ingress"_s},
        {u"gateway.networking.k8s.io/v1"_s, u"HTTPRoute"_s},
        {u"traefik.io/v1alpha1"_s, u"IngressRoute"_s}};
    QStringList unchecked;
    for (const KubernetesRef &kind : kinds) {
        const auto listed = co_await objects.list(kind, stop);
        if (!listed && listed.error().code != ErrorCode::NotFound) { // else its CRD is missing
            co_return std::unexpected(listed.error());
        }
        for (QJsonObject object : listed.value_or(QList<QJsonObject>())) {
            object.insert(u"kind", kind.kind); // the items of a list may lack it
            for (const QString &host : routedHosts(object)) {
                if (kind.kind != u"Ingress" || host.startsWith(u'*')) {
                    unchecked.append(u"%1 (%2)"_s.arg(host, kind.kind));
                }
            }
        }
    }
    unchecked.removeDuplicates();
    co_return unchecked;
}

/// Without a router for the request, Traefik answers with Go's default page, “404 page not found”.
/// An application that sends the same page cannot be told apart.
bool isTraefiksNotFound(const HttpResponse &response)
{
    return response.status == 404 && response.header("Content-Length") == "19"
        && response.header("Content-Type") == "text/plain; charset=utf-8";
}

/// Not GET, whose body may never end.
Async<HttpResponse> askWebsite(
    std::shared_ptr<const HttpTransport> website, QString path, std::stop_token stop)
{
    HttpRequest request;
    request.method = "HEAD";
    request.target = QUrl::toPercentEncoding(path, "/");
    co_return co_await website->send(request, kWebsiteDeadline, stop);
}

void addAnswer(WebsiteAnswers &answers, const QString &host, const Result<HttpResponse> &response)
{
    constexpr int kNotImplemented = 501; // said by one that knows no HEAD
    if (response && isTraefiksNotFound(*response)) {
        answers.failing.append(u"%1 (%2)"_s.arg(host, Text::tr("Traefik's own 404 page")));
    } else if (response && (response->status < 500 || response->status == kNotImplemented)) {
        answers.answering.append(host);
    } else if (response) {
        answers.failing.append(u"%1 (HTTP %2)"_s.arg(host).arg(response->status));
    } else if (response.error().code == ErrorCode::PermissionDenied) {
        answers.untrusted.append(host);
    } else {
        answers.failing.append(u"%1 (%2)"_s.arg(host, Text::tr("no response")));
        answers.detail = response.error().detail;
    }
}

Async<WebsiteAnswers> askWebsites(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    CASTELLO_CO_TRY(hosts, readIngressHosts(cluster, objects, stop));
    CASTELLO_CO_TRY(ingress, ingressOf(cluster, objects, stop));
    WebsiteAnswers answers {ingress};
    CASTELLO_CO_TRY(unchecked, readUncheckedHosts(objects, stop));
    answers.unchecked = unchecked;
    QStringList asked;
    for (const QString &name : hosts.keys()) {
        const QString fault = ingress.isEmpty()
            ? Text::tr("Traefik's Service has no external address")
            : hosts[name].fault;
        fault.isEmpty() ? asked.append(name)
                        : answers.failing.append(u"%1 (%2)"_s.arg(name, fault));
    }
    const auto ask = [&](const QString &host) {
        return askWebsite(
            cluster->site->network->website({ingress, 443}, host), hosts[host].path, stop);
    };
    CASTELLO_CO_TRY(statuses, inLanes<HttpResponse, QString>(asked, kWebsitesAtOnce, ask));
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    for (qsizetype i = 0; i < asked.size(); ++i) {
        addAnswer(answers, asked.at(i), statuses[i]);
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
    const std::function ask = [&] { return askWebsites(cluster, kubernetes->objects(), stop); };
    const auto end = cluster->clock->now() + kWebsitePatience;
    for (QStringList said;;) {
        const bool isLast = cluster->clock->now() >= end; // one slow round must not be the only one
        CASTELLO_CO_TRY(answers, steps::persist<WebsiteAnswers>(cluster, ask, stop));
        if (answers.failing.isEmpty() || isLast) {
            co_return answers;
        }
        if (std::exchange(said, answers.failing) != answers.failing) {
            say(Text::tr("Waiting up to ten minutes for these Ingress hosts: %1")
                    .arg(said.join(", "_L1)));
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kWebsitePause, stop));
    }
}

} // namespace castello
