// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/owndomain.h"

#include "model/base/text.h"
#include "model/validate/acmenames.h"
#include "model/validate/rules.h"

#include <QUrl>

#include <functional>

namespace castello {

namespace {

bool isInExampleDomain(const QString &name)
{
    return acmeRefusalOf(name) == AcmeRefusal::Example;
}

QList<QString *> hostFieldsIn(Castle &castle)
{
    QList<QString *> hosts;
    for (App &app : castle.apps) {
        hosts << &app.host;
    }
    if (auto &monitoring = castle.components.monitoring) {
        hosts << &monitoring->host;
    }
    if (auto &gateway = castle.components.gatewayApi) {
        for (QString &host : gateway->hosts) {
            hosts << &host;
        }
    }
    return hosts;
}

} // namespace

QStringList hostNamesOf(Castle castle)
{
    QStringList names;
    for (const QString *host : hostFieldsIn(castle)) {
        if (!host->isEmpty() && !names.contains(*host)) {
            names << *host;
        }
    }
    return names;
}

QStringList exampleHostsOf(const Castle &castle)
{
    QStringList names = hostNamesOf(castle);
    names.removeIf(std::not_fn(isInExampleDomain));
    names.sort();
    return names;
}

bool hasExampleEmail(const Castle &castle)
{
    const auto &certManager = castle.components.certManager;
    return certManager && isInExampleDomain(certManager->email.section(u'@', -1));
}

Result<Castle> withOwnDomain(Castle castle, const QString &domain)
{
    const QString ascii = QString::fromLatin1(QUrl::toAce(domain.trimmed()));
    if (!isDnsName(ascii) || !ascii.contains(u'.') || IpAddress::parse(ascii)
        || isInExampleDomain(ascii)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("Enter a domain that you own, such as mydomain.net, without https:// or a "
                     "path."));
    }
    for (QString *host : hostFieldsIn(castle)) {
        if (isInExampleDomain(*host)) {
            *host = host->left(host->lastIndexOf(u"example", -1, Qt::CaseInsensitive)) + ascii;
        }
    }
    return castle;
}

} // namespace castello
