// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/flux/letsencrypt.h"
#include "backends/lab/guests/mishaps.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// What cert-manager does once its chart is there: it registers accounts, makes a Certificate for
/// each Ingress that asks for one, and orders it. A Secret that is there and of the right issuer is
/// taken as it is. A Challenge exists only while one fails. Not played: scheduled renewal.
/// Source: cert-manager 1.21, its conditions, their reasons and its annotations.
class CertManager
{
public:
    void tick(ObjectStore &objects,
        LetsEncrypt &authority,
        Scheduler::Time now,
        const Mishaps &mishaps = {});
    [[nodiscard]] Timers timers() const;

private:
    struct Order
    {
        QString request; ///< the issuer and the names
        Delayed answered;
        Scheduler::Time next {}; ///< when it is tried again after it was refused
    };
    void settle(ObjectStore &objects,
        LetsEncrypt &authority,
        const QJsonObject &certificate,
        Scheduler::Time now,
        const Mishaps &mishaps);

    QMap<ObjectKey, Order> m_orders;
};

} // namespace castello::lab
