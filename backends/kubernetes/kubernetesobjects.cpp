// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/kubernetesobjects.h"

#include "backends/http/formencoding.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "model/base/text.h"

#include <QHash>
#include <QJsonDocument>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QByteArray groupPath(const QString &apiVersion)
{
    return (apiVersion.contains(u'/') ? "/apis/" : "/api/") + apiVersion.toUtf8();
}

QByteArray optionsOf(const QString &manager, const FormParameters &more)
{
    return encodeForm(
        FormParameters {{u"fieldManager"_s, manager}, {u"force"_s, u"true"_s}} + more);
}

Async<void> withoutAnswer(Async<QJsonObject> asking)
{
    CASTELLO_CO_CHECK(std::move(asking));
    co_return {};
}

QJsonObject conditionOf(const QJsonObject &object, const QString &type)
{
    for (const auto condition : object["status"_L1]["conditions"_L1].toArray()) {
        if (condition["type"_L1].toString() == type) {
            return condition.toObject();
        }
    }
    return {};
}

} // namespace

/// What the API said of its kinds: apiVersion → resources. Those of a definition that was just made
/// come later, so that a kind that is missed is asked for again.
struct KubernetesObjects::Kinds
{
    QHash<QString, QJsonArray> resources;

    [[nodiscard]] QJsonObject find(const KubernetesRef &object) const
    {
        for (const auto resource : resources.value(object.apiVersion)) {
            const bool isSubresource = resource["name"_L1].toString().contains(u'/');
            if (!isSubresource && resource["kind"_L1].toString() == object.kind) {
                return resource.toObject();
            }
        }
        return {};
    }
};

KubernetesRef refOf(const QJsonObject &object)
{
    const QJsonObject meta = object["metadata"_L1].toObject();
    return {object["apiVersion"_L1].toString(),
        object["kind"_L1].toString(),
        meta["namespace"_L1].toString(),
        meta["name"_L1].toString()};
}

KubernetesObjects::KubernetesObjects(KubernetesRoute route)
    : m_route(std::move(route))
    , m_kinds(std::make_shared<Kinds>())
{ }

Async<QByteArray> KubernetesObjects::targetOf(
    KubernetesRoute route, std::shared_ptr<Kinds> kinds, KubernetesRef object, std::stop_token stop)
{
    QJsonObject resource = kinds->find(object);
    if (resource.isEmpty()) {
        HttpRequest request;
        request.target = groupPath(object.apiVersion);
        CASTELLO_CO_TRY(response, askKubernetes(route, request, stop));
        const auto answer = readKubernetesJson(response);
        if (!answer) {
            co_return std::unexpected(answer.error());
        }
        kinds->resources.insert(object.apiVersion, (*answer)["resources"_L1].toArray());
        resource = kinds->find(object);
    }
    if (resource.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("The Kubernetes API at %1 does not recognise the kind %2.")
                .arg(route.http->endpoint().host, object.kind));
    }
    QByteArray target = groupPath(object.apiVersion);
    if (resource["namespaced"_L1].toBool() && !object.space.isEmpty()) {
        target += "/namespaces/" + percentEncode(object.space);
    }
    target += '/' + percentEncode(resource["name"_L1].toString());
    co_return object.name.isEmpty() ? target : target + '/' + percentEncode(object.name);
}

Async<QJsonObject> KubernetesObjects::applyOne(KubernetesRoute route,
    std::shared_ptr<Kinds> kinds,
    QJsonObject object,
    QByteArray options,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(target, targetOf(route, kinds, refOf(object), stop));
    HttpRequest request;
    request.method = "PATCH";
    request.target = target + '?' + options;
    request.headers = {HttpHeader {"Content-Type", "application/apply-patch+yaml"}};
    request.body = QJsonDocument(object).toJson(QJsonDocument::Compact); // which is YAML, too
    CASTELLO_CO_TRY(response, askKubernetes(route, request, stop));
    co_return readKubernetesJson(response);
}

Async<void> KubernetesObjects::patchOne(KubernetesRoute route,
    std::shared_ptr<Kinds> kinds,
    KubernetesRef object,
    QByteArray subresource,
    QJsonObject fields,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(target, targetOf(route, kinds, object, stop));
    co_return co_await patchKubernetes(route, target + subresource, fields, stop);
}

