// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/accesskeys.h"

#include "model/base/text.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;

bool AccessKeys::isPlausible() const
{
    const auto isOfId = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
    const auto isVisible = [](char c) { return c > ' ' && c < 0x7f; };
    return id.size() >= 16 && id.size() <= 128 && std::ranges::all_of(id, isOfId)
        && !secret.isEmpty() && std::ranges::all_of(secret.reveal(), isVisible)
        && std::ranges::all_of(sessionToken.reveal(), isVisible);
}

Result<AccessKeys> keysFromText(const Secret &text)
{
    QByteArrayView rest = text.reveal().trimmed();
    const auto take = [&rest] {
        const qsizetype colon = rest.indexOf(':');
        QByteArray part = (colon < 0 ? rest : rest.first(colon)).toByteArray();
        rest = colon < 0 ? QByteArrayView() : rest.sliced(colon + 1);
        return part;
    };
    AccessKeys keys {take(), Secret(take()), Secret(take())};
    if (!rest.isEmpty() || !keys.isPlausible()) {
        wipe(keys.id); // it may be the whole of another secret
        return failure(ErrorCode::InvalidInput,
            Text::tr(
                "These are not valid AWS keys; enter them as ACCESS_KEY_ID:SECRET_ACCESS_KEY."));
    }
    return keys;
}

std::optional<AccessKeys> keysFromProcessOutput(const QByteArray &json)
{
    const QJsonObject said = QJsonDocument::fromJson(json).object();
    const auto bytes = [&said](QLatin1StringView key) { return said[key].toString().toUtf8(); };
    const AccessKeys keys {bytes("AccessKeyId"_L1),
        Secret(bytes("SecretAccessKey"_L1)),
        Secret(bytes("SessionToken"_L1)),
        QDateTime::fromString(said["Expiration"_L1].toString(), Qt::ISODate)};
    return said["Version"_L1].toInt() == 1 && keys.isPlausible() ? std::optional(keys)
                                                                 : std::nullopt;
}

} // namespace castello::aws
