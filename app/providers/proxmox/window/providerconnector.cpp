// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/providerconnector.h"

#include "app/run/enginethread.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/keychainkeystore.h"

namespace castello {

ProviderConnector::ProviderConnector(RunController *run, QObject *parent)
    : QObject(parent)
    , m_run(run)
{ }

ProviderConnector::~ProviderConnector()
{
    m_run->engine().post([source = m_stop]() mutable { source.request_stop(); });
}

QString ProviderConnector::keyStoreName() const
{
    const auto keys = m_run->access().keyStore();
    return keys ? (*keys)->description() : QString();
}

bool ProviderConnector::usesKeychain() const
{
    const auto keys = m_run->access().keyStore();
    return keys && std::dynamic_pointer_cast<KeychainKeyStore>(*keys);
}

void ProviderConnector::setActivity(Activity activity)
{
    if (m_activity != activity) {
        m_activity = activity;
        Q_EMIT activityChanged();
    }
}

template <class T>
void ProviderConnector::begin(Activity activity,
    std::function<Async<T>(std::stop_token)> work,
    std::function<void(const Result<T> &)> then)
{
    cancel();
    m_stop = {};
    setActivity(activity);
    m_run->engine().start<T>([work, token = m_stop.get_token()] { return work(token); },
        m_run,
        [self = QPointer(this), wish = m_wish, then](const Result<T> &result) {
            if (!self || self->m_wish != wish) {
                return;
            }
            self->setActivity(Activity::Idle);
            if (!result) {
                Q_EMIT self->failed(result.error());
            } else {
                then(result);
            }
        });
}

void ProviderConnector::look(const QUrl &url, const std::optional<TlsTrust> &known)
{
    begin<ServerFinding>(
        Activity::Looking,
        [url, known](const std::stop_token &stop) { return lookJob(url, known, stop); },
        [this](const Result<ServerFinding> &finding) { Q_EMIT looked(*finding); });
}

void ProviderConnector::ask(const QUrl &url,
    const TlsTrust &trust,
    const QString &entry,
    const Secret &credentials,
    Kept kept)
{
    const auto keys = m_run->access().keyStore();
    if (!keys) {
        Q_EMIT failed(keys.error());
        return;
    }
    const ProviderLogin login {url,
        trust,
        credentials,
        entry,
        kept == Kept::AllowHere,
        *keys,
        ProxmoxLogins(m_run->access().logins())};
    begin<ProviderSurvey>(
        Activity::Asking,
        [login](const std::stop_token &stop) { return surveyJob(login, stop); },
        [this](const Result<ProviderSurvey> &survey) { Q_EMIT asked(*survey); });
}

void ProviderConnector::keep(
    const QString &entry, const QUrl &url, const Secret &credentials, bool makesIdentity)
{
    const auto keys = m_run->access().keyStore();
    if (!keys) {
        Q_EMIT failed(keys.error());
        return;
    }
    begin<KeptAccess>(
        Activity::Keeping,
        [keys = *keys, entry, url, credentials, makesIdentity](const std::stop_token &) {
            return keepJob(keys, entry, url, credentials, makesIdentity);
        },
        [this](const Result<KeptAccess> &access) { Q_EMIT kept(*access); });
}

void ProviderConnector::cancel()
{
    ++m_wish;
    m_run->engine().post([source = m_stop]() mutable { source.request_stop(); });
    setActivity(Activity::Idle);
}

} // namespace castello
