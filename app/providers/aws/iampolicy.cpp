// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/aws/iampolicy.h"

#include "backends/providers/aws/api/account.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace castello {

using namespace Qt::StringLiterals;

QString iamPolicy()
{
    const auto allowing = [](const QStringList &actions) {
        return QJsonObject {{u"Effect"_s, u"Allow"_s},
            {u"Action"_s, QJsonArray::fromStringList(actions)},
            {u"Resource"_s, u"*"_s}};
    };
    // AWS uses it by itself for an account's first balancer.
    QJsonObject linkedRole = allowing({u"iam:CreateServiceLinkedRole"_s});
    linkedRole.insert(u"Condition"_s,
        QJsonObject {{u"StringEquals"_s,
            QJsonObject {{u"iam:AWSServiceName"_s, u"elasticloadbalancing.amazonaws.com"_s}}}});
    const QJsonObject policy {{u"Version"_s, u"2012-10-17"_s},
        {u"Statement"_s, QJsonArray {allowing(aws::neededRights()), linkedRole}}};
    return QString::fromUtf8(QJsonDocument(policy).toJson()).trimmed();
}

} // namespace castello
