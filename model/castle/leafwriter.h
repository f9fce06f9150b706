// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QMap>
#include <QStringList>

#include <optional>

/// The writing half of the grammar (fields.h).

namespace castello {

/// One value of a castle as it stands in the document; an empty mapping is one too.
struct Leaf
{
    QStringList path;
    QString yaml;
    friend bool operator==(const Leaf &, const Leaf &) = default;
};

/// A text as a value or key, in lines and in braces.
[[nodiscard]] QString textYaml(const QString &text);
/// In braces, on one line.
[[nodiscard]] QString flowYaml(const YamlValue &value);

namespace grammar {

/// Collects the leaves of one part of the castle below its path.
class LeafWriter
{
public:
    explicit LeafWriter(QList<Leaf> &leaves, QStringList path = {});

    [[nodiscard]] LeafWriter inside(const QString &key) const;
    void value(const QString &yaml) const;
    void sequence(const QList<Leaf> &items) const;
    /// A mapping in which nothing was written is `{}`.
    void endMapping() const;

private:
    QList<Leaf> &m_leaves;
    QStringList m_path;
    qsizetype m_first;
};

void write(const LeafWriter &writer, const QString &text);
void write(const LeafWriter &writer, bool value);
void write(const LeafWriter &writer, int number);
/// Addresses and amounts, as they are parsed.
void writeParsable(const LeafWriter &writer, const QString &text);

template <class T>
    requires requires(QStringView text) { T::parse(text); }
void write(const LeafWriter &writer, const T &value)
{
    writeParsable(writer, value.toString());
}

template <class T>
void write(const LeafWriter &writer, const std::optional<T> &value)
{
    if (value) {
        write(writer, *value);
    }
}

/// Of values, not of sections.
template <class T>
void write(const LeafWriter &writer, const QList<T> &list)
{
    QList<Leaf> items;
    for (const T &item : list) {
        write(LeafWriter(items), item);
    }
    writer.sequence(items);
}

template <class T>
void write(const LeafWriter &writer, const QMap<QString, T> &map)
{
    for (const auto &[key, value] : map.asKeyValueRange()) {
        write(writer.inside(key), value);
    }
    writer.endMapping();
}

} // namespace grammar

} // namespace castello
