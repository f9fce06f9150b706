// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/face/guestface.h"
#include "backends/lab/shell/drills.h"
#include "backends/lab/shell/idleclients.h"
#include "backends/lab/shell/labproxy.h"
#include "backends/lab/shell/labservers.h"
#include "backends/lab/shell/requesttally.h"
#include "backends/lab/shell/universe.h"

#include <QElapsedTimer>
#include <QJsonObject>
#include <QMap>
#include <QTimer>

namespace castello::lab {

/// The running lab: a universe whose time moves with the computer's clock times the speed, its
/// servers, and the key store of rehearsals, which lives in this process's memory only.
class LabShell : public QObject
{
    Q_OBJECT
public:
    using Answer = std::function<void(QJsonObject)>;

    /// `repositories`: the folder of its Git server; empty = it has none.
    explicit LabShell(double speed, PveRelease release = {}, QString repositories = {});
    ~LabShell() override;

    /// Errors: Unexpected.
    [[nodiscard]] Result<void> start();

    /// One control request, `{"request": "status", …}`. Answers now or later; `{"error": text}` for
    /// what is wrong or unknown.
    void handle(const QJsonObject &request, Answer answer);

    /// The request `idle` of an AttachedClock. `answer` gets `{"skipped": milliseconds}` each time
    /// the lab skips time, until the client is detached.
    void reportIdle(IdleClients::Client client, const QJsonObject &request, const Answer &answer);
    void detach(IdleClients::Client client) { m_idleClients.detach(client); }

    /// What shall go wrong from now on, in every world that is yet to come as well; replaces what
    /// was to go wrong before.
    void setFaults(const QList<FaultRule> &rules);

    [[nodiscard]] Universe &universe() { return *m_universe; }
    [[nodiscard]] const LabServers &servers() const { return *m_servers; }
    /// Since the last request of any kind.
    [[nodiscard]] std::chrono::milliseconds idleTime() const;

Q_SIGNALS:
    void stopRequested();
    /// The world and its secrets are gone: what was encrypted for them is of no use any more.
    void wasReset();
    /// For the log; no secret in it.
    void noticed(const QString &event);

private:
    using Control = QJsonObject (LabShell::*)(const QJsonObject &request);
    [[nodiscard]] static const QMap<QString, Control> &controls();

    void makeUniverse();
    void showCertificates();
    void advance();
    void serve(const ApiRequest &request, const ApiResponder &respond);
    [[nodiscard]] QJsonObject status(const QJsonObject &request);
    /// A name leads to the control planes of the cluster that is reached by it, as the records do
    /// that a person keeps.
    [[nodiscard]] QList<IpAddress> addressesOf(const QString &host) const;
    [[nodiscard]] std::optional<quint16> portFor(const QString &host, quint16 port) const;
    [[nodiscard]] QJsonObject resolve(const QJsonObject &request);
    [[nodiscard]] QJsonObject credentials(const QJsonObject &request);
    [[nodiscard]] QJsonObject furnishWorld(const QJsonObject &request);
    [[nodiscard]] QJsonObject addVm(const QJsonObject &request);
    [[nodiscard]] QJsonObject addPerson(const QJsonObject &request);
    [[nodiscard]] QJsonObject withhold(const QJsonObject &request);
    [[nodiscard]] QJsonObject setScenario(const QJsonObject &request);
    [[nodiscard]] QJsonObject setAwsHabit(const QJsonObject &request);
    [[nodiscard]] QJsonObject pushImage(const QJsonObject &request);
    [[nodiscard]] QJsonObject beginOutage(const QJsonObject &request);
    [[nodiscard]] QJsonObject addTrouble(const QJsonObject &request);
    [[nodiscard]] QJsonObject addMishap(const QJsonObject &request);
    [[nodiscard]] QJsonObject drill(const QJsonObject &request);
    [[nodiscard]] QJsonObject endDrill(const QJsonObject &request);
    [[nodiscard]] QJsonObject vitals(const QJsonObject &request);
    [[nodiscard]] QJsonObject secretRead(const QJsonObject &request);
    [[nodiscard]] QJsonObject secretWrite(const QJsonObject &request);
    [[nodiscard]] QJsonObject secretRemove(const QJsonObject &request);
    [[nodiscard]] QJsonObject setSpeed(const QJsonObject &request);
    [[nodiscard]] QJsonObject reset(const QJsonObject &request);
    [[nodiscard]] QJsonObject stop(const QJsonObject &request);
    void cloneByHand(const QJsonObject &request, const Answer &answer);

    double m_speed;
    PveRelease m_release; ///< of this world and the next
    QString m_repositories;
    Secret m_tokenSecret;
    Secret m_password; ///< of the token's user
    std::unique_ptr<Universe> m_universe;
    std::unique_ptr<Drills> m_drills;
    std::unique_ptr<GuestFace> m_face; ///< the sockets of this universe's guests
    std::unique_ptr<LabServers> m_servers;
    LabProxy m_proxy;
    QMap<QString, Secret> m_secrets;
    QStringList m_castles;
    QList<FaultRule> m_faults;
    RequestTally m_tally;
    IdleClients m_idleClients;
    QTimer m_timer;
    QElapsedTimer m_lastAdvance;
    std::chrono::milliseconds m_behind {0}; ///< virtual time that is yet to be played
    QElapsedTimer m_lastRequest;
};

} // namespace castello::lab
