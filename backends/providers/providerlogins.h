// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "model/secrets/secret.h"

#include <any>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <typeindex>

namespace castello {

/// Asks a person for the code of their second factor: the six digits of an authenticator app, or a
/// recovery key. Called in the thread of whoever logs in. Errors: Cancelled (the person does not
/// want to).
using AskCode = std::function<Async<Secret>(QString user, QString server, std::stop_token stop)>;

/// The person at this computer, as providers meet them: how they are asked, and where they have
/// logged in since the program began. A value: copies share the sessions.
class ProviderLogins
{
public:
    /// Without `ask` nobody is there.
    explicit ProviderLogins(AskCode ask)
        : m_ask(std::move(ask))
    { }
    ProviderLogins() = default;

    /// The same sessions, but nobody is asked: for what happens by itself.
    [[nodiscard]] ProviderLogins quietly() const
    {
        ProviderLogins quiet = *this;
        quiet.m_ask = {};
        return quiet;
    }
    /// Whether a person is there who wanted this.
    [[nodiscard]] bool canAsk() const { return bool(m_ask); }
    [[nodiscard]] const AskCode &asker() const { return m_ask; }

    /// What one kind of provider remembers: a value whose copies share it, made at the first call.
    template <class Sessions>
    [[nodiscard]] Sessions sessions() const
    {
        const std::scoped_lock lock(m_kept->mutex);
        return std::any_cast<Sessions>(
            m_kept->byType.try_emplace(typeid(Sessions), std::in_place_type<Sessions>)
                .first->second);
    }

private:
    struct Kept
    {
        std::mutex mutex; ///< the window's thread asks, and the engine's
        std::map<std::type_index, std::any> byType;
    };
    std::shared_ptr<Kept> m_kept = std::make_shared<Kept>();
    AskCode m_ask;
};

} // namespace castello
