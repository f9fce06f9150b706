// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/rootcauses.h"

#include "model/base/text.h"

#include <QMap>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool explains(const HealthItem &cause, const HealthItem &effect)
{
    if (cause.state != HealthState::Failed || cause.kind >= effect.kind) {
        return false;
    }
    const bool isInside = !cause.items.isEmpty() && concerns(effect.items, cause.items.first());
    switch (cause.kind) {
    case HealthKind::Provider:
        return effect.kind == HealthKind::Host && isInside;
    case HealthKind::Host:
        return effect.kind == HealthKind::Machine && effect.state == HealthState::Failed
            && isInside;
    case HealthKind::Machine:
        return effect.downMachines.contains(cause.name)
            || (effect.kind == HealthKind::Service && isInside);
    case HealthKind::Etcd:
        return effect.kind == HealthKind::KubernetesApi;
    case HealthKind::Workload:
        return effect.reason == u"HealthCheckFailed" && isInside;
    default:
        return false;
    }
}

/// It ends, because a cause is of an earlier kind than its effect.
const HealthItem *rootOf(const HealthItem &item, const QList<HealthItem> &troubles)
{
    const auto cause = std::ranges::find_if(
        troubles, [&item](const HealthItem &other) { return explains(other, item); });
    return cause == troubles.cend() ? &item : rootOf(*cause, troubles);
}

} // namespace

QList<RootCause> rootCausesOf(const QList<HealthItem> &troubles)
{
    QMap<const HealthItem *, RootCause> groups; // addresses in one list keep its order
    for (const HealthItem &item : troubles) {
        const HealthItem *root = rootOf(item, troubles);
        if (root == &item) {
            groups[root].cause = item;
        } else {
            groups[root].effects.append(item);
        }
    }
    return groups.values();
}

QString reasonText(const HealthItem &item)
{
    const QMap<QString, QString> texts {
        {u"BackupOverdue"_s, Text::tr("Backup is overdue", "health")},
        {u"CutOff"_s, Text::tr("Cut off", "health")},
        {u"Expired"_s, Text::tr("Expired", "health")},
        {u"Gone"_s, Text::tr("VM is missing", "health")},
        {u"HaError"_s, Text::tr("HA gave up", "health")},
        {u"HostOffline"_s, Text::tr("Host is offline", "health")},
        {u"ListFailed"_s, Text::tr("Cannot be listed", "health")},
        {u"MemberDown"_s, Text::tr("A member is down", "health")},
        {u"NearlyFull"_s, Text::tr("Nearly full", "health")},
        {u"NoBackupJob"_s, Text::tr("No backup job", "health")},
        {u"NoMatchingTag"_s, Text::tr("No matching tag", "health")},
        {u"NoQuorum"_s, Text::tr("No quorum", "health")},
        {u"NotListed"_s, Text::tr("Not in the volume list", "health")},
        {u"NotRegistered"_s, Text::tr("Not registered", "health")},
        {u"NotRenewed"_s, Text::tr("Not renewed", "health")},
        {u"Offline"_s, Text::tr("Offline", "health")},
        {u"Overdue"_s, Text::tr("Overdue", "health")},
        {u"Paused"_s, Text::tr("Paused", "health")},
        {u"Refused"_s, Text::tr("Request refused", "health")},
        {u"ScaledToZero"_s, Text::tr("Scaled to 0", "health")},
        {u"Stopped"_s, Text::tr("Stopped", "health")},
        {u"Stuck"_s, Text::tr("Stuck", "health")},
        {u"TalosUnreachable"_s, Text::tr("Talos is unreachable", "health")},
        {u"Unavailable"_s, Text::tr("Unavailable", "health")},
        {u"Unreachable"_s, Text::tr("Unreachable", "health")},
        {u"HostUnknown"_s, Text::tr("Host not listed", "health")},
        {u"NotRead"_s, Text::tr("Status unknown", "health")},
        {u"HostsOffline"_s, Text::tr("Hosts offline", "health")},
        {u"Unseen"_s, Text::tr("Status unknown", "health")},
        {u"degraded"_s, Text::tr("Replicas are missing", "health")},
        {u"faulted"_s, Text::tr("No usable replica", "health")},
        {u"MachineDown"_s, item.words},
        {QString(), toText(item.state)},
    };
    return texts.value(item.reason, item.reason);
}

bool isUsersOwn(const QString &name)
{
    return !name.contains(u"-system/");
}

BackupSummary backupSummaryOf(const QList<HealthItem> &items)
{
    BackupSummary summary;
    for (const HealthItem &item : items) {
        // A volume without a PVC has no namespace in its name, and is never restored.
        if (item.kind != HealthKind::Volume || !item.type.isEmpty() || !item.name.contains(u'/')) {
            continue;
        }
        summary.volumes.append(item.name);
        if (item.lastBackup.isValid()) {
            summary.oldest = summary.backedUp++ == 0 ? item.lastBackup
                                                     : std::min(summary.oldest, item.lastBackup);
        } else {
            summary.unprotected.append(item.name);
        }
    }
    return summary;
}

QString agoText(const QDateTime &time, const QDateTime &now)
{
    return Text::tr("%1 ago").arg(ageText({.name = {}, .since = time}, now));
}

QStringList healthPhrases(const QList<HealthItem> &items, const QDateTime &now)
{
    QMap<HealthKind, HealthState> worst;
    for (const HealthItem &item : items) {
        const bool isFluxController
            = item.kind == HealthKind::Workload && item.name.startsWith(u"flux-system/");
        const HealthKind kind = isFluxController ? HealthKind::Flux : item.kind;
        if (kind == HealthKind::Etcd || kind == HealthKind::Flux) {
            worst[kind] = std::max(worst[kind], item.state);
        }
    }
    QStringList phrases;
    for (const auto &[kind, state] : worst.asKeyValueRange()) {
        phrases << (kind == HealthKind::Etcd ? u"etcd: "_s : u"Flux: "_s) + toText(state).toLower();
    }
    if (const BackupSummary backups = backupSummaryOf(items); !backups.volumes.isEmpty()) {
        const int missing = int(backups.volumes.size()) - backups.backedUp;
        phrases << (missing > 0 ? Text::tr("%n volume(s) without a backup", nullptr, missing)
                                : Text::tr("backup %1").arg(agoText(backups.oldest, now)));
    }
    return phrases;
}

} // namespace castello
