// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

#include <QJsonValue>

namespace castello {

/// What strangers may read of a castle and of the texts about it. Gone are secrets, comments,
/// recipients, repositories, e-mail address, the applications' hosts and images, and the home
/// folder; names and addresses of machines and servers stay.
class Redaction
{
public:
    explicit Redaction(Castle castle);

    /// As a castle file that needs no other.
    [[nodiscard]] QByteArray castleFile() const;
    /// Of every text in it.
    [[nodiscard]] QJsonValue of(const QJsonValue &value) const;

private:
    void replace(QString &value, const QString &substitute);

    Castle m_castle;
    QMap<QString, QString> m_substitutes;
};

} // namespace castello
