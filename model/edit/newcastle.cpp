// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/newcastle.h"

#include "model/edit/castlewriter.h"
#include "model/versions/catalogue.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Lines of a document, one value after the other, with the sections around them.
class Lines
{
public:
    void add(const QStringList &path, const QString &value)
    {
        qsizetype common = 0;
        while (common < m_last.size() && common + 1 < path.size()
            && m_last.at(common) == path.at(common)) {
            ++common;
        }
        for (qsizetype depth = common; depth + 1 < path.size(); ++depth) {
            open(path, depth);
            m_text += remarkOn(path.at(depth)) + u'\n';
        }
        open(path, path.size() - 1);
        m_text += value.startsWith(u'\n') ? value : u' ' + value + u'\n';
        m_last = path;
    }
    [[nodiscard]] const QString &text() const { return m_text; }

private:
    void open(const QStringList &path, qsizetype depth)
    {
        static const QStringList head {u"apiVersion"_s, u"kind"_s, u"metadata"_s};
        if (depth == 0 && !head.contains(path.first())) {
            m_text += u'\n';
        }
        m_text += QString(depth * 2, u' ') + textYaml(path.at(depth)) + u':';
    }
    static QString remarkOn(const QString &section)
    {
        return section == u"versions"
            ? u" # pinned: a redeploy uses these versions even after you update Castello"_s
            : QString();
    }

    QString m_text;
    QStringList m_last;
};

/// Patches in lines: they are read more often than anything else is that long.
QString inLines(const QString &flow, qsizetype depth)
{
    const auto value = readYaml(flow.toUtf8());
    if (!value) {
        return flow;
    }
    const QByteArray block = emitYaml(*value);
    QString lines = u"\n"_s;
    for (const QString &line : QString::fromUtf8(block).chopped(1).split(u'\n')) {
        lines += (line.isEmpty() ? QString() : QString(depth * 2, u' ') + line) + u'\n';
    }
    return lines;
}

/// The part of a leaf's path that begins a line; what is deeper stands in braces there. What one
/// machine has differently may hold patches, and gets lines.
QStringList lineOf(const QStringList &path)
{
    const bool isOfMachine = path.size() > 3 && path.at(2) == u"machines";
    return isOfMachine ? path : path.first(std::min(path.size(), lineDepth(path.first())));
}

} // namespace

Versions usualVersions()
{
    Versions versions;
    versions.talos = catalogue(Product::Talos).usual;
    versions.contract = versions.talos.section(u'.', 0, 1);
    versions.kubernetes = catalogue(Product::Kubernetes).usual;
    return versions;
}

QByteArray castleText(const Castle &castle)
{
    const QList<Leaf> leaves = leavesOf(castle);
    Lines lines;
    for (auto leaf = leaves.begin(); leaf != leaves.end();) {
        const QStringList path = lineOf(leaf->path);
        const auto next = std::find_if(
            leaf, leaves.end(), [&path](const Leaf &other) { return lineOf(other.path) != path; });
        lines.add(path,
            path.last() == u"patches" ? inLines(leaf->yaml, path.size())
                                      : bracesYaml({leaf, next}, path));
        leaf = next;
    }
    return lines.text().toUtf8();
}

QByteArray newCastleText(const QString &name)
{
    Castle castle;
    castle.name = name;
    castle.versions = usualVersions();
    return castleText(castle);
}

} // namespace castello
