// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/runreport.h"
#include "app/run/siteaccess.h"
#include "backends/engine/flux/fluxcontrol.h"
#include "backends/engine/workflow/engine.h"
#include "model/preview/impact.h"
#include "qml/workspace/documentsession.h"
#include "qml/workspace/livestate.h"

#include <QObject>

#include <functional>
#include <memory>

namespace castello {

class EngineThread;

/// Queues the window's jobs: plan, run and reset the lab. They run in the engine's thread, one at a
/// time; asking for one while another runs does nothing (see isBusy). The castle is read when a job
/// starts. Everything here is called in, and signals from, the interface's thread.
class RunController : public QObject
{
    Q_OBJECT
public:
    enum class Activity { Idle, Planning, Running, Cancelling, Verifying, Resetting };
    Q_ENUM(Activity)

    /// `session` and `live` must outlive it.
    RunController(DocumentSession *session, LiveState *live, QObject *parent = nullptr);
    /// Stops what runs; the journal keeps it resumable.
    ~RunController() override;

    [[nodiscard]] Activity activity() const;
    [[nodiscard]] bool isBusy() const;
    /// Whether a run that is on starts no more steps until it is told to go on.
    [[nodiscard]] bool isPaused() const;
    [[nodiscard]] SiteAccess &access() const;
    /// Of the plan in the live state.
    [[nodiscard]] const ImpactBasis &impactBasis() const;
    /// Whether there is a lab to reset.
    [[nodiscard]] bool isLabThere() const;
    /// The thread of the jobs, for what is asked of a server beside them. Its answers come back
    /// here: this object is their context. Whoever asks says stop when nobody waits any more.
    [[nodiscard]] EngineThread &engine();
    /// Whether the last run of the open castle at this place did not come to its end.
    [[nodiscard]] bool hasUnfinishedRun() const;
    /// Where the last run of the open castle did not come to its end: this place, or else its own
    /// providers; nothing = nowhere.
    [[nodiscard]] std::optional<Place> placeOfUnfinishedRun() const;
    /// Whether a living process holds the castle's journal at this place.
    [[nodiscard]] bool isRunElsewhere(Place place) const;
    [[nodiscard]] std::optional<Plan::Purpose> unfinishedPurpose() const;
    /// Whether runEnded() last told about the open castle at this place. Else what it offers, to
    /// try again or to resume, would be done to another.
    [[nodiscard]] bool isReportOfOpenCastle() const;
    /// The infrastructure files with the real secrets, for a person who asked to see them; `then`
    /// is called here. They are not to be kept. False when it cannot begin: failed() has said why.
    /// Errors: as revealJob.
    using RevealHandler = std::function<void(const Result<QList<GeneratedFile>> &)>;
    [[nodiscard]] bool revealSecrets(const RevealHandler &then);

    /// The administrator's kubeconfig, a secret, in the same way. Errors: as kubeconfigJob.
    using KubeconfigHandler = std::function<void(const Result<QByteArray> &)>;
    [[nodiscard]] bool readKubeconfig(const KubeconfigHandler &then);

    /// Steers Flux in the same way: see orderFlux.
    using FluxHandler = std::function<void(const Result<QList<ObservedKustomization>> &)>;
    [[nodiscard]] bool steerFlux(FluxOrder order, const QString &part, const FluxHandler &then);

public Q_SLOTS:
    void makePlan(castello::Plan::Purpose purpose);
    /// Plans unless there is a current plan for it, then asks for consent. Nothing is done before
    /// carryOut().
    void deploy();
    /// The same with a new plan, in which that side wins the conflicts in Git.
    void deployResolving(castello::ConflictSide winner);
    void destroy();
    void resume(); ///< deploy or destroy, as the run that did not end
    /// Carries out the plan in the live state. Precondition: it is current, and the person agreed.
    void carryOut();
    /// Takes every machine out of the lab, whichever castle's. Only while the place is the lab.
    void resetLab();
    /// The same, then deploys there without asking again.
    void replaceRehearsal();
    /// What has begun is let finish; only while a run is on.
    void setPaused(bool isPaused);
    void cancel(); ///< answers at once; the run ends within a second

Q_SIGNALS:
    void activityChanged(); ///< also when a run is paused or goes on
    void worldSeen(const std::optional<castello::WorldView> &world); ///< by a job
    void worldOutdated(); ///< a job ended without reading the open cluster
    void planReady(const castello::Plan &plan);
    /// deploy() or destroy() has a plan with something to do: show it, ask, call carryOut().
    void consentWanted(const castello::Plan &plan);
    void runStarted(const castello::Plan &plan);
    void runEnded(const castello::RunReport &report);
    /// Instead of failed(): deploy() found this castle's addresses taken in the lab.
    void labOccupied();
    void labReset(); ///< after resetLab(): nothing is in the lab any more
    /// Another castle or place, or a run has ended: whether there is an unfinished run, and whom
    /// the last report is about, may have other answers now.
    void unfinishedRunChanged();
    /// What the last deploy left, as the preview knows it, is another.
    void snapshotChanged();
    void offersChanged(); ///< the Image Factory was asked for its versions
    /// A job other than a run failed: planning or the lab's reset. Never holds a secret.
    void failed(const castello::Error &error);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace castello
