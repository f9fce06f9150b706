// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/runreport.h"
#include "backends/engine/engine.h"
#include "backends/engine/flux/fluxcontrol.h"
#include "qml/workspace/documentsession.h"
#include "qml/workspace/livestate.h"

#include <QObject>

#include <functional>
#include <memory>

namespace castello {

class EngineThread;

/// The engine for the window. It works in a thread of its own, so that nothing there ever holds up
/// the interface; everything here is called in, and signals from, the interface's thread. Follows
/// the document session: the castle is read when a job starts. Jobs come one at a time; asking for
/// one while another is on does nothing (see isBusy). A quiet look gives way to everything else.
class RunController : public QObject
{
    Q_OBJECT
public:
    enum class Activity { Idle, Observing, Planning, Running, Cancelling, Verifying, Resetting };
    Q_ENUM(Activity)

    /// `session` and `live` must outlive it.
    RunController(DocumentSession *session, LiveState *live, QObject *parent = nullptr);
    /// Stops what runs; the journal keeps it resumable.
    ~RunController() override;

    [[nodiscard]] Activity activity() const;
    /// Not while it only looks.
    [[nodiscard]] bool isBusy() const;
    /// Whether a run that is on starts no more steps until it is told to go on.
    [[nodiscard]] bool isPaused() const;
    [[nodiscard]] Place place() const;
    /// The key of the cloud that the castle's replica is looked at in; empty = where its groups
    /// say.
    [[nodiscard]] QString cloud() const;
    void setPlace(Place place, const QString &cloud = {});
    /// Both as the command line's `--provider` says them.
    [[nodiscard]] QString providerArgument() const;
    /// The open castle as it lives there: castleAt.
    [[nodiscard]] Castle castle() const;

    /// Why the castle as it is cannot be deployed there, translated, with what to do; empty when it
    /// can. Whether a credential is missing is known only when it is tried.
    [[nodiscard]] QString obstacleAt(Place place) const;
    /// Whether there is a lab to reset.
    [[nodiscard]] bool isLabThere() const;
    /// How much faster than life the lab is; 20 unless told.
    void setSpeed(double speed);
    [[nodiscard]] double speed() const;
    /// How fast the clock of the steps runs here: the lab's speed, or 1.
    [[nodiscard]] double clockFactor() const;
    /// The key store for the castle's own providers: `keychain`, `environment` or `file:PATH`.
    void setKeyStore(const QString &name);
    [[nodiscard]] QString keyStoreName() const;
    /// Opened when it is first asked for; used in the engine's thread only. Errors: as
    /// openKeyStore.
    [[nodiscard]] Result<std::shared_ptr<KeyStore>> keyStore();
    /// Who has logged in where, with a person asked for codes: see codeWanted(). Used in the
    /// engine's thread only.
    [[nodiscard]] ProviderLogins logins();
    /// The thread of the jobs, for what is asked of a server beside them. Its answers come back
    /// here: this object is their context. Whoever asks says stop when nobody waits any more.
    [[nodiscard]] EngineThread &engine();
    /// Whether the window is in front: only then the world is looked at again by itself.
    void setActive(bool isActive);
    /// Whether somebody else watches the world, and calls refresh() when it changes.
    void setWatched(bool isWatched);
    /// Whether it has not looked at the world because the castle has errors.
    [[nodiscard]] bool waitsForValidCastle() const;
    /// The open castle at this place, for what is done beside the jobs. Errors: why it cannot be
    /// used.
    [[nodiscard]] Result<JobSite> livingSite();
    /// The folder of the journal of the open castle at this place.
    [[nodiscard]] QString journalFolder() const;
    /// The same of any castle anywhere: another may be open after a run than before it.
    [[nodiscard]] static QString journalFolder(const Castle &castle, Place place);
    /// Whether the last run of the open castle at this place did not come to its end.
    [[nodiscard]] bool hasUnfinishedRun() const;
    /// Where the last run of the open castle did not come to its end: this place, or else its own
    /// providers; nothing = nowhere.
    [[nodiscard]] std::optional<Place> placeOfUnfinishedRun() const;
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
    void refresh(); ///< look at the world, quietly
    void makePlan(castello::Plan::Purpose purpose);
    /// Plans unless there is a current plan for it, then asks for consent. Nothing is done before
    /// carryOut().
    void deploy();
    void destroy();
    void resume(); ///< deploy or destroy, as the run that did not end
    /// Carries out the plan in the live state. Precondition: it is current, and the person agreed.
    void carryOut();
    /// To passphraseWanted(); nothing = the person does not want to, and the job ends.
    void answerPassphrase(std::optional<castello::Secret> passphrase);
    /// To codeWanted(); nothing = the person does not want to, and the login fails.
    void answerCode(const std::optional<castello::Secret> &code);
    /// Takes every machine out of the lab, whichever castle's. Only while the place is the lab.
    void resetLab();
    /// The same, then deploys there without asking again.
    void replaceRehearsal();
    /// What has begun is let finish; only while a run is on.
    void setPaused(bool isPaused);
    void cancel(); ///< answers at once; the run ends within a second

Q_SIGNALS:
    void activityChanged(); ///< also when a run is paused or goes on
    void placeChanged();
    void castleChanged(); ///< to another one, or to another place: what was seen is forgotten
    /// A look at the world has ended; without `trouble` the live state has what it saw.
    void looked(const std::optional<castello::Error> &trouble);
    void planReady(const castello::Plan &plan);
    /// deploy() or destroy() has a plan with something to do: show it, ask, call carryOut().
    void consentWanted(const castello::Plan &plan);
    void runStarted(const castello::Plan &plan);
    void runEnded(const castello::RunReport &report);
    /// Instead of failed(): deploy() found this castle's addresses taken in the lab.
    void labOccupied();
    void labReset(); ///< after resetLab(): nothing is in the lab any more
    /// The key file is locked; the job waits for answerPassphrase().
    void passphraseWanted();
    /// A server wants the second factor of a person: the job waits for answerCode().
    void codeWanted(const QString &user, const QString &server);
    void codeNotWanted(); ///< answered, or nobody waits for it any more
    /// Another castle or place, or a run has ended: whether there is an unfinished run, and whom
    /// the last report is about, may have other answers now.
    void unfinishedRunChanged();
    /// What the last deploy left, as the preview knows it, is another (app/run/deployedsnapshot.h).
    void snapshotChanged();
    void offersChanged(); ///< the Image Factory was asked for its versions
    /// A job other than a run failed: planning, looking or the lab's reset. Never holds a secret.
    void failed(const castello::Error &error);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace castello
