// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/site.h"
#include "backends/engine/operations/recovery.h"
#include "model/base/shellword.h"
#include "model/base/text.h"
#include "model/generate/storagemachines.h"

#include <QDateTime>
#include <QDir>
#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString timeText(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime(), QLocale::ShortFormat);
}

QString ageText(const Site &site, const QDateTime &takenAt)
{
    const qint64 minutes = std::max<qint64>(takenAt.secsTo(site.now()) / 60, 0);
    return minutes < 120 ? Text::tr("%n minute(s)", nullptr, int(minutes))
        : minutes < 2880 ? Text::tr("%n hour(s)", nullptr, int(minutes / 60))
                         : Text::tr("%n day(s)", nullptr, int(minutes / 1440));
}

/// Whether volumes may have copies on what is wiped: Longhorn uses the system disk of a machine
/// that runs pods and has no disk for it, and did so everywhere before it was told where.
bool mayHoldVolumes(const Site &site, const Machine &machine)
{
    return site.castle.components.longhorn && runsWorkloads(site.castle, machine.role)
        && !machine.dataDisks.contains(kLonghornVolume);
}

} // namespace

QStringList explanationOf(const EtcdRecovery &recovery)
{
    const Site &site = *recovery.cluster->site;
    QStringList lines;
    if (recovery.survivor) {
        lines.append(Text::tr(
            "etcd has permanently lost quorum. It will be recovered from the data on %1, which is "
            "the newest available. A copy of that data is first saved next to the castle file.")
                .arg(recovery.survivor->name));
    } else {
        lines.append(Text::tr("etcd has permanently lost quorum. It will be recovered from %1.")
                .arg(QDir::toNativeSeparators(recovery.snapshot)));
    }
    if (recovery.takenAt) {
        lines.append(
            Text::tr("All changes made in the cluster since %1 (%2 ago) will be lost.", "time, age")
                .arg(timeText(*recovery.takenAt), ageText(site, *recovery.takenAt)));
    } else if (!recovery.survivor) {
        lines.append(Text::tr(
            "All changes made in the cluster since that snapshot was taken will be lost."));
    }
    for (const Machine &machine : recovery.wiped) {
        lines.append(
            Text::tr("%1 will be wiped, except for its config and its data disks, and restarted.")
                .arg(machine.name));
        if (mayHoldVolumes(site, machine)) {
            lines.append(Text::tr("%1 runs pods: Longhorn replicas on its system disk are lost. A "
                                  "volume with no other replica is lost too.")
                    .arg(machine.name));
        }
    }
    if (!recovery.lost.isEmpty()) {
        lines.append(Text::tr("If you can bring %1 back, stop here and start those machines "
                              "instead. Then nothing is lost.")
                .arg(recovery.lost.join(", "_L1)));
    }
    for (const QString &name : recovery.lost) {
        lines.append(Text::tr("%1 does not respond and may have old etcd data. It must not rejoin "
                              "the cluster with that data. Start its host disconnected from the "
                              "network, and destroy the VM on that host.")
                .arg(name));
    }
    lines.append(Text::tr("Volumes on other disks keep their data. Longhorn loses track of "
                          "replicas that are newer than the recovered etcd data."));
    return lines;
}

} // namespace castello
