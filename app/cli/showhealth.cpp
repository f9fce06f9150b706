// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showhealth.h"

#include "model/base/text.h"

#include <QJsonArray>
#include <QTimeZone>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QStringList aligned(const QList<QStringList> &rows)
{
    QList<qsizetype> widths;
    for (const QStringList &row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (qsizetype column = 0; column < row.size(); ++column) {
            widths[column] = std::max(widths.at(column), row.at(column).size());
        }
    }
    QStringList lines;
    for (const QStringList &row : rows) {
        QString line;
        for (qsizetype column = 0; column < row.size(); ++column) {
            line += row.at(column).leftJustified(widths.at(column) + 2);
        }
        lines.append(line.trimmed());
    }
    return lines;
}

void printTable(const Console &console, const QList<QStringList> &rows)
{
    for (const QString &line : aligned(rows)) {
        console.print(line);
    }
}

QString localTime(const QDateTime &time)
{
    return time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

QStringList usageHead(const QString &first)
{
    return {first,
        Text::tr("CPU"),
        Text::tr("Memory"),
        Text::tr("Disk", "health"),
        Text::tr("Network")};
}

QJsonObject pointJson(const UsageSeries &series, qsizetype at)
{
    const UsagePoint &point = series.points.at(at);
    const auto traffic = series.trafficAt(at);
    return {{u"id"_s, series.id()},
        {u"time"_s,
            QDateTime::fromSecsSinceEpoch(point.time, QTimeZone::UTC).toString(Qt::ISODate)},
        {u"millicores"_s, point.millicores},
        {u"millicoresLimit"_s, series.limit.millicores},
        {u"memoryBytes"_s, point.memory},
        {u"memoryLimit"_s, series.limit.memory},
        {u"diskBytes"_s, point.disk},
        {u"diskLimit"_s, series.limit.disk},
        {u"receivedPerSecond"_s, traffic ? QJsonValue(traffic->first) : QJsonValue()},
        {u"sentPerSecond"_s, traffic ? QJsonValue(traffic->second) : QJsonValue()}};
}

} // namespace

void showHealthItems(const Console &console, const QList<HealthItem> &items, const QDateTime &now)
{
    QList<QStringList> rows;
    for (const HealthItem &item : items) {
        rows.append({toText(item.state),
            kindText(item),
            item.name,
            ageText(item, now),
            item.needsAttention() ? item.reason : item.words});
    }
    const QStringList lines = aligned(rows);
    for (qsizetype row = 0; row < items.size(); ++row) {
        console.print(lines.at(row));
        for (const QString &line :
            items.at(row).needsAttention() ? explanationOf(items.at(row)) : QStringList()) {
            console.print(u"    "_s + line);
        }
    }
}

void showEvents(const Console &console, const QList<CastleEvent> &events)
{
    QList<QStringList> rows;
    for (const CastleEvent &event : events) {
        rows.append({localTime(event.time),
            event.isWarning ? u"Warning"_s : u"Normal"_s,
            stableName(event.source),
            event.subject,
            event.reason + u": "_s + messageOf(event)});
        console.printJson(toJson(event));
    }
    printTable(console, rows);
}

void showUsage(const Console &console, QList<UsageSeries> current, bool isAll)
{
    constexpr qsizetype kMostPods = 10;
    std::ranges::stable_sort(current, {}, [](const UsageSeries &series) {
        return std::pair(
            series.kind, series.kind == UsageSeries::Kind::Pod ? -series.points.last().memory : 0);
    });
    QList<QStringList> rows {usageHead(Text::tr("Name"))};
    QJsonArray all;
    qsizetype pods = 0;
    for (const UsageSeries &series : std::as_const(current)) {
        all.append(pointJson(series, series.points.size() - 1));
        if (series.kind != UsageSeries::Kind::Pod || ++pods <= kMostPods || isAll) {
            rows.append(QStringList {series.id()} + series.textsAt(series.points.size() - 1));
        }
    }
    printTable(console, rows);
    if (!isAll && pods > kMostPods) {
        console.print(
            Text::tr("Add --all to list %n more pod(s).", nullptr, int(pods - kMostPods)));
    }
    console.printJson({{u"usage"_s, all}});
}

void showUsageOverTime(const Console &console, const UsageSeries &series, qint64 since)
{
    QList<QStringList> rows {usageHead(series.id())};
    QJsonArray all;
    for (qsizetype at = 0; at < series.points.size(); ++at) {
        if (const qint64 time = series.points.at(at).time; time > since) {
            rows.append(
                QStringList {localTime(QDateTime::fromSecsSinceEpoch(time))} + series.textsAt(at));
            all.append(pointJson(series, at));
        }
    }
    printTable(console, since == 0 ? rows : rows.sliced(1));
    console.printJson({{u"usage"_s, all}});
}

} // namespace castello::cli
