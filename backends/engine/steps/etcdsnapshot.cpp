// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/steps/steps.h"
#include "model/base/text.h"

#include <QLocale>

namespace castello::steps {

Async<QString> snapshotEtcd(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    // Of a run only the last one is kept: a step that is done again adds nothing.
    const QDateTime run = cluster->lease ? cluster->lease->lease.since : cluster->now();
    const auto report = [context](const QString &machine, qint64 bytes) {
        if (bytes == 0) {
            context->report(Text::tr("etcd to come from %1").arg(machine));
        }
    };
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, run, report, stop));
    co_return Text::tr("etcd is kept in %1, %2", "file, size")
        .arg(
            shownPath(*cluster->site, kept.backup), QLocale().formattedDataSize(kept.backup.bytes));
}

} // namespace castello::steps
