// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/clouddeployment.h"

#include "model/base/text.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <QJsonArray>
#include <QLocale>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kDeploymentVersion = "castello/deployment/v1"_L1;

/// Empty unless it is a short word: the file may come from somebody else's repository.
QString wordAt(const YamlValue &document, QStringView key)
{
    static const QRegularExpression word(u"\\A[A-Za-z0-9/-]{1,64}\\z"_s);
    const YamlValue *value = document.find(key);
    return value != nullptr && value->text().contains(word) ? value->text() : QString();
}

std::unexpected<Error> invalidKey(const YamlValue &document, const QString &key)
{
    const YamlValue *value = document.find(key);
    return failure(ErrorCode::InvalidInput,
        Text::tr("line %1: “%2” is missing or invalid")
            .arg(std::max(1, (value != nullptr ? *value : document).position().line))
            .arg(key));
}

} // namespace

CloudDeployment deploymentOf(const Castle &replica, const CloudLocation &location)
{
    const PortReport report = kindOf(replica.providers.first()).porting->report(replica, replica);
    return {location, qRound(report.dollarsPerHour * kHoursAMonth), report.hasUnknownPrices};
}

QByteArray writeDeployment(const std::optional<CloudDeployment> &deployment)
{
    YamlValue document = YamlValue::mapping(
        {{u"version"_s, QString(kDeploymentVersion)}, {u"deployed"_s, deployment.has_value()}});
    if (deployment) {
        document.insert(u"account"_s, deployment->location.account);
        document.insert(u"region"_s, deployment->location.region);
        document.insert(u"dollarsPerMonth"_s, deployment->dollarsPerMonth);
        document.insert(u"hasUnknownPrices"_s, deployment->hasUnknownPrices);
    }
    return "# Castello records here where the cloud cluster runs. Keep this file with the castle.\n"
        + emitYaml(document);
}

Result<std::optional<CloudDeployment>> readDeployment(QByteArrayView text)
{
    const auto document = readYaml(text);
    if (!document) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("line %1: %2")
                .arg(document.error().position.line)
                .arg(document.error().message));
    }
    if (wordAt(*document, u"version") != kDeploymentVersion) {
        return invalidKey(*document, u"version"_s);
    }
    if (wordAt(*document, u"deployed") == u"false") {
        return std::nullopt;
    }
    for (const QString &key : {u"account"_s, u"region"_s}) {
        if (wordAt(*document, key).isEmpty()) {
            return invalidKey(*document, key);
        }
    }
    bool isNumber = false;
    const int dollars = wordAt(*document, u"dollarsPerMonth").toInt(&isNumber);
    if (!isNumber || dollars < 0) {
        return invalidKey(*document, u"dollarsPerMonth"_s);
    }
    return CloudDeployment {{wordAt(*document, u"account"), wordAt(*document, u"region")},
        dollars,
        wordAt(*document, u"hasUnknownPrices") == u"true"};
}

QString toText(const CloudLocation &location)
{
    return Text::tr("account %1, region %2").arg(location.account, location.region);
}

QString monthlyCostText(double dollars, bool hasUnknownPrices)
{
    return (hasUnknownPrices ? Text::tr("more than $%1 a month") : Text::tr("about $%1 a month"))
        .arg(QLocale().toString(dollars, 'f', 0));
}

QString OtherDeployment::toText() const
{
    if (!deployment) {
        return Text::tr("The cluster may be deployed on the provider “%1”, but its deployment "
                        "record %2 cannot be read.")
            .arg(provider, kReplicaFolderPrefix + provider + u'/' + kDeploymentFile);
    }
    return Text::tr("The cluster is deployed on “%1” (%2), where it costs %3.")
        .arg(provider,
            castello::toText(deployment->location),
            monthlyCostText(deployment->dollarsPerMonth, deployment->hasUnknownPrices));
}

QJsonArray toJson(const QList<OtherDeployment> &others)
{
    QJsonArray list;
    for (const auto &[provider, deployment] : others) {
        QJsonObject entry {{u"provider"_s, provider}};
        if (deployment) {
            entry.insert(u"account"_s, deployment->location.account);
            entry.insert(u"region"_s, deployment->location.region);
            entry.insert(u"dollarsPerMonth"_s, deployment->dollarsPerMonth);
            entry.insert(u"hasUnknownPrices"_s, deployment->hasUnknownPrices);
        }
        list.append(entry);
    }
    return list;
}

} // namespace castello
