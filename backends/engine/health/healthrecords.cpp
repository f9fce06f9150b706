// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/healthrecords.h"

#include "model/base/text.h"
#include "model/system/files.h"

#include <QDir>
#include <QJsonDocument>
#include <QLockFile>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kReportFile = u"/report.json"_s;
const QString kEventsFile = u"/events.jsonl"_s;
const QString kUsageFile = u"/usage.jsonl"_s;
constexpr int kKeptDays = 7;
constexpr std::chrono::seconds kLockPatience {2};

template <class Range>
QByteArray jsonLinesOf(const Range &values)
{
    QByteArray lines;
    for (const auto &value : values) {
        lines += QJsonDocument(toJson(value)).toJson(QJsonDocument::Compact) + '\n';
    }
    return lines;
}

} // namespace

HealthRecords::HealthRecords(const QString &journalFolder)
    : m_folder(journalFolder + u"/health"_s)
{ }

HealthReport HealthRecords::readReport() const
{
    return reportFromJson(read(kReportFile).value(0));
}

void HealthRecords::keepReport(const HealthReport &report)
{
    replace(kReportFile, jsonLinesOf(QList {report}));
}

QList<CastleEvent> HealthRecords::readEvents(const QDateTime &now)
{
    QLockFile lock(m_folder + u"/lock"_s);
    const bool mayClear = QDir(m_folder).exists() && lock.tryLock(kLockPatience);
    const QList<QJsonObject> lines = read(kEventsFile);
    m_forgottenUntil = now.addDays(-kKeptDays);
    QMap<QString, CastleEvent> byId;
    for (const QJsonObject &line : lines) {
        if (const auto event = eventFromJson(line); event && event->time > m_forgottenUntil) {
            byId.insert(event->id, *event);
        }
    }
    QList<CastleEvent> events = byId.values();
    std::ranges::stable_sort(events, {}, &CastleEvent::time);
    if (const qsizetype surplus = events.size() - kMostEvents; surplus > 0) {
        m_forgottenUntil = events.at(surplus - 1).time;
        events.remove(0, surplus);
    }
    m_counts.clear();
    for (const CastleEvent &event : std::as_const(events)) {
        m_counts.insert(event.id, event.count);
    }
    m_addedEvents = 0;
    if (mayClear && events.size() < lines.size()) {
        replace(kEventsFile, jsonLinesOf(events));
    }
    return events;
}

QList<CastleEvent> HealthRecords::keepEvents(QList<CastleEvent> events, const QDateTime &now)
{
    if (m_addedEvents > kMostEvents / 4 || m_forgottenUntil < now.addDays(-kKeptDays - 1)) {
        (void)readEvents(now);
    }
    events.removeIf([this](const CastleEvent &event) {
        if (event.time <= m_forgottenUntil || m_counts.value(event.id) >= event.count) {
            return true;
        }
        m_counts.insert(event.id, event.count);
        return false;
    });
    if (events.isEmpty()) {
        return events;
    }
    std::ranges::stable_sort(events, {}, &CastleEvent::time);
    m_addedEvents += events.size();
    QDir().mkpath(m_folder);
    QLockFile lock(m_folder + u"/lock"_s);
    (void)lock.tryLock(kLockPatience); // else a line may be lost, which is better than all of them
    QFile file(m_folder + kEventsFile);
    const bool isOpen = openPrivate(file, QIODevice::ReadWrite | QIODevice::Append).has_value();
    const bool isTorn
        = isOpen && file.size() > 0 && file.seek(file.size() - 1) && file.read(1) != "\n";
    const QByteArray lines = (isTorn ? "\n" : "") + jsonLinesOf(events);
    const bool isWritten = isOpen && file.write(lines) == lines.size() && file.flush();
    noteOutcome(isWritten, file.errorString());
    return events;
}

UsageHistory HealthRecords::readUsage(const QDateTime &now) const
{
    UsageHistory history;
    for (const QJsonObject &line : read(kUsageFile)) {
        if (const auto series = usageFromJson(line)) {
            addUsage(history, *series);
        }
    }
    thinOut(history, now);
    return history;
}

void HealthRecords::keepUsage(const UsageHistory &usage, const QDateTime &now)
{
    UsageHistory all = readUsage(now);
    for (const UsageSeries &series : usage) {
        addUsage(all, series);
    }
    thinOut(all, now);
    replace(kUsageFile, jsonLinesOf(all));
}

QList<QJsonObject> HealthRecords::read(const QString &name) const
{
    QList<QJsonObject> lines;
    QFile file(m_folder + name);
    for (const bool isOpen = file.open(QIODevice::ReadOnly); isOpen && !file.atEnd();) {
        lines.append(QJsonDocument::fromJson(file.readLine()).object());
    }
    return lines;
}

void HealthRecords::replace(const QString &name, const QByteArray &content)
{
    QDir().mkpath(m_folder);
    const auto written = replaceFile(m_folder + name, content, Readers::Owner);
    noteOutcome(written.has_value(), written ? QString() : written.error().detail);
}

void HealthRecords::noteOutcome(bool isWritten, const QString &why)
{
    if (!isWritten) {
        m_trouble = failure(ErrorCode::PermissionDenied,
            Text::tr("events and usage data cannot be saved in %1; free up disk space, or make the "
                     "folder writable")
                .arg(QDir::toNativeSeparators(m_folder)),
            why)
                        .error();
    }
}

} // namespace castello
