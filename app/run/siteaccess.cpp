// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/siteaccess.h"

#include "backends/engine/core/keystores.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/validate/obstacles.h"
#include "model/validate/validate.h"
#include "qml/workspace/documentsession.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Of a castle at a place. Another name is another castle: the VMs carry it.
QString identityOf(const Castle &castle, Place place)
{
    return u"%1 %2 %3"_s.arg(int(place)).arg(castleIdOrRehearsalId(castle).toString(), castle.name);
}

} // namespace

SiteAccess::SiteAccess(DocumentSession *session, EngineThread *engine)
    : codes(engine)
    , m_session(session)
    , m_identity(identityOf(castle(), place()))
{
    connect(session, &DocumentSession::documentChanged, this, &SiteAccess::followDocument);
}

void SiteAccess::setPlace(Place place, const QString &cloud)
{
    if (const Target target {place, cloud}; target != m_target && !m_isLocked) {
        m_target = target;
        followDocument();
        Q_EMIT placeChanged();
    }
}

void SiteAccess::followDocument()
{
    if (!cloud().isEmpty() && !cloudsOf(m_session->castle()).contains(cloud())) {
        m_target = {Place::Lab}; // never the real machines in the place of the cloud
        Q_EMIT placeChanged();
    }
    const QString identity = identityOf(castle(), place());
    if (std::exchange(m_identity, identity) != identity) {
        Q_EMIT castleChanged();
    } else {
        Q_EMIT documentChanged();
    }
}

Castle SiteAccess::castle() const
{
    return castleAt(m_session->castle(), cloud());
}

bool SiteAccess::isOpen(const SiteRequest &request) const
{
    return identityOf(request.castle, request.target.place) == m_identity;
}

QString SiteAccess::obstacleAt(Place place) const
{
    const Castle castle = this->castle();
    if (place == Place::Lab) {
        return {};
    }
    if (castle.providers.isEmpty()) {
        return tr("The castle has no provider yet: connect to %1, in the Castle menu.")
            .arg(usualKind().title);
    }
    if (!castle.id || m_session->path().isEmpty()) {
        return tr("This castle is a sample or was never saved. Save it as your own castle, so that "
                  "it gets its own castle ID.");
    }
    return {};
}

bool SiteAccess::hasValidCastle() const
{
    return m_session->isReadable() && !hasErrors(m_session->diagnostics());
}

QString SiteAccess::journalFolder() const
{
    return journalFolderAt(castle(), place());
}

void SiteAccess::setKeyStore(const QString &name)
{
    if (std::exchange(m_keyStoreName, name) != name) {
        m_keys.reset();
        Q_EMIT keysChanged();
    }
}

Result<std::shared_ptr<KeyStore>> SiteAccess::keyStore()
{
    if (m_keys) {
        return m_keys;
    }
    const auto ask
        = [this](PassphraseKeyStore::Purpose purpose) { return passphrase.ask(purpose); };
    auto opened = openKeyStore(m_keyStoreName, ask);
    m_keys = opened.value_or(nullptr);
    return opened;
}

Result<SiteRequest> SiteAccess::request(Plan::Purpose purpose)
{
    const int errors = countObstacles(m_session->diagnostics(), purpose);
    if (errors > 0 || !m_session->isReadable()) {
        return failure(ErrorCode::InvalidInput,
            tr("The castle has %n error(s); fix them first, see Problems.", nullptr, errors));
    }
    const Castle there = castle();
    if (const QString obstacle = obstacleAt(place()); !obstacle.isEmpty()) {
        return failure(
            there.providers.isEmpty() ? ErrorCode::NotFound : ErrorCode::InvalidInput, obstacle);
    }
    if (!cloud().isEmpty() && countObstacles(validate(there), purpose) > 0) {
        return failure(ErrorCode::InvalidInput,
            tr("The castle cannot be deployed on %1. See Castle ▸ Cloud portability report for the "
               "reasons.")
                .arg(cloud()));
    }
    if (const auto opened = m_target.isLab() ? m_keys : keyStore(); !opened) {
        return std::unexpected(opened.error());
    }
    return SiteRequest {there,
        m_target,
        m_session->path(),
        m_session->text(),
        m_keys,
        m_keyStoreName,
        m_logins,
        m_labSpeed,
        environment};
}

QString targetName(const Castle &castle, Place place)
{
    const QString provider = kindsOf(castle).first()->title;
    if (place != Place::Lab) {
        return provider;
    }
    return castle.replica ? SiteAccess::tr("%1 (simulated)").arg(provider)
                          : SiteAccess::tr("Lab (simulated)");
}

} // namespace castello
