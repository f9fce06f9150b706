// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/sources.h"

#include <QRegularExpression>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

QByteArray Sources::authorityAt(const QString &url) const
{
    return certificatesAsPem(authorities.value(serverOf(url)));
}

QString serverOf(const QString &url)
{
    return QUrl(url).adjusted(QUrl::RemoveUserInfo).authority();
}

QByteArray certificatesAsPem(const QString &text)
{
    static const QRegularExpression label(u"-----(?:BEGIN|END)CERTIFICATE-----"_s);
    constexpr qsizetype kLine = 64;
    QByteArray pem;
    for (const QString &part : text.simplified().remove(u' ').split(label, Qt::SkipEmptyParts)) {
        const auto der = QByteArray::fromBase64Encoding(
            part.toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
        if (!der || !der.decoded.startsWith('\x30') || der.decoded.size() <= 100) {
            return {};
        }
        const QByteArray base64 = der.decoded.toBase64();
        pem += "-----BEGIN CERTIFICATE-----\n";
        for (qsizetype i = 0; i < base64.size(); i += kLine) {
            pem += base64.mid(i, kLine) + '\n';
        }
        pem += "-----END CERTIFICATE-----\n";
    }
    return pem;
}

} // namespace castello
