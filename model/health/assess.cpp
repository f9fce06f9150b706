// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/assess.h"

#include "model/base/text.h"
#include "model/health/rootcauses.h"
#include "model/health/upkeep.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QStringList consequencesForVolumes(const ObservedCastle &seen, const QStringList &machines)
{
    const QMap<QString, QStringList> places = replicaPlaces(seen); // failed ones among them
    const bool areUp
        = std::ranges::none_of(machines, [&seen](const QString &it) { return seen.isDown(it); });
    QStringList atRisk;
    QStringList gone;
    QStringList thinned;
    for (const QJsonObject &volume : seen.objects[Watched::Volumes]) {
        const bool isDegraded = volume[u"status"][u"robustness"] == "degraded"_L1;
        QStringList left = places[volume[u"metadata"][u"name"].toString()];
        if (left.removeIf([&](const QString &it) { return machines.contains(it); }) > 0) {
            left.removeIf([&seen](const QString &it) { return seen.isDown(it); });
            (left.isEmpty()               ? gone
                    : isDegraded && areUp ? atRisk
                                          : thinned)
                .append(nameOfVolume(volume));
        }
    }
    QStringList sentences;
    if (!gone.isEmpty()) {
        sentences << Text::tr("Volumes without any replica: %1.").arg(someOf(gone));
    }
    if (!atRisk.isEmpty()) {
        sentences << Text::tr("Degraded volumes that may lose their last healthy replica: %1.")
                         .arg(someOf(atRisk));
    }
    if (!thinned.isEmpty()) {
        sentences << Text::tr("Volumes with fewer replicas: %1.").arg(someOf(thinned));
    }
    return sentences;
}

QList<HealthItem> assessHealth(const ObservedCastle &seen)
{
    if (!seen.isDeployed()) {
        return {};
    }
    QList<HealthItem> all
        = machineHealth(seen) + storageHealth(seen) + backupHealth(seen) + upkeepHealth(seen);
    if (!seen.kubernetesTrouble) { // else its one line stands for all that it would tell
        all += workloadHealth(seen) + fluxHealth(seen);
    }
    for (HealthItem &item :
        all) { // which have names in them that anybody in the cluster may choose
        for (QString *text : {&item.name,
                 &item.type,
                 &item.consequence,
                 &item.diagnosis.cause,
                 &item.diagnosis.remedy.text}) {
            *text = printable(*text);
        }
        if (auto &command = item.diagnosis.remedy.command) {
            command->scope = seen.scope;
            if (command->kind == Suggestion::PreviousLogs && item.kind == HealthKind::Workload) {
                command->arguments = {item.id()};
            }
            std::ranges::transform(command->arguments,
                command->arguments.begin(),
                [](const QString &it) { return printable(it); });
        }
    }
    return all;
}

// Those that run on every machine, or belong to one, go with it: nobody misses them.
QStringList consequencesForWorkloads(const ObservedCastle &seen, const QStringList &machines)
{
    QStringList gone;
    QStringList thinned;
    for (const Workload &workload : workloadsOf(seen)) {
        if (workload.type != u"Deployment" && workload.type != u"StatefulSet") {
            continue;
        }
        const auto there = std::ranges::count_if(workload.pods,
            [&](const QJsonObject &pod) { return machines.contains(machineOfPod(pod)); });
        if (there > 0) {
            (there == workload.pods.size() ? gone : thinned).append(workload.fullName());
        }
    }
    std::ranges::stable_partition(gone, isUsersOwn);
    std::ranges::stable_partition(thinned, isUsersOwn);
    QStringList sentences;
    if (!gone.isEmpty()) {
        sentences << Text::tr("Workloads with no pod until one starts on another node: %1.")
                         .arg(someOf(gone));
    }
    if (!thinned.isEmpty()) {
        sentences << Text::tr("Workloads with fewer replicas: %1.").arg(someOf(thinned));
    }
    return sentences;
}

QString consequenceOfLosing(const ObservedCastle &seen, const QStringList &machines)
{
    QStringList sentences;
    EtcdVotes votes = etcdVotes(seen);
    const auto isLost = [&machines](const QString &name) { return machines.contains(name); };
    if (std::ranges::any_of(votes.members, isLost)) {
        votes.well.removeIf(isLost);
        sentences << votes.toText();
    }
    sentences += consequencesForWorkloads(seen, machines) + consequencesForVolumes(seen, machines);
    if (sentences.isEmpty()) {
        return seen.objects[Watched::Pods].isEmpty()
            ? Text::tr("Castello does not know which pods are affected.")
            : Text::tr("No application pod is affected.");
    }
    return sentences.join(u' ');
}

QString someOf(QStringList names)
{
    constexpr qsizetype kMost = 6;
    names.removeDuplicates();
    const QString first = names.mid(0, kMost).join(u", "_s);
    return names.size() <= kMost ? first
                                 : Text::tr("%1 and %2 more").arg(first).arg(names.size() - kMost);
}

} // namespace castello
