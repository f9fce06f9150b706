// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/healthitem.h"

#include "model/base/text.h"
#include "model/validate/clearsecrets.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

QString HealthItem::id() const
{
    return (type.isEmpty() ? stableName(kind) : type.toLower()) + u'/' + name;
}

void HealthItem::set(
    HealthState newState, const QString &why, const QString &said, Diagnosis likely)
{
    state = newState;
    reason = printable(why);
    words = quoted(said);
    diagnosis = std::move(likely);
}

QString quoted(const QString &text)
{
    constexpr qsizetype kLongest = 2000;
    return text.isEmpty() ? text : printable(withoutClearSecrets(text).simplified().left(kLongest));
}

QString stableName(HealthState state)
{
    constexpr std::array kNames {
        "healthy", "progressing", "suspended", "unknown", "degraded", "failed"};
    return QString::fromLatin1(kNames.at(size_t(state)));
}

QString stableName(HealthKind kind)
{
    constexpr std::array kNames {"provider",
        "host",
        "machine",
        "disk",
        "etcd",
        "kubernetes-api",
        "service",
        "volume",
        "workload",
        "flux",
        "certificate"};
    return QString::fromLatin1(kNames.at(size_t(kind)));
}

QString toText(HealthState state)
{
    switch (state) {
    case HealthState::Healthy:
        return Text::tr("Healthy", "health");
    case HealthState::Progressing:
        return Text::tr("Progressing", "health");
    case HealthState::Suspended:
        return Text::tr("Suspended", "health");
    case HealthState::Unknown:
        return Text::tr("Unknown", "health");
    case HealthState::Degraded:
        return Text::tr("Degraded", "health");
    case HealthState::Failed:
        break;
    }
    return Text::tr("Failed", "health");
}

QString kindText(const HealthItem &item)
{
    switch (item.kind) {
    case HealthKind::Provider:
        return Text::tr("Provider", "health");
    case HealthKind::Host:
        return Text::tr("Host", "health");
    case HealthKind::Machine:
        return Text::tr("Machine", "health");
    case HealthKind::Disk:
        return item.type.isEmpty() ? Text::tr("Disk", "health") : Text::tr("PVC", "health");
    case HealthKind::Etcd:
        return u"etcd"_s;
    case HealthKind::KubernetesApi:
        return u"Kubernetes API"_s;
    case HealthKind::Service:
        return Text::tr("Service", "health");
    case HealthKind::Volume:
        return item.type.isEmpty()   ? Text::tr("Volume", "health")
            : item.type == u"Backup" ? Text::tr("Backup", "health")
                                     : Text::tr("Backup target", "health");
    case HealthKind::Certificate:
        return Text::tr("Certificate", "health");
    case HealthKind::Flux:
        return item.type.isEmpty() ? Text::tr("Image updates", "health") : item.type;
    case HealthKind::Workload:
        break;
    }
    return item.type;
}

QString ageText(const HealthItem &item, const QDateTime &now)
{
    const qint64 minutes = std::max<qint64>(item.since.secsTo(now), 0) / 60;
    const qint64 hours = minutes / 60;
    if (minutes == 0) {
        return item.isSinceExact ? Text::tr("under 1 min") : Text::tr("first seen now");
    }
    const QString age = hours == 0 ? Text::tr("%1 min", "age").arg(minutes)
        : hours < 48               ? Text::tr("%1 h %2 min", "age").arg(hours).arg(minutes % 60)
                                   : Text::tr("%1 d", "age in days").arg(hours / 24);
    return item.isSinceExact ? age : Text::tr("at least %1", "age").arg(age);
}

QStringList explanationOf(const HealthItem &item)
{
    QStringList lines;
    const auto add = [&lines](const QString &form, const QString &text) {
        if (!text.isEmpty()) {
            lines.append(form.arg(text));
        }
    };
    add(Text::tr("Likely cause: %1"), item.diagnosis.cause);
    add(Text::tr("Consequence: %1"), item.consequence);
    add(Text::tr("Remedy: %1"), item.diagnosis.remedy.toString());
    add(Text::tr("Message: %1"), item.words);
    return lines;
}

QJsonObject toJson(const HealthItem &item)
{
    return {{u"id"_s, item.id()},
        {u"kind"_s, stableName(item.kind)},
        {u"name"_s, item.name},
        {u"item"_s, item.items.value(0)},
        {u"state"_s, stableName(item.state)},
        {u"since"_s, item.since.toUTC().toString(Qt::ISODate)},
        {u"sinceExact"_s, item.isSinceExact},
        {u"reason"_s, item.reason},
        {u"message"_s, item.words},
        {u"cause"_s, item.diagnosis.cause},
        {u"consequence"_s, item.consequence},
        {u"remedy"_s, item.diagnosis.remedy.toString()}};
}

bool concerns(const QStringList &items, const QString &selected)
{
    return selected.isEmpty() || std::ranges::any_of(items, [&selected](const QString &item) {
        return item.startsWith(selected)
            && (item.size() == selected.size() || item.at(selected.size()) == u'.');
    });
}

} // namespace castello
