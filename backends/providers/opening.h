// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/imagefactory/imagefactory.h"
#include "backends/providers/credentials.h"
#include "backends/providers/provider.h"

#include <QDateTime>
#include <QSet>

namespace castello {

/// Images on their way through this computer to hosts that do not fetch them themselves.
struct ImageFolder
{
    QString path; ///< may be deleted
    QSet<QString> onTheirWay {}; ///< file names that somebody is fetching there
};

/// What a provider is given to connect with.
struct ProviderOpening
{
    Castle castle;
    QString key; ///< in Castle::providers
    std::shared_ptr<const Clock> clock;
    std::shared_ptr<const AddressMap> addresses;
    ImageFactory factory;
    std::shared_ptr<ImageFolder> images; ///< shared by the castle's providers
    std::shared_ptr<KeyStore> keys; ///< read through credentials.h
    ProviderLogins logins {};
    std::function<QDateTime()> time {}; ///< empty = this computer's
};

} // namespace castello
