// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/healthreport.h"

#include "model/base/text.h"
#include "model/health/assess.h"
#include "model/health/observedcastle.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Between looks that are so close, nothing went unseen.
constexpr qint64 kCloseLooksSeconds = 120;
/// Between those of cron, what is still not ready was not in between either.
constexpr qint64 kRelatedLooksSeconds = 3600;

QHash<QString, const HealthItem *> byId(const HealthReport &report)
{
    QHash<QString, const HealthItem *> items;
    for (const HealthItem &item : report.items) {
        items.insert(item.id(), &item);
    }
    return items;
}

void dateItem(
    HealthItem &item, const HealthItem *old, const QDateTime &lastLook, const QDateTime &now)
{
    const bool isWatched = lastLook.isValid() && lastLook.secsTo(now) <= kCloseLooksSeconds;
    const QDateTime told = item.since.isValid() ? std::min(item.since, now) : QDateTime();
    if (old != nullptr && old->state == item.state) {
        // What it tells is news only where it may have been otherwise in between.
        const bool isNews = told.isValid() && !isWatched && told > lastLook;
        item.since = isNews ? told : old->since;
        item.isSinceExact = isNews || old->isSinceExact;
    } else if (told.isValid() && (old == nullptr || told.secsTo(lastLook) <= kCloseLooksSeconds)) {
        item.since = told;
    } else {
        item.since = now;
        item.isSinceExact = isWatched && old != nullptr;
    }
}

template <class Enum>
std::optional<Enum> enumNamed(const QJsonValue &name, Enum last)
{
    for (int value = 0; value <= int(last); ++value) {
        if (stableName(Enum(value)) == name.toString()) {
            return Enum(value);
        }
    }
    return std::nullopt;
}

} // namespace

bool HealthReport::needsAttention() const
{
    return std::ranges::any_of(items, &HealthItem::needsAttention);
}

QString HealthReport::summary() const
{
    if (items.isEmpty()) {
        return Text::tr("This castle is not deployed.");
    }
    if (const auto count = std::ranges::count_if(items, &HealthItem::needsAttention); count > 0) {
        const HealthItem &first = items.first();
        return Text::tr("%n item(s) need attention, first: %1 %2 (%3).", nullptr, int(count))
            .arg(kindText(first), first.name, first.reason);
    }
    if (const auto count = std::ranges::count(items, HealthState::Progressing, &HealthItem::state);
        count > 0) {
        return Text::tr(
            "Nothing needs attention; %n item(s) are not ready yet.", nullptr, int(count));
    }
    // The item of a PVC's fill level exists only while a recent measurement does.
    const auto youngest = std::ranges::max_element(items, {}, [](const HealthItem &item) {
        return item.type == u"PersistentVolumeClaim" ? QDateTime() : item.since;
    });
    return !youngest->isSinceExact && youngest->since.secsTo(time) < 60
        ? Text::tr("Everything is healthy.")
        : Text::tr("Everything has been healthy for %1.").arg(ageText(*youngest, time));
}

HealthReport nextReport(const HealthReport &before, QList<HealthItem> items, const QDateTime &now)
{
    const auto known = byId(before);
    for (HealthItem &item : items) {
        const HealthItem *old = known.value(item.id());
        const bool isRelated = old != nullptr && before.time.secsTo(now) <= kRelatedLooksSeconds;
        const bool isProgressing = item.state == HealthState::Progressing;
        const qint64 patience
            = item.kind == HealthKind::Flux ? 3 * kProgressSeconds : kProgressSeconds;
        if (isRelated && isProgressing && old->state == item.state
            && old->since.secsTo(now) > patience
            && !(item.since.isValid() && item.since > old->since)) {
            item.set(HealthState::Degraded,
                u"Stuck"_s,
                item.words,
                {Text::tr("The resource is not becoming ready."),
                    Text::tr("Check the resource's events and logs for the cause.")});
            item.consequence = Text::tr("The resource is not running, or is only partly running.");
        } else if (isRelated && old->state >= HealthState::Degraded
            && (isProgressing || item.isBeingChecked)) {
            item.set(old->state, old->reason, old->words, old->diagnosis);
            item.consequence = old->consequence;
            item.downMachines = old->downMachines; // or it would leave its root cause
        }
        dateItem(item, old, before.time, now);
    }
    std::ranges::stable_sort(
        items, {}, [](const HealthItem &item) { return std::pair(-int(item.state), item.kind); });
    return {now, items};
}

HealthChanges changesBetween(const HealthReport &before, const HealthReport &after)
{
    auto known = byId(before);
    HealthChanges changes;
    for (const HealthItem &item : after.items) {
        const HealthItem *old = known.take(item.id());
        if (old == nullptr || *old != item) {
            changes.changed.append(item);
        }
    }
    changes.gone = known.keys();
    return changes;
}

QJsonObject toJson(const HealthReport &report)
{
    QJsonArray items;
    for (const HealthItem &item : report.items) {
        items.append(toJson(item));
    }
    return {{u"time"_s, report.time.toUTC().toString(Qt::ISODate)},
        {u"deployed"_s, !report.items.isEmpty()},
        {u"healthy"_s, !report.items.isEmpty() && !report.needsAttention()},
        {u"items"_s, items}};
}

HealthReport reportFromJson(const QJsonObject &json)
{
    HealthReport report {timeOf(json[u"time"])};
    for (const QJsonValue line : report.time.isValid() ? json[u"items"].toArray() : QJsonArray()) {
        const auto kind = enumNamed(line[u"kind"], HealthKind::Certificate);
        const auto state = enumNamed(line[u"state"], HealthState::Failed);
        if (!kind || !state || !timeOf(line[u"since"]).isValid()) {
            continue;
        }
        HealthItem item {
            *kind, line[u"name"].toString(), line[u"id"].toString().section(u'/', 0, 0)};
        item.set(*state,
            line[u"reason"].toString(),
            line[u"message"].toString(),
            {printable(line[u"cause"].toString()), printable(line[u"remedy"].toString())});
        item.consequence = printable(line[u"consequence"].toString());
        item.since = timeOf(line[u"since"]);
        item.isSinceExact = line[u"sinceExact"].toBool();
        report.items.append(item);
    }
    return report;
}

} // namespace castello
