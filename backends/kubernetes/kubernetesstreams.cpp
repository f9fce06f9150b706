// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/kubernetesstreams.h"

#include "backends/http/formencoding.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "model/base/text.h"

#include <QJsonDocument>

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kWatchTime {350};
constexpr std::chrono::seconds kQuietLog {60};
constexpr qsizetype kLongestWatchEvent = 16 << 20; ///< etcd takes no object of a tenth of that

QByteArray collectionOf(Watched kind)
{
    constexpr std::array kPaths {"/api/v1/nodes",
        "/api/v1/pods",
        "/api/v1/events",
        "/apis/apps/v1/deployments",
        "/apis/apps/v1/statefulsets",
        "/apis/apps/v1/daemonsets",
        "/apis/source.toolkit.fluxcd.io/v1/gitrepositories",
        "/apis/kustomize.toolkit.fluxcd.io/v1/kustomizations",
        "/apis/helm.toolkit.fluxcd.io/v2/helmreleases",
        "/apis/longhorn.io/v1beta2/volumes",
        "/apis/longhorn.io/v1beta2/nodes",
        "/apis/longhorn.io/v1beta2/replicas",
        "/apis/longhorn.io/v1beta2/instancemanagers",
        "/apis/longhorn.io/v1beta2/backuptargets",
        "/apis/longhorn.io/v1beta2/backups",
        "/apis/longhorn.io/v1beta2/recurringjobs",
        "/apis/image.toolkit.fluxcd.io/v1/imagerepositories",
        "/apis/image.toolkit.fluxcd.io/v1/imagepolicies",
        "/apis/image.toolkit.fluxcd.io/v1/imageupdateautomations",
        "/apis/acme.cert-manager.io/v1/challenges",
        "/apis/cert-manager.io/v1/certificates"};
    static_assert(kPaths.size() == size_t(Watched::Certificates) + 1);
    return kPaths.at(size_t(kind));
}

QString nameOfObject(const QJsonObject &object)
{
    const QString space = object[u"metadata"][u"namespace"].toString();
    const QString name = object[u"metadata"][u"name"].toString();
    return space.isEmpty() ? name : space + u'/' + name;
}

void dropFrom(QJsonObject &object, QStringView part, std::initializer_list<QStringView> keys)
{
    QJsonObject inner = object.value(part).toObject();
    for (const QStringView key : keys) {
        inner.remove(key);
    }
    object.insert(part, inner);
}

/// What is kept for hours shall be small, and hold no password that somebody wrote into a pod.
QJsonObject slimmed(QJsonObject object)
{
    dropFrom(object, u"metadata", {u"managedFields", u"annotations"});
    dropFrom(object, u"status", {u"images", u"inventory", u"history"});
    dropFrom(object, u"spec", {u"template", u"values", u"volumes", u"postBuild"});
    QJsonObject spec = object.value(u"spec").toObject();
    for (const QStringView list : {u"containers", u"initContainers"}) {
        QJsonArray containers;
        for (const QJsonValue container : spec.value(list).toArray()) {
            containers.append(QJsonObject {{u"name"_s, container[u"name"]},
                {u"image"_s, container[u"image"]},
                {u"ports"_s, container[u"ports"].toArray()}});
        }
        spec.insert(list, containers);
    }
    object.insert(u"spec", spec);
    return object;
}

/// A WatchEvent a line.
struct WatchReader
{
    QString version;
    OnObject tell;
    std::stop_source end {};
    QByteArray rest {};
    std::optional<QString> refusal {};

    void take(QByteArrayView bytes)
    {
        rest.append(bytes);
        qsizetype from = 0;
        for (qsizetype to = 0; !refusal && (to = rest.indexOf('\n', from)) >= 0; from = to + 1) {
            read(QJsonDocument::fromJson(rest.sliced(from, to - from)).object());
        }
        rest.remove(0, from);
        if (refusal || rest.size() > kLongestWatchEvent) {
            refusal = refusal.value_or(QString());
            end.request_stop();
        }
    }

    void read(const QJsonObject &event)
    {
        const QString type = event[u"type"].toString();
        const QJsonObject object = event[u"object"].toObject();
        if (type.isEmpty() || type == u"ERROR") {
            refusal = object[u"message"].toString();
            return;
        }
        version = object[u"metadata"][u"resourceVersion"].toString(version);
        if (type != u"BOOKMARK") {
            tell(nameOfObject(object), type == u"DELETED" ? QJsonObject() : slimmed(object));
        }
    }
};

} // namespace

Async<KubernetesList> listWatched(KubernetesRoute route, Watched kind, std::stop_token stop)
{
    KubernetesList list;
    CASTELLO_CO_TRY(items, listKubernetes(route, collectionOf(kind), {}, stop, &list.version));
    for (const QJsonValue item : std::as_const(items)) {
        list.objects.insert(nameOfObject(item.toObject()), slimmed(item.toObject()));
    }
    co_return list;
}

Async<QString> watchKubernetes(
    KubernetesRoute route, Watched kind, QString version, OnObject tell, std::stop_token stop)
{
    WatchReader reader {version, std::move(tell)};
    const std::stop_callback link(stop, [&reader] { reader.end.request_stop(); });
    const FormParameters query {{u"watch"_s, u"1"_s},
        {u"resourceVersion"_s, version},
        {u"allowWatchBookmarks"_s, u"true"_s},
        {u"timeoutSeconds"_s, QString::number(kWatchTime.count())}};
    HttpRequest request;
    request.target = collectionOf(kind) + '?' + encodeForm(query);
    request.onBody = [&reader](QByteArrayView bytes) { reader.take(bytes); };
    route.patience += kWatchTime;
    const auto response = co_await askKubernetes(route, request, reader.end.get_token());
    if (reader.refusal && !stop.stop_requested()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("The Kubernetes API at %1 has ended a watch.")
                .arg(route.http->endpoint().host),
            *reader.refusal);
    }
    if (!response) {
        co_return std::unexpected(response.error());
    }
    co_return QString(reader.version);
}

Async<void> streamPodLog(KubernetesRoute route,
    LogOrder order,
    std::function<void(QByteArrayView)> take,
    std::stop_token stop)
{
    FormParameters query {{u"container"_s, order.source.name}, {u"timestamps"_s, u"true"_s}};
    if (order.tail >= 0) {
        query.append({u"tailLines"_s, QString::number(order.tail)});
    }
    if (order.isPrevious) {
        query.append({u"previous"_s, u"true"_s});
    }
    if (order.follows) {
        query.append({u"follow"_s, u"true"_s});
        route.patience = kQuietLog;
    }
    HttpRequest request;
    request.target = "/api/v1/namespaces/" + percentEncode(order.source.space) + "/pods/"
        + percentEncode(order.source.pod) + "/log?" + encodeForm(query);
    request.onBody = std::move(take);
    CASTELLO_CO_CHECK(askKubernetes(route, request, stop));
    co_return {};
}

Async<QJsonObject> askStatsSummary(KubernetesRoute route, QString machine, std::stop_token stop)
{
    HttpRequest request;
    request.target = "/api/v1/nodes/" + percentEncode(machine) + "/proxy/stats/summary";
    CASTELLO_CO_TRY(response, askKubernetes(route, request, stop));
    co_return readKubernetesJson(response);
}

} // namespace castello
