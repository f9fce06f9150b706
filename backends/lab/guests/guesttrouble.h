// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"

#include <QMap>
#include <QString>

namespace castello::lab {

class GuestPark;
class TalosMachine;

/// What does not come up on a machine, and what Talos says of it.
struct GuestTrouble
{
    QString machine; ///< its name; empty = every one
    /// `boot`, `installer`, `time`, the services `apid`, `cri`, `kubelet` and `etcd`, or a static
    /// pod: `kube-apiserver` …
    QString part;
    QString state {};
    QString words {};
    QString lastLogLine {};
    Scheduler::Time until = Scheduler::Time::max();
};

/// One that machines reach without the internet.
struct HouseRegistry
{
    QByteArray authority; ///< PEM, which they must have been given
    QString login; ///< empty = it asks for none
};

/// Why the machine does not get this image; empty when it does.
[[nodiscard]] QString pullTrouble(
    const GuestPark &park, const TalosMachine &machine, const QString &image);

/// By part: those that the park was given, and what follows from a house without the internet.
[[nodiscard]] QMap<QString, GuestTrouble> troublesOf(
    const GuestPark &park, const TalosMachine &machine);

} // namespace castello::lab
