// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/leafwriter.h"

#include "model/yaml/yamlscalar.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

template <class List, class ToYaml>
QString listYaml(const List &list, ToYaml toYaml)
{
    QStringList items;
    for (const auto &item : list) {
        items.append(toYaml(item));
    }
    return u'[' + items.join(u", "_s) + u']';
}

} // namespace

// Versions look like numbers to nobody who reads YAML
// as we do, so they go without quotes as people write them.
QString textYaml(const QString &text)
{
    static const QRegularExpression bracket(uR"([,\[\]{}?])"_s);
    static const QRegularExpression version(uR"(\Av?\d+\.\d+\.\d+(?:-[\w.]+)?\z)"_s);
    const bool isPlain
        = version.match(text).hasMatch() || (canBePlainYaml(text) && !text.contains(bracket));
    return isPlain ? text : quotedYaml(text);
}

QString flowYaml(const YamlValue &value)
{
    if (value.isSequence()) {
        return listYaml(value.items(), flowYaml);
    }
    if (value.isMapping()) {
        QStringList entries;
        for (const YamlValue::Entry &entry : value.entries()) {
            entries.append(textYaml(entry.key) + u": "_s + flowYaml(entry.value));
        }
        return u'{' + entries.join(u", "_s) + u'}';
    }
    if (value.isNull()) {
        return u"null"_s;
    }
    return value.kind() == YamlValue::Kind::String ? textYaml(value.text()) : value.text();
}

namespace grammar {

LeafWriter::LeafWriter(QList<Leaf> &leaves, QStringList path)
    : m_leaves(leaves)
    , m_path(std::move(path))
    , m_first(leaves.size())
{ }

LeafWriter LeafWriter::inside(const QString &key) const
{
    QStringList path;
    path.reserve(m_path.size() + 1);
    return LeafWriter(m_leaves, path << m_path << key);
}

void LeafWriter::value(const QString &yaml) const
{
    m_leaves.append({m_path, yaml});
}

void LeafWriter::sequence(const QList<Leaf> &items) const
{
    value(listYaml(items, [](const Leaf &item) { return item.yaml; }));
}

void LeafWriter::endMapping() const
{
    if (m_leaves.size() == m_first) {
        value(u"{}"_s);
    }
}

void write(const LeafWriter &writer, const QString &text)
{
    writer.value(textYaml(text));
}

void write(const LeafWriter &writer, bool value)
{
    writer.value(value ? u"true"_s : u"false"_s);
}

void write(const LeafWriter &writer, int number)
{
    writer.value(QString::number(number));
}

void writeParsable(const LeafWriter &writer, const QString &text)
{
    // An IPv6 address could be taken for something else, and a comma ends a value in braces.
    writer.value(text.contains(u':') || text.contains(u',') ? quotedYaml(text) : text);
}

} // namespace grammar

} // namespace castello
