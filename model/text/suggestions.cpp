// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/text/suggestions.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

QString providerArgument(bool isLab, const QString &cloud)
{
    return !isLab ? cloud : cloud.isEmpty() ? u"lab"_s : u"lab/"_s + cloud;
}

QString suggestedAt(const QString &providerArgument, QString text)
{
    // `new` and `identity` work on files alone.
    static const QRegularExpression command(
        u"“castello (?!new |identity )[a-z -]+ FILE\\K(?! --(provider|to) )"_s);
    return providerArgument.isEmpty() ? text
                                      : text.replace(command, u" --provider "_s + providerArgument);
}

} // namespace castello
