// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/health/itemstates.h"

#include <QHash>
#include <QObject>

#include <optional>

namespace castello {

/// What later edits are compared with.
struct DeployedCastle
{
    Castle castle; ///< at its target
    QStringList unpushedItems; ///< paths of the items in which Git differed from it even then
};

/// Why a plan that was asked for could not be made.
struct PlanFailure
{
    QString reason; ///< translated; says what to do
    QList<Diagnostic> findings {}; ///< what the providers are not ready for
    friend bool operator==(const PlanFailure &, const PlanFailure &) = default;
};

/// Holds the watcher's latest snapshot and the run controller's plan, and signals their changes to
/// the canvas and the panels. Plain values; knows no backend.
class LiveState : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    [[nodiscard]] const std::optional<WorldView> &world() const { return m_seen.world; }
    [[nodiscard]] const std::optional<Plan> &plan() const { return m_progress.plan; }
    /// Whether the plan still belongs to the castle as drawn and to the world as last seen.
    [[nodiscard]] bool isPlanCurrent() const { return m_progress.isCurrent; }
    /// Set until the next plan or the next edit of the castle.
    [[nodiscard]] const std::optional<PlanFailure> &planFailure() const { return m_planFailure; }
    /// Its findings, and the doctor's about the workloads repository; they change with planChanged.
    [[nodiscard]] QList<Diagnostic> findings() const;
    [[nodiscard]] const QHash<StepId, StepProgress> &progress() const { return m_progress.steps; }
    [[nodiscard]] bool isRunning() const { return m_progress.isRunning; }

    /// The provider whose replica all this is about; empty = the castle as its groups say.
    [[nodiscard]] QString cloud() const { return m_cloud; }
    void setCloud(const QString &cloud);
    /// The castle as it lives there; without a cloud as it is drawn.
    [[nodiscard]] Castle lookedAt(const Castle &drawn) const;

    [[nodiscard]] const ClusterSnapshot &snapshot() const { return m_seen; }
    void publish(ClusterSnapshot seen);
    /// The castle that the present world was compared with becomes the base of pending edits. It is
    /// forgotten when the world has no machine of the castle.
    void setDeployed(const Castle &castle);
    [[nodiscard]] const std::optional<DeployedCastle> &deployed() const { return m_deployed; }
    /// Makes it a pending edit that the machine's VM is not on its host in the castle.
    void requestMigration(const Machine &machine);
    /// The machines whose host the user has changed since, and whose VMs are not there yet. A VM
    /// that was moved outside Castello is not among them.
    [[nodiscard]] QList<MachineId> migrations(const Castle &castle) const;
    /// A new plan, and the castle that it is for; nothing = there is none.
    void setPlan(std::optional<Plan> plan, const Castle &castle = {});
    /// Nothing = another attempt is made.
    void setPlanFailure(std::optional<PlanFailure> failure);
    /// The castle was edited: what was planned is shown, but not to be run.
    void outdatePlan();
    void beginRun();
    void handle(const RunEvent &event);
    void endRun();

    [[nodiscard]] ItemState stateOf(const MachineId &machine) const;
    /// Of what Flux brings: a component, an application, Flux itself, the workloads repository.
    /// The troubles that the running steps do not cause on purpose.
    [[nodiscard]] QList<HealthItem> unplanned(const QList<HealthItem> &troubles) const
    {
        return unplannedTroubles(troubles, m_progress);
    }
    [[nodiscard]] ItemState stateOfService(const QString &item) const;
    /// Of any item; nothing while its health is good or not known.
    [[nodiscard]] std::optional<ItemState> troubleOf(const QString &item) const;
    [[nodiscard]] int attentionCount() const { return m_seen.attention; }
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
    /// Of the item that a step is about.
    [[nodiscard]] ItemState stateAround(const StepId &step) const;

    QString m_cloud;
    ClusterSnapshot m_seen;
    PlanProgress m_progress;
    std::optional<DeployedCastle> m_deployed;
    std::optional<PlanFailure> m_planFailure;
};

} // namespace castello
