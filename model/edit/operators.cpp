// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/operators.h"

namespace castello {

using namespace Qt::StringLiterals;

PathEdit withOperator(const SecretsSettings &secrets, const QString &recipient)
{
    const QStringList operators = secrets.operators + QStringList {recipient};
    return {u"secrets.operators"_s, u'[' + operators.join(u", "_s) + u']'};
}

} // namespace castello
