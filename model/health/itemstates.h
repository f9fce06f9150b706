// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"
#include "model/plan/ownership.h"
#include "model/plan/runevent.h"
#include "model/providers/clouddeployment.h"

#include <QHash>
#include <QSet>

/// Derives the state of each item of a castle from what was observed and what is planned.
namespace castello {

/// How an item stands, desired, planned and actual in one word. Every one has a colour and a shape
/// of its own.
enum class ItemState {
    Drawn, ///< in the castle; nothing is known about the world
    Planned, ///< the plan creates it
    Changing, ///< the plan updates or replaces it
    Leaving, ///< the plan takes it away
    Working, ///< a step of the run is at it now
    Rebooting, ///< a step of the run stops or starts an existing machine
    Waiting, ///< runs, between two of its steps
    Starting, ///< exists, and is not ready
    Running, ///< exists and is ready
    Drifted, ///< exists and differs from the castle
    Failed, ///< a step at it failed, or its health says so
    Degraded, ///< works, with less in reserve
    Suspended, ///< a person cordoned it, or suspended Flux
    Unknown, ///< what would tell does not answer
    Stopped, ///< exists, switched off
    Gone, ///< the run that is on took it away
};

[[nodiscard]] bool isTrouble(ItemState state);
/// Translated: “running”, “to be created”.
[[nodiscard]] QString toText(ItemState state);

/// The world as it was last seen.
struct WorldView
{
    ObservedWorld world;
    Ownership ownership; ///< of the world's VMs, seen from the open castle
    QDateTime readAt; ///< when every VM was last read, not only those that looked different
    /// Machines that are there and are not as the castle says, and in what they differ.
    QMap<MachineId, QList<AttributeChange>> drift {};
    std::optional<QDateTime> bornAt {}; ///< since when the castle is there, by our clock
    double speed = 1; ///< how much faster than life time goes there
    QList<OtherDeployment> elsewhere {};
    friend bool operator==(const WorldView &, const WorldView &) = default;
};

/// Whether something happened between two looks; figures that never rest do not count.
[[nodiscard]] bool isSameWorld(const WorldView &before, const WorldView &now);

/// What the watcher knows of a cluster at one moment. It is replaced as a whole, never changed.
struct ClusterSnapshot
{
    std::optional<WorldView> world {}; ///< nothing = not observed
    QHash<QString, ItemState> troubles {}; ///< see troubleStates
    int attention = 0; ///< the number of health items that need attention
    QHash<QString, QString> captions {}; ///< by path, what an item's card says about its state
    QHash<QString, int> diskPercents {}; ///< by path of a machine, its fullest Longhorn disk
    QHash<QString, QString> symptoms {}; ///< see troubleSymptoms
};

/// The paths of the items that show this health item: its own and the services that it is part of,
/// but not the machines and hosts that it only runs on.
[[nodiscard]] QStringList pathsShowing(const HealthItem &item);

/// The states of the items that are not healthy, by path, and of machines also by UUID. `troubles`
/// has the worst first.
[[nodiscard]] QHash<QString, ItemState> troubleStates(
    const QList<HealthItem> &troubles, const Castle &castle);

/// By path, what is wrong with an item in a few translated words: “1 of 2 ready”. `troubles` has
/// the worst first.
[[nodiscard]] QHash<QString, QString> troubleSymptoms(const QList<HealthItem> &troubles);

/// Adds what these items say on the cards of the canvas: captions and the use of disks.
void addCardFacts(ClusterSnapshot &snapshot, const QList<HealthItem> &items);

/// Where a step of the current or last run is.
struct StepProgress
{
    StepState state = StepState::Waiting;
    QString message; ///< translated: the condition it waits for, or what came of it
    std::chrono::milliseconds elapsed {0};
    QStringList log {}; ///< as RunEvent::log
    friend bool operator==(const StepProgress &, const StepProgress &) = default;
};

/// A plan, indexed by the items that its steps are about, and how far its run is.
struct PlanProgress
{
    PlanProgress() = default;
    PlanProgress(Plan planned, const Castle &castle);

    std::optional<Plan> plan;
    bool isCurrent = false; ///< the plan still belongs to the castle and to the observed cluster
    bool isRunning = false;
    QHash<StepId, StepProgress> steps;
    qsizetype vmsToGo = -1; ///< of a running destroy

    QHash<QUuid, Action> actions; ///< of the plan's machines
    /// A machine's UUID or a service's path → its indexes in the plan's steps.
    QHash<QString, QList<qsizetype>> stepsOf;
    QHash<StepId, MachineId> machineOf;
    QHash<StepId, QString> itemOf;
    QSet<QString> untouched; ///< services that the plan only waits for
};

/// Removes the troubles that the running steps cause on purpose: those of a machine that is being
/// drained or rebooted, and those that only such machines explain.
[[nodiscard]] QList<HealthItem> unplannedTroubles(
    QList<HealthItem> troubles, const PlanProgress &progress);

/// The run decides first, then the plan, then health, then what the provider and Kubernetes say.
[[nodiscard]] ItemState machineState(
    const ClusterSnapshot &seen, const PlanProgress &progress, const MachineId &machine);
/// The same for what Flux deploys: a component, an application, Flux, the workloads repository.
[[nodiscard]] ItemState serviceState(
    const ClusterSnapshot &seen, const PlanProgress &progress, const QString &item);

} // namespace castello
