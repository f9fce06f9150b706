// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/health/healthrecords.h"
#include "backends/providers/provider.h"
#include "model/providers/clouddeployment.h"

/// Looking into a living castle, part by part. Nothing is changed there. What does not answer is no
/// error but an observation, so that the only error of a part is Cancelled.
namespace castello {

/// What was seen of one castle, and the way to more. Used from one thread.
struct Lookout
{
    explicit Lookout(SitePointer site);

    SitePointer site;
    ClusterPointer cluster; ///< as its providers last told it
    ObservedCastle seen;
    HealthRecords records;
    HealthReport report; ///< the last one; at first that of the records
    QList<CastleEvent> pendingEvents {}; ///< seen since, perhaps not for the first time

    QMap<QString, ProviderWorld> worlds {}; ///< by provider
    QMap<QString, QDateTime> silentSince {}; ///< of providers
    QMap<Watched, QString> versions {}; ///< of the kinds that the API knows
    QDateTime measuredAt {}; ///< when usage was last asked for

    /// Errors: NotFound.
    [[nodiscard]] Result<MachineApiPointer> talos(const QString &machine) const;
};
using LookoutPointer = std::shared_ptr<Lookout>;

/// Calls that are on at a time: each answer costs a TLS handshake.
inline constexpr int kHealthLanes = 16;

/// Errors: Cancelled.
[[nodiscard]] Result<void> unlessStopped(const std::stop_token &stop);

[[nodiscard]] QList<Watched> allWatched();

/// Everything but usage and the providers' tasks, once. Errors: Cancelled, and those of loadAccess;
/// NotFound when there are machines and no secrets.
[[nodiscard]] Async<LookoutPointer> inspect(SitePointer site, std::stop_token stop);

/// One request a provider while nothing changes. Machines whose VM or host is another than before
/// are asked before that counts, and their names returned.
[[nodiscard]] Async<QStringList> lookAtProviders(LookoutPointer lookout, std::stop_token stop);
[[nodiscard]] Async<void> lookAtMachines(
    LookoutPointer lookout, QStringList machines, std::stop_token stop);
[[nodiscard]] Async<void> lookAtObjects(LookoutPointer lookout, Watched kind, std::stop_token stop);
[[nodiscard]] Async<void> lookAtTasks(
    LookoutPointer lookout, QDateTime since, std::stop_token stop);
/// False when some kubelet that should have answered did not.
[[nodiscard]] Async<bool> lookAtUsage(
    LookoutPointer lookout, QStringList machines, std::stop_token stop);

/// What is new after some looks.
struct HealthNews
{
    HealthReport report;
    QString summary {};
    HealthChanges changes {};
    QList<CastleEvent> events {}; ///< oldest first
    std::optional<UsageHistory> usage {}; ///< all of it, when there is more
    QDateTime measuredAt {}; ///< what has no point since then is gone, or did not answer
    std::optional<Error> recordsTrouble {};
    bool haveVmsChanged = false; ///< or their hosts, by what the providers tell
    bool isRefused = false; ///< by a provider, which is then not asked again
    QList<OtherDeployment> elsewhere {}; ///< only in the first news
};

/// Judges what was seen, and keeps the events. The report is not kept yet.
[[nodiscard]] HealthNews digest(Lookout &lookout);

/// Completes what inspect saw, and keeps it. Its events are all of the last week, its changes every
/// item.
[[nodiscard]] Async<HealthNews> firstNews(LookoutPointer lookout, std::stop_token stop);

} // namespace castello
