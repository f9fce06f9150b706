// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/castleevent.h"

#include "model/base/text.h"
#include "model/generate/flux/fluxitems.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QStringList &sourceNames()
{
    static const QStringList names {
        u"castello"_s, u"provider"_s, u"talos"_s, u"kubernetes"_s, u"flux"_s, u"longhorn"_s};
    return names;
}

/// Older controllers fill `lastTimestamp`, newer ones `series` or `eventTime`.
QDateTime lastTimeOf(const QJsonObject &event)
{
    for (const QJsonValue &text :
        {event[u"series"][u"lastObservedTime"], event[u"lastTimestamp"], event[u"eventTime"]}) {
        if (const QDateTime time = timeOf(text); time.isValid()) {
            return time;
        }
    }
    return timeOf(event[u"metadata"][u"creationTimestamp"]);
}

} // namespace

QString stableName(CastleEvent::Source source)
{
    return sourceNames().at(qsizetype(source));
}

QString messageOf(const CastleEvent &event)
{
    return event.count > 1 ? u"%1 (×%2)"_s.arg(event.message, QString::number(event.count))
                           : event.message;
}

CastleEvent kubernetesEvent(const ObservedCastle &seen, const QJsonObject &event)
{
    using Source = CastleEvent::Source;
    const QJsonValue object = event[u"involvedObject"];
    const QString group = object[u"apiVersion"].toString();
    const QString kind = object[u"kind"].toString();
    const QString space = object[u"namespace"].toString();
    const QString name = object[u"name"].toString();
    QStringList items = seen.itemsIn(space);
    if (kind == u"Kustomization") {
        items.prepend(itemOfKustomization(name));
    }
    items += seen.machines[kind == u"Node" ? name : event[u"source"][u"host"].toString()].items;
    return {event[u"metadata"][u"uid"].toString(),
        lastTimeOf(event),
        group.contains(u".fluxcd.io/")          ? Source::Flux
            : group.startsWith(u"longhorn.io/") ? Source::Longhorn
                                                : Source::Kubernetes,
        event[u"type"] == "Warning"_L1,
        printable(kind.toLower() + u'/' + (space.isEmpty() ? name : space + u'/' + name)),
        items,
        printable(event[u"reason"].toString()),
        quoted(event[u"message"].toString()),
        event[u"series"][u"count"].toInt(event[u"count"].toInt(1))};
}

QList<CastleEvent> talosEvents(const InspectedMachine &machine)
{
    QList<CastleEvent> events;
    for (const TalosService &service : machine.services) {
        const QString subject = printable(machine.name + u'/' + service.id);
        for (const TalosService::Event &event : service.events) {
            const bool isWarning = event.state == u"Failed" || event.message.startsWith(u"Error")
                || event.message.startsWith(u"Health check failed");
            // Half a dozen more tell how each gets ready to start.
            if (isWarning || event.state == u"Running" || event.state == u"Finished") {
                events.append({u"%1@%2/%3"_s.arg(subject,
                                   QString::number(event.time.toMSecsSinceEpoch()),
                                   event.message.left(16)),
                    event.time,
                    CastleEvent::Source::Talos,
                    isWarning,
                    subject,
                    machine.items,
                    printable(event.state),
                    quoted(event.message)});
            }
        }
    }
    return events;
}

QList<CastleEvent> healthEvents(const HealthReport &before, const HealthReport &after)
{
    QHash<QString, HealthState> troubled;
    for (const HealthItem &item : before.items) {
        if (item.needsAttention()) {
            troubled.insert(item.id(), item.state);
        }
    }
    QList<CastleEvent> events;
    for (const HealthItem &item : after.items) {
        const bool isNews = troubled.contains(item.id()) ? troubled[item.id()] != item.state
                                                         : item.needsAttention();
        if (isNews) {
            events.append({u"%1@%2/%3"_s.arg(item.id(),
                               QString::number(item.since.toSecsSinceEpoch()),
                               stableName(item.state)),
                item.since,
                CastleEvent::Source::Castello,
                item.needsAttention(),
                item.id(),
                item.items,
                item.needsAttention() ? item.reason : u"Recovered"_s,
                item.needsAttention() ? item.diagnosis.cause + u' ' + item.consequence
                                      : Text::tr("This resource no longer needs attention.")});
        }
    }
    return events;
}

QJsonObject toJson(const CastleEvent &event)
{
    return {{u"id"_s, event.id},
        {u"time"_s, event.time.toUTC().toString(Qt::ISODateWithMs)},
        {u"source"_s, stableName(event.source)},
        {u"warning"_s, event.isWarning},
        {u"subject"_s, event.subject},
        {u"items"_s, QJsonArray::fromStringList(event.items)},
        {u"reason"_s, event.reason},
        {u"message"_s, event.message},
        {u"count"_s, event.count}};
}

std::optional<CastleEvent> eventFromJson(const QJsonObject &json)
{
    const qsizetype source = sourceNames().indexOf(json[u"source"].toString());
    const QDateTime time = timeOf(json[u"time"]);
    if (source < 0 || !time.isValid()) {
        return std::nullopt;
    }
    return CastleEvent {json[u"id"].toString(),
        time,
        CastleEvent::Source(source),
        json[u"warning"].toBool(),
        printable(json[u"subject"].toString()),
        json[u"items"].toVariant().toStringList(),
        printable(json[u"reason"].toString()),
        printable(json[u"message"].toString()),
        json[u"count"].toInt(1)};
}

} // namespace castello
