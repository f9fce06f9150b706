// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

namespace castello::test {

/// If CASTELLO_TRACE names a folder, writes a simulated call and its virtual time to this test's
/// file there. Two runs of a virtual-time test must write the same file.
inline void traceCall(const lab::Scheduler &scheduler, const QByteArray &call)
{
    static const QString folder = qEnvironmentVariable("CASTELLO_TRACE");
    if (folder.isEmpty()) {
        return;
    }
    static QFile file(QStringLiteral("%1/%2.%3.trace")
            .arg(folder,
                QCoreApplication::applicationName(),
                qEnvironmentVariable("CASTELLO_SHARD", QStringLiteral("all")).section(u'/', 0, 0)));
    if (!file.isOpen() && !(QDir().mkpath(folder) && file.open(QIODevice::WriteOnly))) {
        qFatal("Cannot write %s", qPrintable(file.fileName()));
    }
    file.write(QByteArray::number(scheduler.now().time_since_epoch().count()) + ' ' + call + '\n');
}

} // namespace castello::test
