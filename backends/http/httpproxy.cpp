// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/httpproxy.h"

#include <QHostAddress>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isExcepted(const QString &host, const QString &exceptions)
{
    const QHostAddress address(host);
    for (const QString &entry : exceptions.split(u',', Qt::SkipEmptyParts)) {
        QString name = entry.trimmed().toLower();
        const auto subnet = QHostAddress::parseSubnet(name);
        if (name == u"*" || (subnet.second >= 0 && address.isInSubnet(subnet))) {
            return true;
        }
        name.remove(0, name.startsWith(u"*.") ? 2 : name.startsWith(u'.') ? 1 : 0);
        if (host == name || host.endsWith(u'.' + name)) {
            return true;
        }
    }
    return host == u"localhost" || address.isLoopback();
}

} // namespace

QNetworkProxy proxyFor(const QString &host, const QProcessEnvironment &environment)
{
    const auto variable = [&environment](const QString &name) {
        return environment.value(name.toLower(), environment.value(name));
    };
    const QString proxy = variable(u"HTTPS_PROXY"_s);
    if (proxy.isEmpty() || isExcepted(host.toLower(), variable(u"NO_PROXY"_s))) {
        return {QNetworkProxy::NoProxy};
    }
    const QUrl url(proxy.contains(u"://") ? proxy : u"http://"_s + proxy);
    const bool isSocks = url.scheme().startsWith(u"socks5");
    return {isSocks ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy,
        url.host(),
        quint16(url.port(isSocks ? 1080 : 80)),
        url.userName(),
        url.password()};
}

} // namespace castello
