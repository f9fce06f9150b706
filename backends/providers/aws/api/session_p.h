// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/gate.h"
#include "backends/providers/aws/api/client.h"

#include <QMap>

namespace castello::aws {

/// What the copies of a Client share.
struct Session
{
    Connection connection;
    QMap<Service, std::shared_ptr<const HttpTransport>> transports {};
    std::optional<AccessKeys> keys {};
    Gate keyReading {1}; ///< a program that gives keys runs once for all who wait
    std::chrono::seconds skew {};

    /// AWS's time, as far as it is known.
    [[nodiscard]] QDateTime now() const;
};

/// A request before it is signed.
struct Errand
{
    Service service;
    QString action;
    HttpRequest request;
    bool isRead = false;
    bool hasClientToken = false;
    QList<Secret> secrets {}; ///< in its body
    QList<Obstacle> obstacles {};
};

/// Signs and sends it, as often as Client says.
[[nodiscard]] Async<Answer> carryOut(
    std::shared_ptr<Session> session, Errand errand, std::stop_token stop);

} // namespace castello::aws
