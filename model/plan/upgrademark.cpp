// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/upgrademark.h"

#include <QStringList>

namespace castello {

using namespace Qt::StringLiterals;

UpgradeMark UpgradeMark::parse(const QString &text)
{
    const QStringList words = text.split(u' ');
    if (words.size() == 3 && (words[0] == u"installing" || words[0] == u"installed")) {
        return {
            words[0] == u"installed" ? State::Installed : State::Installing, words[1], words[2]};
    }
    return {text.isEmpty() ? State::None : State::Begun};
}

QString UpgradeMark::toString() const
{
    if (state < State::Installing) {
        return state == State::Begun ? u"begun"_s : QString();
    }
    return QStringList {
        state == State::Installed ? u"installed"_s : u"installing"_s, version, bootId}
        .join(u' ');
}

} // namespace castello
