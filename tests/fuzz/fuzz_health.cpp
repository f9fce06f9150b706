// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/assess.h"
#include "model/health/castleevent.h"

#include <QJsonDocument>

#include <cstdint>
#include <cstdlib>

using namespace castello;

/// The input is a log, and as JSON an object of every kind, a kubelet's summary, and a line of
/// every record. What is shown of it never steers a terminal.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray input(reinterpret_cast<const char *>(data), qsizetype(size));
    const QJsonObject json = QJsonDocument::fromJson(input).object();
    const QString name = QStringLiteral("oak");
    LogLines log;
    QStringList shown = log.take(input);
    shown += log.finish();

    ObservedCastle seen {Castle(), QDateTime::fromSecsSinceEpoch(1'800'000'000)};
    seen.machines.insert(name, {name, {}, true, {}, ObservedVm(), {{name, name}}});
    for (int kind = 0; kind <= int(Watched::Certificates); ++kind) {
        seen.objects[Watched(kind)] = {{name, json}, {QStringLiteral("longhorn-system/oak"), json}};
    }
    QList<UsageSeries> usage = readStatsSummary(json, seen.now);
    usage.append(usageFromJson(json).value_or(usage.first()));
    for (const UsageSeries &series : std::as_const(usage)) {
        addUsage(seen.usage, series);
        shown += series.textsAt(series.points.size() - 1) << series.name;
    }
    const HealthReport report = nextReport(reportFromJson(json), assessHealth(seen), seen.now);
    for (const HealthItem &item : report.items) {
        shown += explanationOf(item)
            << item.name << kindText(item) << item.reason << ageText(item, seen.now);
    }
    for (const CastleEvent &event :
        {kubernetesEvent(seen, json), eventFromJson(json).value_or(CastleEvent())}) {
        shown << event.subject << event.reason << event.message;
    }
    if (shown.join(u' ').contains(u'\x1b')) {
        std::abort();
    }
    return 0;
}
