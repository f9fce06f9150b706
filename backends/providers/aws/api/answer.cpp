// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/answer.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kLongestMessage = 500;

/// `text` if it can be a code or an id, else nothing.
QString asWord(const QString &text)
{
    static const QRegularExpression word(u"\\A[A-Za-z0-9._-]{1,100}\\z"_s);
    return text.contains(word) ? text : QString();
}

QString asShownLine(QString message, const QList<Secret> &secrets)
{
    static const QRegularExpression unprintable(u"[\\p{Cc}\\p{Cf}]"_s);
    // After the first line of SignatureDoesNotMatch come the headers of the request.
    message = message.trimmed().section(u'\n', 0, 0).remove(unprintable);
    for (const Secret &secret : secrets) {
        if (!secret.isEmpty()) {
            message.replace(QLatin1StringView(secret.reveal()), "<redacted>"_L1);
        }
    }
    return message.left(kLongestMessage);
}

void readXmlRefusal(const XmlElement &root, Refusal &refusal)
{
    const XmlElement &error = root.at(root.list("Errors").empty() ? "Error" : "Errors/Error");
    refusal.code = error.text("Code");
    refusal.message = error.text("Message");
    refusal.requestId = root.text("RequestID") + root.text("RequestId");
}

void readJsonRefusal(const QJsonObject &error, Refusal &refusal)
{
    refusal.code = error["__type"_L1].toString().section(u'#', -1).section(u':', 0, 0);
    refusal.message = error["message"_L1].toString(error["Message"_L1].toString());
}

} // namespace

std::optional<Answer> readAnswer(Protocol protocol, const QString &action, const QByteArray &body)
{
    if (protocol == Protocol::Json) {
        const QJsonDocument document = QJsonDocument::fromJson(body);
        return document.isObject() ? std::optional(Answer {{}, document.object()}) : std::nullopt;
    }
    auto root = XmlElement::parse(body);
    if (!root || root->name != action + "Response"_L1) {
        return std::nullopt;
    }
    if (protocol == Protocol::Ec2) {
        return Answer {std::move(*root)};
    }
    return Answer {root->at(action.toLatin1() + "Result")};
}

Refusal readRefusal(const HttpResponse &response, const QList<Secret> &secrets)
{
    Refusal refusal {response.status};
    if (const auto root = XmlElement::parse(response.body)) {
        readXmlRefusal(*root, refusal);
    } else {
        readJsonRefusal(QJsonDocument::fromJson(response.body).object(), refusal);
    }
    if (refusal.requestId.isEmpty()) {
        refusal.requestId = QString::fromLatin1(response.header("x-amzn-requestid"));
    }
    refusal.code = asWord(refusal.code);
    refusal.requestId = asWord(refusal.requestId);
    refusal.message
        = asShownLine(refusal.message.isEmpty() ? response.reason : refusal.message, secrets);
    refusal.serverTime = QDateTime::fromString(
        QString::fromLatin1(response.header("Date")).replace("GMT"_L1, "+0000"_L1),
        Qt::RFC2822Date);
    refusal.retryAfter
        = std::chrono::milliseconds(std::max(0, response.header("x-amz-retry-after").toInt()));
    return refusal;
}

} // namespace castello::aws
