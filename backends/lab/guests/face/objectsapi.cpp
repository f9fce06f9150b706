// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/objectsapi.h"

#include "backends/lab/guests/face/kubernetesapi.h"
#include "backends/lab/guests/face/kubernetesobjects.h"
#include "backends/lab/guests/storage/longhornwebhook.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QUrlQuery>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// `gitrepositories.source.toolkit.fluxcd.io`
QString resourceOf(const ObjectKind &kind)
{
    const bool hasGroup = kind.apiVersion.contains(u'/');
    return hasGroup ? kind.plural + u'.' + kind.apiVersion.section(u'/', 0, 0) : kind.plural;
}

/// Whether labels are as a selector of equal ones says: `app=blog,tier=web`.
bool isSelected(const QJsonObject &object, const QUrlQuery &query)
{
    const QJsonObject labels = object["metadata"_L1]["labels"_L1].toObject();
    const QString wanted = query.queryItemValue(u"labelSelector"_s, QUrl::FullyDecoded);
    const QString field = query.queryItemValue(u"fieldSelector"_s, QUrl::FullyDecoded);
    const auto holds = [&object](const QString &term) {
        QJsonValue value = object;
        for (const QString &key : term.section(u'=', 0, 0).split(u'.')) {
            value = value[key];
        }
        return value.toString() == term.section(u'=', -1);
    };
    return std::ranges::all_of(field.split(u',', Qt::SkipEmptyParts), holds)
        && std::ranges::all_of(
            wanted.split(u',', Qt::SkipEmptyParts), [&labels](const QString &term) {
                return labels[term.section(u'=', 0, 0)].toString() == term.section(u'=', -1);
            });
}

/// The object that a request carries, as JSON or YAML, with the place that its path names. Empty
/// when it carries none.
QJsonObject bodyOf(const HttpRequest &request, ObjectKey key)
{
    const auto document = readYaml(request.body);
    QJsonObject object = document ? toJson(*document).toObject() : QJsonObject();
    if (object.isEmpty()) {
        return object;
    }
    QJsonObject meta = object["metadata"_L1].toObject();
    if (!key.name.isEmpty()) {
        meta["name"_L1] = key.name;
    }
    if (!key.space.isEmpty()) {
        meta["namespace"_L1] = key.space;
    }
    object["metadata"_L1] = meta;
    object["apiVersion"_L1] = key.apiVersion;
    object["kind"_L1] = key.kind;
    return object;
}

/// What the API says of an object in a namespace that is not there; nothing when it is.
std::optional<HttpResponse> homeless(const ObjectStore &objects, const QString &space)
{
    if (space.isEmpty() || objects.find({u"v1"_s, u"Namespace"_s, {}, space}) != nullptr) {
        return std::nullopt;
    }
    return kubernetesStatus(404, u"NotFound"_s, u"namespaces \"%1\" not found"_s.arg(space));
}

HttpResponse unreadable()
{
    return kubernetesStatus(400, u"BadRequest"_s, u"the object provided is unrecognized"_s);
}

HttpResponse denied(const QString &refusal)
{
    return kubernetesStatus(422,
        u"Invalid"_s,
        u"admission webhook \"validator.longhorn.io\" denied the request: "_s + refusal);
}

HttpResponse apply(const HttpRequest &request,
    ObjectStore &objects,
    const ObjectKey &key,
    const QUrlQuery &query,
    Scheduler::Time now)
{
    const QJsonObject fields = bodyOf(request, key);
    const QString manager = query.queryItemValue(u"fieldManager"_s);
    if (fields.isEmpty() || manager.isEmpty()) {
        return unreadable();
    }
    if (const auto refusal = homeless(objects, key.space)) {
        return *refusal;
    }
    const bool isNew = objects.find(key) == nullptr;
    if (const QString refusal = isNew ? refusalToCreate(objects, fields) : QString();
        !refusal.isEmpty()) {
        return denied(refusal);
    }
    const bool isForced = query.queryItemValue(u"force"_s) == u"true";
    ObjectStore copy; // of which nothing is kept
    const bool isTrial = query.queryItemValue(u"dryRun"_s) == u"All";
    if (isTrial) {
        copy = objects;
    }
    const auto applied = (isTrial ? copy : objects).apply(fields, manager, isForced, now);
    return applied ? kubernetesJson(isNew ? 201 : 200, *applied)
                   : kubernetesStatus(
                         409, u"Conflict"_s, u"Apply failed with 1 conflict: "_s + applied.error());
}

} // namespace

HttpResponse answerForObjects(const HttpRequest &request,
    ObjectStore &objects,
    const ObjectKind &kind,
    const QString &space,
    const QString &name,
    Scheduler::Time now)
{
    const QUrlQuery query(QString::fromLatin1(request.query()));
    const ObjectKey key {kind.apiVersion, kind.name, space, name};
    const QByteArray type = request.header("Content-Type").split(';').first();
    // Source: recorded with Longhorn 1.12.1 while a manager was starting.
    if (request.method != "GET" && kind.apiVersion.startsWith(u"longhorn.io/")
        && now < objects.longhornWebhookReturns) {
        return kubernetesStatus(500,
            u"InternalError"_s,
            u"Internal error occurred: failed calling webhook \"mutator.longhorn.io\": failed to call webhook: connect: connection refused"_s);
    }
    if (request.method == "GET" && name.isEmpty()) {
        QJsonArray items;
        for (const QJsonObject &object : objects.list(kind.apiVersion, kind.name, space)) {
            if (isSelected(object, query)) {
                items.append(object);
            }
        }
        return kubernetesJson(200,
            listJson(kind.apiVersion, kind.name + u"List"_s, objects.resourceVersion(), items));
    }
    if (request.method == "POST" && name.isEmpty()) {
        const QJsonObject made = bodyOf(request, key);
        if (made.isEmpty()) {
            return unreadable();
        }
        if (const auto refusal = homeless(objects, space)) {
            return *refusal;
        }
        if (objects.find(keyOf(made)) != nullptr) {
            return kubernetesStatus(409,
                u"AlreadyExists"_s,
                u"%1 \"%2\" already exists"_s.arg(resourceOf(kind), keyOf(made).name));
        }
        return kubernetesJson(201, *objects.apply(made, u"create"_s, true, now));
    }
    if (request.method == "PATCH" && type == "application/apply-patch+yaml") {
        return apply(request, objects, key, query, now);
    }
    const QJsonObject *object = objects.find(key);
    if (object == nullptr) {
        return kubernetesStatus(
            404, u"NotFound"_s, u"%1 \"%2\" not found"_s.arg(resourceOf(kind), name));
    }
    if (request.method == "GET") {
        return kubernetesJson(200, *object);
    }
    if (request.method == "PATCH" && type == "application/merge-patch+json") {
        const QJsonObject patch = bodyOf(request, key);
        if (const QString refusal = refusalToPatch(*object, patch); !refusal.isEmpty()) {
            return denied(refusal);
        }
        return patch.isEmpty() ? unreadable() : kubernetesJson(200, objects.patch(key, patch));
    }
    if (request.method == "DELETE") {
        if (const QString refusal = refusalToDelete(objects, *object); !refusal.isEmpty()) {
            return denied(refusal);
        }
        objects.remove(key);
        return kubernetesJson(200, statusJson(200, {}, {}));
    }
    return kubernetesStatus(405,
        u"MethodNotAllowed"_s,
        u"the server does not allow this method on the requested resource"_s);
}

} // namespace castello::lab
