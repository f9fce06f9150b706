// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/codeprompt.h"
#include "app/run/passphraseprompt.h"
#include "backends/opening/opensite.h"
#include "model/plan/plan.h"

#include <QObject>

namespace castello {

class DocumentSession;

/// The target of the open castle and the credentials for it. It builds the requests that jobs open
/// their site with. Used from the interface's thread.
class SiteAccess : public QObject
{
    Q_OBJECT

public:
    /// Both must outlive its use.
    SiteAccess(DocumentSession *session, EngineThread *engine);

    [[nodiscard]] Target target() const { return m_target; }
    [[nodiscard]] Place place() const { return m_target.place; }
    /// The cloud that the castle is deployed to; empty = where its groups say.
    [[nodiscard]] QString cloud() const { return m_target.provider; }
    /// Does nothing while the target is locked.
    void setPlace(Place place, const QString &cloud = {});
    void setLocked(bool isLocked) { m_isLocked = isLocked; }
    /// The open castle as it is at the target: see castleAt.
    [[nodiscard]] Castle castle() const;
    /// Whether the request is for the open castle at the present target.
    [[nodiscard]] bool isOpen(const SiteRequest &request) const;
    /// Why the castle cannot be deployed there, translated, with what to do; empty if it can.
    [[nodiscard]] QString obstacleAt(Place place) const;
    [[nodiscard]] bool hasValidCastle() const;
    [[nodiscard]] QString journalFolder() const;

    void setSpeed(double speed) { m_labSpeed = speed; }
    /// The lab's speed, as a multiple of real time.
    [[nodiscard]] double speed() const { return m_labSpeed; }
    /// The speed of the target's clock: that of the lab, or 1.
    [[nodiscard]] double clockFactor() const { return m_target.isLab() ? m_labSpeed : 1; }

    /// `keychain`, `environment` or `file:PATH`.
    void setKeyStore(const QString &name);
    /// Opened on first use, and used in the engine's thread only. Errors: as openKeyStore.
    [[nodiscard]] Result<std::shared_ptr<KeyStore>> keyStore();
    /// Used in the engine's thread only.
    [[nodiscard]] ProviderLogins logins() const { return m_logins; }

    /// Errors: why the castle cannot be used for that purpose; as keyStore.
    [[nodiscard]] Result<SiteRequest> request(Plan::Purpose purpose = Plan::Purpose::Deploy);
    /// The same for a cluster that already runs, which asks least of the castle.
    [[nodiscard]] Result<SiteRequest> livingSite() { return request(Plan::Purpose::Destroy); }

    PassphrasePrompt passphrase; ///< asks when a key file is locked
    CodePrompt codes; ///< asks when a server wants a second factor
    SiteEnvironment environment; ///< of every request

Q_SIGNALS:
    void placeChanged();
    void keysChanged(); ///< the user chose another key store, or changed an entry
    void castleChanged(); ///< another castle is open, or it has another target
    void documentChanged(); ///< the same castle was edited

private:
    void followDocument();

    DocumentSession *m_session;
    Target m_target {Place::Lab};
    bool m_isLocked = false;
    double m_labSpeed = 20;
    QString m_identity;
    QString m_keyStoreName;
    std::shared_ptr<KeyStore> m_keys; ///< kept, because the user may have unlocked it
    ProviderLogins m_logins {codes.asker()};
};

/// Translated: “Lab (simulated)”, “AWS”. `castle` is the castle at that target.
[[nodiscard]] QString targetName(const Castle &castle, Place place);

} // namespace castello