Async<void> KubernetesObjects::removeOne(
    KubernetesRoute route, std::shared_ptr<Kinds> kinds, KubernetesRef object, std::stop_token stop)
{
    HttpRequest request;
    const auto target = co_await targetOf(route, kinds, object, stop);
    auto response = target ? Result<HttpResponse>() : std::unexpected(target.error());
    if (target) {
        request.method = "DELETE";
        request.target = *target + "?propagationPolicy=Background";
        response = co_await askKubernetes(route, request, stop);
    }
    if (!response && response.error().code != ErrorCode::NotFound) {
        co_return std::unexpected(response.error());
    }
    co_return {};
}

Async<std::optional<QJsonObject>> KubernetesObjects::readOne(
    KubernetesRoute route, std::shared_ptr<Kinds> kinds, KubernetesRef object, std::stop_token stop)
{
    HttpRequest request;
    const auto target = co_await targetOf(route, kinds, object, stop);
    auto response = target ? Result<HttpResponse>() : std::unexpected(target.error());
    if (target) {
        request.target = *target;
        response = co_await askKubernetes(route, request, stop);
    }
    if (!response && response.error().code == ErrorCode::NotFound) {
        co_return std::nullopt;
    }
    if (!response) {
        co_return std::unexpected(response.error());
    }
    co_return readKubernetesJson(*response).transform(
        [](const QJsonObject &found) { return std::optional(found); });
}

Async<QList<QJsonObject>> KubernetesObjects::listAll(
    KubernetesRoute route, std::shared_ptr<Kinds> kinds, KubernetesRef kind, std::stop_token stop)
{
    QList<QJsonObject> objects;
    const auto target = co_await targetOf(route, kinds, kind, stop);
    if (!target && target.error().code == ErrorCode::NotFound) {
        co_return objects;
    }
    if (!target) {
        co_return std::unexpected(target.error());
    }
    CASTELLO_CO_TRY(items, listKubernetes(route, *target, {}, stop));
    for (const auto item : std::as_const(items)) {
        objects.append(item.toObject());
    }
    co_return objects;
}

Async<void> KubernetesObjects::apply(
    QJsonObject object, QString manager, std::stop_token stop) const
{
    return withoutAnswer(
        applyOne(m_route, m_kinds, std::move(object), optionsOf(manager, {}), std::move(stop)));
}

Async<QJsonObject> KubernetesObjects::tryOut(
    QJsonObject object, QString manager, std::stop_token stop) const
{
    return applyOne(m_route,
        m_kinds,
        std::move(object),
        optionsOf(manager, {{u"dryRun"_s, u"All"_s}}),
        std::move(stop));
}

Async<void> KubernetesObjects::patch(
    KubernetesRef object, QJsonObject fields, std::stop_token stop) const
{
    return patchOne(m_route, m_kinds, std::move(object), {}, std::move(fields), std::move(stop));
}

Async<void> KubernetesObjects::patchStatus(
    KubernetesRef object, QJsonObject fields, std::stop_token stop) const
{
    return patchOne(
        m_route, m_kinds, std::move(object), "/status", std::move(fields), std::move(stop));
}

Async<void> KubernetesObjects::remove(KubernetesRef object, std::stop_token stop) const
{
    Q_ASSERT(!object.name.isEmpty()); // else all of its kind
    return removeOne(m_route, m_kinds, std::move(object), std::move(stop));
}

Async<std::optional<QJsonObject>> KubernetesObjects::read(
    KubernetesRef object, std::stop_token stop) const
{
    return readOne(m_route, m_kinds, std::move(object), std::move(stop));
}

Async<QList<QJsonObject>> KubernetesObjects::list(KubernetesRef kind, std::stop_token stop) const
{
    return listAll(m_route, m_kinds, std::move(kind), std::move(stop));
}

bool hasCondition(const QJsonObject &object, const QString &type)
{
    const QJsonValue seen = object["status"_L1]["observedGeneration"_L1];
    const QJsonValue current = object["metadata"_L1]["generation"_L1];
    const bool isOfNow = seen.isUndefined() || current.isUndefined() || seen == current;
    return isOfNow && conditionOf(object, type)["status"_L1].toString() == u"True";
}

QString conditionMessage(const QJsonObject &object, const QString &type)
{
    return conditionOf(object, type)["message"_L1].toString();
}

QString conditionReason(const QJsonObject &object, const QString &type)
{
    return conditionOf(object, type)["reason"_L1].toString();
}

} // namespace castello
