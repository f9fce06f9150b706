// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/usage.h"

#include "model/base/text.h"
#include "model/health/loglines.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QStringList &usageKindNames()
{
    static const QStringList names {u"machine"_s, u"pod"_s, u"claim"_s};
    return names;
}

/// So bounded that sums and percentages of such do not overflow.
qint64 amountOf(const QJsonValue &value)
{
    return std::clamp<qint64>(value.toInteger(), 0, qint64(1) << 54);
}

/// The kubelet sums up only a card that is called eth0.
qint64 trafficOf(const QJsonValue &network, QStringView direction)
{
    qint64 sum = amountOf(network[direction]);
    for (const QJsonValue card : sum == 0 ? network[u"interfaces"].toArray() : QJsonArray()) {
        const QString name = card[u"name"].toString();
        if (name.startsWith(u"eth") || name.startsWith(u"en")) {
            sum = amountOf(sum + amountOf(card[direction]));
        }
    }
    return sum;
}

/// The kubelet answers from a cache, so rates need the time of the sample. A time far from ours
/// comes from a wrong clock.
qint64 sampleTimeOf(const QJsonValue &stats, const QDateTime &now)
{
    const QDateTime told
        = QDateTime::fromString(stats[u"network"][u"time"].toString(), Qt::ISODate);
    const bool isPlausible = told.isValid() && std::abs(told.secsTo(now)) < kUsageGapSeconds / 3;
    return (isPlausible ? told : now).toSecsSinceEpoch();
}

UsageSeries seriesOf(UsageSeries::Kind kind,
    const QString &name,
    const QJsonValue &stats,
    const QJsonValue &disk,
    const QDateTime &now)
{
    UsageSeries series {kind, printable(name)};
    UsagePoint point {sampleTimeOf(stats, now),
        amountOf(stats[u"cpu"][u"usageNanoCores"]) / 1'000'000,
        amountOf(stats[u"memory"][u"workingSetBytes"]),
        amountOf(disk[u"usedBytes"]),
        trafficOf(stats[u"network"], u"rxBytes"),
        trafficOf(stats[u"network"], u"txBytes")};
    if (const QJsonValue left = stats[u"memory"][u"availableBytes"]; !left.isUndefined()) {
        series.limit.memory = point.memory + amountOf(left);
    }
    if (kind != UsageSeries::Kind::Pod) { // which is told what its machine has
        series.limit.disk = point.disk + amountOf(disk[u"availableBytes"]);
    }
    series.points = {point};
    return series;
}

QString nameOfRef(const QJsonValue &reference)
{
    return reference[u"namespace"].toString() + u'/' + reference[u"name"].toString();
}

QJsonArray arrayOf(const UsagePoint &point)
{
    return {point.time, point.millicores, point.memory, point.disk, point.received, point.sent};
}

UsagePoint pointOf(const QJsonValue &array)
{
    return {amountOf(array[0]),
        amountOf(array[1]),
        amountOf(array[2]),
        amountOf(array[3]),
        amountOf(array[4]),
        amountOf(array[5])};
}

QString withShare(const QString &text, qint64 used, qint64 limit)
{
    return limit > 0 ? u"%1 (%2%)"_s.arg(text, QString::number(used * 100 / limit)) : text;
}

} // namespace

QString UsageSeries::id() const
{
    return usageKindNames().at(qsizetype(kind)) + u'/' + name;
}

std::optional<std::pair<qint64, qint64>> UsageSeries::trafficAt(qsizetype point) const
{
    if (point == 0 || kind == Kind::Claim) {
        return std::nullopt;
    }
    const UsagePoint &before = points.at(point - 1);
    const UsagePoint &after = points.at(point);
    const qint64 seconds = after.time - before.time;
    const bool wasRestarted = after.received < before.received || after.sent < before.sent;
    if (seconds <= 0 || seconds > kUsageGapSeconds || wasRestarted
        || after.received + after.sent == 0) {
        return std::nullopt;
    }
    return std::pair(
        (after.received - before.received) / seconds, (after.sent - before.sent) / seconds);
}

