// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/castlewriter.h"

#include "model/castle/castlegrammar.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

qsizetype lineDepth(const QString &section)
{
    static const QStringList itemsAsLines {
        u"networks"_s, u"providers"_s, u"groups"_s, u"apps"_s, u"charts"_s};
    return itemsAsLines.contains(section) ? 3 : 2;
}

bool isWithin(const QStringList &path, const QStringList &prefix)
{
    return path.size() >= prefix.size() && std::ranges::equal(path.first(prefix.size()), prefix);
}

QString bracesYaml(const QList<Leaf> &leaves, const QStringList &prefix)
{
    QStringList keys;
    for (const Leaf &leaf : leaves) {
        if (leaf.path == prefix) {
            return leaf.yaml;
        }
        if (isWithin(leaf.path, prefix) && !keys.contains(leaf.path.at(prefix.size()))) {
            keys.append(leaf.path.at(prefix.size()));
        }
    }
    QStringList parts;
    for (const QString &key : std::as_const(keys)) {
        parts.append(textYaml(key) + u": "_s + bracesYaml(leaves, prefix + QStringList {key}));
    }
    return u'{' + parts.join(u", "_s) + u'}';
}

QList<Leaf> leavesOf(const Castle &castle)
{
    QList<Leaf> leaves;
    grammar::writeFields(grammar::LeafWriter(leaves), grammar::castleFields(), castle);
    return leaves;
}

} // namespace castello
