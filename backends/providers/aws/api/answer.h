// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httpmessage.h"
#include "backends/providers/aws/api/services.h"
#include "backends/providers/aws/api/xmlelement.h"

#include <QDateTime>
#include <QJsonObject>

#include <chrono>

namespace castello::aws {

/// What a call that went well was told, in the form of its protocol.
struct Answer
{
    XmlElement xml {}; ///< EC2: `ActionResponse`; the others: `ActionResult`
    QJsonObject json {};
};

/// Nothing when the body is no answer to this action: a proxy's page is no empty list.
[[nodiscard]] std::optional<Answer> readAnswer(
    Protocol protocol, const QString &action, const QByteArray &body);

/// What an answer with another status than 2xx says.
struct Refusal
{
    int status = 0;
    QString code {}; ///< `InvalidVpcID.NotFound`; empty when the body names none
    QString message {}; ///< one line of limited length
    QString requestId {};
    QDateTime serverTime {}; ///< invalid = not told
    std::chrono::milliseconds retryAfter {};
};

/// Reads the errors of all protocols. AWS quotes requests in some messages: `secrets` are taken
/// out.
[[nodiscard]] Refusal readRefusal(const HttpResponse &response, const QList<Secret> &secrets = {});

} // namespace castello::aws