bool UsageSeries::isCurrent(const QDateTime &now) const
{
    return now.toSecsSinceEpoch() - points.last().time <= kUsageGapSeconds;
}

QStringList UsageSeries::textsAt(qsizetype point) const
{
    const UsagePoint &at = points.at(point);
    const QString disk = withShare(bytesText(at.disk), at.disk, limit.disk);
    if (kind == Kind::Claim) {
        return {QString(), QString(), disk, QString()};
    }
    const auto traffic = trafficAt(point);
    return {withShare(QString::number(at.millicores) + u'm', at.millicores, limit.millicores),
        withShare(bytesText(at.memory), at.memory, limit.memory),
        disk,
        traffic ? Text::tr("%1/s in, %2/s out")
                      .arg(bytesText(traffic->first), bytesText(traffic->second))
                : QString()};
}

QList<UsageSeries> readStatsSummary(const QJsonObject &summary, const QDateTime &now)
{
    using Kind = UsageSeries::Kind;
    const QJsonValue machine = summary[u"node"];
    QList<UsageSeries> all {
        seriesOf(Kind::Machine, machine[u"nodeName"].toString(), machine, machine[u"fs"], now)};
    for (const QJsonValue pod : summary[u"pods"].toArray()) {
        all << seriesOf(Kind::Pod, nameOfRef(pod[u"podRef"]), pod, pod[u"ephemeral-storage"], now);
        for (const QJsonValue volume : pod[u"volume"].toArray()) {
            if (volume[u"pvcRef"].isObject()) {
                all << seriesOf(Kind::Claim, nameOfRef(volume[u"pvcRef"]), {}, volume, now);
            }
        }
    }
    return all;
}

void addUsage(UsageHistory &history, const UsageSeries &more)
{
    UsageSeries &series = history[more.id()];
    QList<UsagePoint> points = std::move(series.points);
    for (const UsagePoint &point : more.points) {
        const auto place = std::ranges::lower_bound(points, point.time, {}, &UsagePoint::time);
        if (place == points.end() || place->time != point.time) {
            points.insert(place, point);
        }
    }
    series = more;
    series.points = std::move(points);
}

void thinOut(UsageHistory &history, const QDateTime &now)
{
    constexpr qint64 kHour = 3600;
    constexpr qint64 kStep = 300;
    const qint64 end = now.toSecsSinceEpoch();
    for (auto it = history.begin(); it != history.end();) {
        QList<UsagePoint> kept;
        for (const UsagePoint &point : std::as_const(it->points)) {
            const qint64 age = end - point.time;
            const bool isFirstOfStep
                = kept.isEmpty() || kept.last().time / kStep != point.time / kStep;
            if (age > -kHour && age <= 24 * kHour && (age <= kHour || isFirstOfStep)) {
                kept.append(point);
            }
        }
        it->points = kept;
        it = kept.isEmpty() ? history.erase(it) : std::next(it);
    }
}

QJsonObject toJson(const UsageSeries &series)
{
    QJsonArray points;
    for (const UsagePoint &point : series.points) {
        points.append(arrayOf(point));
    }
    return {{u"kind"_s, usageKindNames().at(qsizetype(series.kind))},
        {u"name"_s, series.name},
        {u"items"_s, QJsonArray::fromStringList(series.items)},
        {u"limit"_s, arrayOf(series.limit)},
        {u"points"_s, points}};
}

std::optional<UsageSeries> usageFromJson(const QJsonObject &json)
{
    const qsizetype kind = usageKindNames().indexOf(json[u"kind"].toString());
    if (kind < 0 || json[u"points"].toArray().isEmpty()) {
        return std::nullopt;
    }
    UsageSeries series {UsageSeries::Kind(kind),
        printable(json[u"name"].toString()),
        json[u"items"].toVariant().toStringList(),
        pointOf(json[u"limit"])};
    for (const QJsonValue point : json[u"points"].toArray()) {
        series.points.append(pointOf(point));
    }
    return series;
}

QString bytesText(qint64 bytes)
{
    return bytes < 1024 ? u"%1 B"_s.arg(bytes) : QLocale().formattedDataSize(bytes, 1);
}

} // namespace castello
