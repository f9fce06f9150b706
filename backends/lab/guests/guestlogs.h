// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/callresult.h"
#include "backends/lab/guests/guestpark.h"

/// Logs of machines and pods. The lines are the lab's own, and follow from the time; how many are
/// kept, and what is lost when, is as in Talos v1.14 (runtime/logging/circular.go) and the kubelet.
namespace castello::lab {

/// A log at one moment. Its lines are numbered from the first that was ever written.
struct GuestLog
{
    qint64 first = 0; ///< that is still kept
    qint64 end = 0;
    std::function<QByteArray(qint64)> line {};

    /// Where the last so many lines begin; all for a number below nought, none for nought.
    [[nodiscard]] qint64 startOfTail(qint64 lines) const;
    [[nodiscard]] QByteArrayList from(qint64 start) const;
};

/// To be called whenever a machine's services may have changed.
void noteServiceEvents(TalosMachine &machine, Scheduler::Time now);

struct GuestContainer
{
    QString id; ///< `NAMESPACE/POD:CONTAINER:ID`
    QString status; ///< `CONTAINER_RUNNING`, `CONTAINER_EXITED`
};

/// The containers of the static pods. Controller manager and scheduler also have an exited one,
/// because they fail until the API server answers. Source: recorded from Talos v1.13.9.
[[nodiscard]] QList<GuestContainer> staticPodContainers(const TalosMachine &machine);

/// Of a service, or of `NAMESPACE/POD:CONTAINER[:ID]`. Without an ID, Talos takes the first
/// container of that name, which may have exited. Errors: Unknown (it has written none).
[[nodiscard]] CallResult<GuestLog> machineLog(
    const GuestPark &park, const TalosMachine &machine, const QString &id);
[[nodiscard]] GuestLog kernelLog(const TalosMachine &machine);
[[nodiscard]] GuestLog podLog(const Pod &pod, bool withTimes, Scheduler::Time now);

} // namespace castello::lab
