// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/sentence.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

QString asSentence(QString text, const Castle &castle)
{
    static const QRegularExpression plainWord(uR"(\A\p{Ll}+(?=[ ,'’]))"_s);
    const QString word = plainWord.match(text).captured();
    const QStringList names = QStringList {castle.name, u"age"_s, u"etcd"_s, u"kubelet"_s}
        + castle.apps.keys() + castle.charts.keys() + castle.networks.keys()
        + castle.providers.keys();
    if (!word.isEmpty() && !names.contains(word) && castle.findGroup(word) == nullptr) {
        text.front() = text.front().toUpper();
    }
    return text;
}

} // namespace castello
