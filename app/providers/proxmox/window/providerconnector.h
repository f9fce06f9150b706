// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/proxmox/window/providerjobs.h"
#include "app/run/runcontroller.h"

#include <QObject>
#include <QPointer>

namespace castello {

/// Connects to a provider for a person who sets one up: looks at the server, asks what it has,
/// keeps the credentials. Works in the engine's thread; called in, and signals from, the
/// interface's. One thing at a time: a new wish takes the place of the one that is on.
class ProviderConnector : public QObject
{
    Q_OBJECT
public:
    enum class Activity { Idle, Looking, Asking, Keeping };
    Q_ENUM(Activity)

    /// `run` must outlive it.
    explicit ProviderConnector(RunController *run, QObject *parent = nullptr);
    /// Stops what is on.
    ~ProviderConnector() override;

    [[nodiscard]] Activity activity() const { return m_activity; }
    /// Where credentials are kept, translated: “the system keychain”.
    [[nodiscard]] QString keyStoreName() const;
    [[nodiscard]] bool usesKeychain() const;

    void look(const QUrl &url, const std::optional<TlsTrust> &known);
    enum class Kept {
        ForItsServers, ///< `failed` with Conflict when this is none of them
        AllowHere, ///< a person said so
    };
    /// Empty credentials: those that the key store has under that name.
    void ask(const QUrl &url,
        const TlsTrust &trust,
        const QString &entry,
        const Secret &credentials,
        Kept kept = Kept::ForItsServers);
    /// As keepJob.
    void keep(const QString &entry, const QUrl &url, const Secret &credentials, bool makesIdentity);
    void cancel();

Q_SIGNALS:
    void activityChanged();
    void looked(const castello::ServerFinding &finding);
    void asked(const castello::ProviderSurvey &survey);
    void kept(const castello::KeptAccess &access);
    /// Never holds a secret. Not told of what was cancelled.
    void failed(const castello::Error &error);

private:
    void setActivity(Activity activity);
    /// Does `work` over there and then `then` here, unless something else was wanted meanwhile.
    template <class T>
    void begin(Activity activity,
        std::function<Async<T>(std::stop_token)> work,
        std::function<void(const Result<T> &)> then);

    RunController *m_run;
    Activity m_activity = Activity::Idle;
    std::stop_source m_stop; ///< of what is on
    int m_wish = 0; ///< counts them
};

} // namespace castello
