// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/plan/ownership.h"
#include "model/plan/runevent.h"

#include <QHash>
#include <QObject>

#include <optional>

namespace castello {

/// How an item stands, desired, planned and actual in one word. Every one has a colour and a shape
/// of its own.
enum class ItemState {
    Drawn, ///< in the castle; nothing is known about the world
    Planned, ///< the plan creates it
    Changing, ///< the plan updates or replaces it
    Leaving, ///< the plan takes it away
    Working, ///< a step of the run is at it now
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
    friend bool operator==(const WorldView &, const WorldView &) = default;
};

/// What later edits are compared with.
struct DeployedCastle
{
    Castle castle; ///< at its target
    QStringList unpushedItems; ///< paths of the items in which Git differed from it even then
};

/// Whether something happened between two looks; figures that never rest do not count.
[[nodiscard]] bool isSameWorld(const WorldView &before, const WorldView &now);

/// Where a step of the current or last run is.
struct StepProgress
{
    StepState state = StepState::Waiting;
    QString message; ///< translated: the condition it waits for, or what came of it
    std::chrono::milliseconds elapsed {0};
    QStringList log {}; ///< as RunEvent::log
    friend bool operator==(const StepProgress &, const StepProgress &) = default;
};

/// Why a plan that was asked for could not be made.
struct PlanFailure
{
    QString reason; ///< translated; says what to do
    QList<Diagnostic> findings {}; ///< what the providers are not ready for
    friend bool operator==(const PlanFailure &, const PlanFailure &) = default;
};

/// What is known of the world and of the plan and run that change it: written by the run
/// controller, read by the canvas and the panels. Plain values; knows no backend.
class LiveState : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    [[nodiscard]] const std::optional<WorldView> &world() const { return m_world; }
    [[nodiscard]] const std::optional<Plan> &plan() const { return m_plan; }
    /// Whether the plan still belongs to the castle as drawn and to the world as last seen.
    [[nodiscard]] bool isPlanCurrent() const { return m_isPlanCurrent; }
    /// Set until the next plan or the next edit of the castle.
    [[nodiscard]] const std::optional<PlanFailure> &planFailure() const { return m_planFailure; }
    /// Its findings, and the doctor's about the workloads repository; they change with planChanged.
    [[nodiscard]] QList<Diagnostic> findings() const;
    [[nodiscard]] const QHash<StepId, StepProgress> &progress() const { return m_progress; }
    [[nodiscard]] bool isRunning() const { return m_isRunning; }

    /// The provider whose replica all this is about; empty = the castle as its groups say.
    [[nodiscard]] QString cloud() const { return m_cloud; }
    void setCloud(const QString &cloud);
    /// The castle as it lives there; without a cloud as it is drawn.
    [[nodiscard]] Castle lookedAt(const Castle &drawn) const;

    /// The world was looked at; nothing = forget what was seen (another provider, another castle).
    void setWorld(std::optional<WorldView> world);
    /// The castle that the present world was compared with becomes the base of pending edits. It is
    /// forgotten when the world has no machine of the castle.
    void setDeployed(const Castle &castle);
    [[nodiscard]] const std::optional<DeployedCastle> &deployed() const { return m_deployed; }
    /// A new plan, and the castle that it is for; nothing = there is none.
    void setPlan(std::optional<Plan> plan, const Castle &castle = {});
    /// Nothing = another attempt is made.
    void setPlanFailure(std::optional<PlanFailure> failure);
    /// The castle was edited: what was planned is shown, but not to be run.
    void outdatePlan();
    /// What health says of items that are not well, by path, and how many of its lines need
    /// attention.
    void setTroubles(
        const QHash<QString, ItemState> &troubles, int attention, const Castle &castle);
    void beginRun();
    void handle(const RunEvent &event);
    void endRun();

    [[nodiscard]] ItemState stateOf(const MachineId &machine) const;
    /// Of what Flux brings: a component, an application, Flux itself, the workloads repository.
    [[nodiscard]] ItemState stateOfService(const QString &item) const;
    /// Of any item; nothing while its health is good or not known.
    [[nodiscard]] std::optional<ItemState> troubleOf(const QString &item) const;
    [[nodiscard]] int attentionCount() const { return m_attention; }
    /// What Flux says of it, a line each; empty = nothing is known.
    [[nodiscard]] QStringList wordsOfService(const QString &item) const;
    /// Of an application or a chart that is to be created: how long after Flux it will answer.
    [[nodiscard]] std::optional<std::chrono::seconds> forecastOf(const QString &item) const;
    /// The machine's VM, when there is one that is ours.
    [[nodiscard]] const ObservedVm *vmOf(const MachineId &machine) const;

Q_SIGNALS:
    void worldChanged();
    void planChanged();
    void troublesChanged();
    /// A step went on; `step` is empty when the run as a whole began or ended.
    void progressChanged(const StepId &step);
    /// A step brought what it is about into another state: a machine or a service
    /// (model/edit/itempath.h). No other item's has changed.
    void itemChanged(const QString &path, castello::ItemState state);

private:
    [[nodiscard]] std::optional<ItemState> stateInRun(const QString &key) const;
    [[nodiscard]] std::optional<ItemState> stateInPlan(const MachineId &machine) const;
    /// Of the item that a step is about.
    [[nodiscard]] ItemState stateAround(const StepId &step) const;

    QString m_cloud;
    std::optional<WorldView> m_world;
    std::optional<DeployedCastle> m_deployed;
    std::optional<Plan> m_plan;
    QHash<QUuid, Action> m_plannedActions; ///< of the plan's machines
    /// A machine's uuid or a service's path → its places in the plan's steps.
    QHash<QString, QList<qsizetype>> m_stepsOf;
    QHash<StepId, MachineId> m_machineOf; ///< that a step is about
    QHash<StepId, QString> m_itemOf; ///< that a step is about
    bool m_isPlanCurrent = false;
    std::optional<PlanFailure> m_planFailure;
    QHash<StepId, StepProgress> m_progress;
    bool m_isRunning = false;
    QHash<QString, ItemState> m_troubles; ///< by path; of machines also by uuid
    int m_attention = 0;
    qsizetype m_vmsToGo = -1; ///< of a destroy that is on
};

[[nodiscard]] bool isTrouble(ItemState state);
/// Translated: “running”, “to be created”.
[[nodiscard]] QString toText(ItemState state);

} // namespace castello
