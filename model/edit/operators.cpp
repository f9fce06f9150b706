// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/operators.h"

namespace castello {

using namespace Qt::StringLiterals;

PathEdit withOperator(const SecretsSettings &secrets, const QString &recipient)
{
    QStringList operators = secrets.operators + QStringList {recipient};
    for (QString &text : operators) {
        if (text.contains(u' ')) { // an SSH key, whose comment may be anything
            text = u'\'' + text.replace(u'\'', u"''"_s) + u'\'';
        }
    }
    return {u"secrets.operators"_s, u'[' + operators.join(u", "_s) + u']'};
}

} // namespace castello
