// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/kuberneteswatch.h"

#include "backends/lab/guests/face/kubeletapi.h"
#include "backends/lab/guests/face/kubernetesapi.h"
#include "backends/lab/guests/face/kubernetesobjects.h"

#include <QJsonDocument>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// One machine's API server, from one start to its end.
struct ApiServer
{
    GuestPark *park;
    int vmid;
    int boot;

    [[nodiscard]] TalosCluster *cluster() const
    {
        const TalosMachine *machine = park->machine(vmid);
        const bool runs = machine && machine->boot() == boot
            && machine->stage() != TalosMachine::Stage::Off && machine->disk().config;
        return runs ? machine->disk().cluster : nullptr;
    }
    [[nodiscard]] HttpResponse answer(const HttpRequest &request) const
    {
        return cluster() == nullptr
            ? kubernetesStatus(503, u"ServiceUnavailable"_s, u"the machine is going down"_s)
            : answerKubernetes(request,
                  *cluster(),
                  park->machine(vmid)->disk().config->kubernetesVersion,
                  park->now());
    }
    /// Another one whenever anything has changed; nought when it is down.
    [[nodiscard]] quint64 changes() const
    {
        const TalosCluster *it = cluster();
        return it != nullptr && it->isServing
            ? it->objects.resourceVersion() + it->kubernetes.resourceVersion()
            : 0;
    }
};

HttpRequest withQuery(HttpRequest request, const QUrlQuery &query)
{
    request.target = request.path() + '?' + query.toString(QUrl::FullyEncoded).toLatin1();
    return request;
}

QByteArray watchEvent(const QString &type, const QJsonValue &object)
{
    return QJsonDocument(QJsonObject {{u"type"_s, type}, {u"object"_s, object}})
               .toJson(QJsonDocument::Compact)
        + '\n';
}

quint64 versionOf(const QJsonValue &object)
{
    return object[u"metadata"][u"resourceVersion"].toString().toULongLong();
}

using WatchedObjects = QMap<QString, QJsonObject>;

WatchedObjects objectsOf(const QJsonObject &list)
{
    WatchedObjects objects;
    for (const QJsonValue object : list[u"items"].toArray()) {
        const QJsonValue meta = object[u"metadata"];
        objects.insert(
            meta[u"namespace"].toString() + u'/' + meta[u"name"].toString(), object.toObject());
    }
    return objects;
}

/// In the order of their versions, which clients go on from.
QByteArray eventsBetween(WatchedObjects before, const WatchedObjects &now)
{
    QMultiMap<quint64, QByteArray> events;
    for (const auto &[name, object] : now.asKeyValueRange()) {
        if (const QJsonObject old = before.take(name); old != object) {
            events.insert(
                versionOf(object), watchEvent(old.isEmpty() ? u"ADDED"_s : u"MODIFIED"_s, object));
        }
    }
    for (const QJsonObject &gone : std::as_const(before)) {
        events.insert(0, watchEvent(u"DELETED"_s, gone));
    }
    return events.values().join();
}

/// What comes of a watch after its first answer.
struct OpenWatch
{
    ApiServer server;
    HttpRequest list;
    QJsonObject last;
    quint64 changes = 0;
    Scheduler::Time end;
    bool wantsBookmark = false;

    std::optional<QByteArray> operator()()
    {
        const quint64 before = std::exchange(changes, server.changes());
        if (changes != before) {
            const HttpResponse answer = server.answer(list);
            if (answer.status != 200) {
                return std::nullopt;
            }
            const QJsonObject old
                = std::exchange(last, QJsonDocument::fromJson(answer.body).object());
            return eventsBetween(objectsOf(old), objectsOf(last));
        }
        if (server.park->now() < end) {
            return QByteArray();
        }
        if (!std::exchange(wantsBookmark, false)) {
            return std::nullopt;
        }
        const QJsonObject bookmark {{u"apiVersion"_s, last.value(u"apiVersion")},
            {u"kind"_s, last.value(u"kind").toString().chopped(4)},
            {u"metadata"_s, last.value(u"metadata")}};
        return watchEvent(u"BOOKMARK"_s, bookmark);
    }
};

HttpResponse beginWatch(const ApiServer &server, const HttpRequest &request, QUrlQuery query)
{
    query.removeAllQueryItems(u"watch"_s);
    HttpRequest list = withQuery(request, query);
    // Rows ready to print are for people; who watches wants the objects.
    list.headers.removeIf([](const auto &field) { return field.first == "Accept"; });
    HttpResponse response = server.answer(list);
    const QJsonObject all = QJsonDocument::fromJson(response.body).object();
    const QString kind = all[u"kind"].toString();
    if (response.status != 200 || !kind.endsWith(u"List")) {
        return response;
    }
    const quint64 since
        = query.queryItemValue(u"resourceVersion"_s).toULongLong(); // nought = all is news
    const bool isPlayed = kind == u"NodeList" || kind == u"PodList";
    const quint64 oldest = isPlayed ? server.cluster()->kubernetes.lastRemoval()
                                    : server.cluster()->objects.lastRemoval(kind.chopped(4));
    if (since != 0 && since < oldest) {
        response.body = watchEvent(u"ERROR"_s,
            statusJson(
                410, u"Expired"_s, u"too old resource version: %1 (%2)"_s.arg(since).arg(oldest)));
        return response;
    }
    WatchedObjects known = objectsOf(all);
    known.removeIf(
        [since](WatchedObjects::iterator it) { return since == 0 || versionOf(*it) > since; });
    response.body = eventsBetween(known, objectsOf(all));
    const int seconds = query.queryItemValue(u"timeoutSeconds"_s).toInt();
    response.more = OpenWatch {server,
        list,
        all,
        server.changes(),
        server.park->now() + std::chrono::seconds(seconds > 0 ? seconds : 1800),
        query.queryItemValue(u"allowWatchBookmarks"_s) == u"true"};
    return response;
}

HttpResponse beginLog(const ApiServer &server, const HttpRequest &request, const QUrlQuery &query)
{
    const QByteArray field = kNextLogLine.toByteArray();
    const auto nextOf = [field](const HttpResponse &answer) {
        return std::ranges::find(answer.headers, field, &HttpHeaders::value_type::first)->second;
    };
    HttpResponse response = server.answer(request);
    if (response.status == 200) {
        response.more = [=, next = nextOf(response)]() mutable -> std::optional<QByteArray> {
            QUrlQuery rest = query;
            rest.addQueryItem(QString::fromLatin1(field), QString::fromLatin1(next));
            const HttpResponse answer = server.answer(withQuery(request, rest));
            if (answer.status != 200) {
                return std::nullopt;
            }
            next = nextOf(answer);
            return answer.body;
        };
    }
    return response;
}

} // namespace

HttpResponse serveKubernetes(const HttpRequest &request, GuestPark &park, int vmid)
{
    const TalosMachine *machine = park.machine(vmid);
    const ApiServer server {&park, vmid, machine ? machine->boot() : 0};
    const QUrlQuery query(QString::fromLatin1(request.query()));
    const auto isSet = [&](const QString &name) {
        return request.method == "GET"
            && QStringList {u"true"_s, u"1"_s}.contains(query.queryItemValue(name));
    };
    if (isSet(u"watch"_s)) {
        return beginWatch(server, request, query);
    }
    return isSet(u"follow"_s) && request.path().endsWith("/log") ? beginLog(server, request, query)
                                                                 : server.answer(request);
}

} // namespace castello::lab
