// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/yamlvalue.h"

#include <algorithm>

namespace castello {

YamlValue::YamlValue(bool value)
    : m_kind(Kind::Boolean)
    , m_text(value ? QStringLiteral("true") : QStringLiteral("false"))
{ }

YamlValue::YamlValue(int value)
    : YamlValue(qint64 {value})
{ }

YamlValue::YamlValue(qint64 value)
    : m_kind(Kind::Integer)
    , m_text(QString::number(value))
{ }

YamlValue::YamlValue(QString value)
    : m_kind(Kind::String)
    , m_text(std::move(value))
{ }

YamlValue::YamlValue(QLatin1StringView value)
    : YamlValue(QString(value))
{ }

YamlValue YamlValue::sequence(QList<YamlValue> items)
{
    YamlValue value;
    value.m_kind = Kind::Sequence;
    value.m_items = std::move(items);
    return value;
}

YamlValue YamlValue::mapping(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    YamlValue value;
    value.m_kind = Kind::Mapping;
    for (const auto &[key, child] : entries) {
        value.appendEntry({key, child, {}});
    }
    return value;
}

YamlValue YamlValue::number(Kind kind, QString text)
{
    YamlValue value;
    value.m_kind = kind;
    value.m_text = std::move(text);
    return value;
}

bool YamlValue::toBool() const
{
    return m_kind == Kind::Boolean && m_text.startsWith(u't', Qt::CaseInsensitive);
}

qsizetype YamlValue::indexOf(QStringView key) const
{
    if (!m_index.isEmpty()) {
        return m_index.value(key.toString(), -1);
    }
    const auto it = std::ranges::find(m_entries, key, &Entry::key);
    return it == m_entries.end() ? -1 : it - m_entries.begin();
}

void YamlValue::extendIndex()
{
    constexpr qsizetype kSmallestIndexed = 64;
    if (m_entries.size() < kSmallestIndexed) {
        return;
    }
    for (qsizetype i = m_index.size(); i < m_entries.size(); ++i) {
        m_index.insert(m_entries.at(i).key, i);
    }
}

const YamlValue *YamlValue::find(QStringView key) const
{
    const qsizetype index = indexOf(key);
    return index < 0 ? nullptr : &m_entries.at(index).value;
}

void YamlValue::append(YamlValue item)
{
    m_kind = Kind::Sequence;
    m_items.append(std::move(item));
}

void YamlValue::insert(const QString &key, YamlValue value)
{
    if (const qsizetype index = indexOf(key); index >= 0) {
        m_entries[index].value = std::move(value);
    } else {
        appendEntry({key, std::move(value), {}});
    }
}

void YamlValue::appendEntry(Entry entry)
{
    m_kind = Kind::Mapping;
    m_entries.append(std::move(entry));
    extendIndex();
}

void YamlValue::remove(QStringView key)
{
    if (const qsizetype index = indexOf(key); index >= 0) {
        m_entries.removeAt(index);
        m_index.clear();
        extendIndex();
    }
}

bool operator==(const YamlValue &a, const YamlValue &b)
{
    if (a.m_kind != b.m_kind || a.m_text != b.m_text || a.m_items != b.m_items
        || a.m_entries.size() != b.m_entries.size()) {
        return false;
    }
    for (qsizetype i = 0; i < a.m_entries.size(); ++i) {
        const YamlValue::Entry &entry = a.m_entries.at(i);
        // Mostly the order is the same; looking there first keeps large mappings linear.
        const YamlValue::Entry &opposite = b.m_entries.at(i);
        const YamlValue *other = opposite.key == entry.key ? &opposite.value : b.find(entry.key);
        if (!other || *other != entry.value) {
            return false;
        }
    }
    return true;
}

} // namespace castello
