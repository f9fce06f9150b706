// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclvalue.h"

#include "model/import/importtext.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kHeaviestValue = 2'000'000;
constexpr int kHighestValue = 100;
constexpr qsizetype kCharactersPerWeight = 16;

} // namespace

HclValue tooLargeHclValue()
{
    return HclValue::unknown(ImportText::tr("the value is too large or too deeply nested"));
}

HclValue::HclValue(bool value)
    : m_kind(Kind::Bool)
    , m_number(value ? 1 : 0)
{ }

HclValue::HclValue(double value)
    : m_kind(Kind::Number)
    , m_number(value == 0 ? 0 : value) // no -0
{
    if (!std::isfinite(value)) {
        *this = wrong(ImportText::tr("the result of a Terraform expression is not a number"));
    }
}

HclValue::HclValue(QString value)
    : m_kind(Kind::Text)
    , m_weight(1 + value.size() / kCharactersPerWeight)
    , m_text(std::move(value))
{ }

void HclValue::weigh(const HclValue &inner)
{
    m_weight += inner.m_weight;
    m_height = std::max(m_height, inner.m_height + 1);
    m_holdsUnknown = m_holdsUnknown || inner.m_holdsUnknown;
}

HclValue HclValue::withinLimits(HclValue value)
{
    return value.m_weight > kHeaviestValue || value.m_height > kHighestValue ? tooLargeHclValue()
                                                                             : std::move(value);
}

HclValue HclValue::list(QList<HclValue> items, bool isSet)
{
    HclValue value;
    value.m_kind = Kind::List;
    value.m_isSet = isSet;
    value.m_items = std::move(items);
    for (const HclValue &item : std::as_const(value.m_items)) {
        value.weigh(item);
    }
    return withinLimits(std::move(value));
}

HclValue HclValue::object(Members members, QString origin)
{
    HclValue value;
    value.m_kind = Kind::Object;
    value.m_origin = std::move(origin);
    value.m_members = std::move(members);
    for (const auto &[name, member] : std::as_const(value.m_members).asKeyValueRange()) {
        value.weigh(member);
        value.m_weight += name.size() / kCharactersPerWeight;
    }
    return withinLimits(std::move(value));
}

HclValue HclValue::unknown(QString why, QString origin)
{
    HclValue value;
    value.m_kind = Kind::Unknown;
    value.m_holdsUnknown = true;
    value.m_why = std::move(why);
    value.m_origin = std::move(origin);
    value.m_text = kUnknownPart.toString();
    return value;
}

HclValue HclValue::wrong(QString why)
{
    HclValue value = unknown(std::move(why));
    value.m_kind = Kind::Wrong;
    return value;
}

HclValue HclValue::fromYaml(const YamlValue &value)
{
    if (value.isSequence()) {
        QList<HclValue> items;
        for (const YamlValue &item : value.items()) {
            items.append(fromYaml(item));
        }
        return list(std::move(items));
    }
    if (value.isMapping()) {
        Members members;
        for (const YamlValue::Entry &entry : value.entries()) {
            members.insert(entry.key, fromYaml(entry.value));
        }
        return object(std::move(members));
    }
    if (value.kind() == YamlValue::Kind::Boolean) {
        return HclValue(value.toBool());
    }
    const HclValue text(value.text());
    const auto number = value.kind() == YamlValue::Kind::String ? std::nullopt : text.toNumber();
    return value.isNull() ? HclValue() : number ? HclValue(*number) : text;
}

const HclValue *HclValue::findUnknown() const
{
    if (!isKnown() || !m_holdsUnknown) {
        return m_holdsUnknown ? this : nullptr;
    }
    const auto holds = [](const HclValue &inner) { return inner.m_holdsUnknown; };
    return m_kind == Kind::List ? std::ranges::find_if(m_items, holds)->findUnknown()
                                : std::ranges::find_if(m_members, holds)->findUnknown();
}

std::optional<QString> HclValue::toText() const
{
    switch (m_kind) {
    case Kind::Text:
        return m_text;
    case Kind::Bool:
        return m_number != 0 ? u"true"_s : u"false"_s;
    case Kind::Number:
        return QString::number(m_number, 'f', QLocale::FloatingPointShortest);
    default:
        return std::nullopt;
    }
}

std::optional<double> HclValue::toNumber() const
{
    bool isNumber = m_kind == Kind::Number;
    const double number = m_kind == Kind::Text ? m_text.toDouble(&isNumber) : m_number;
    return isNumber && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

std::optional<bool> HclValue::toBool() const
{
    const auto text = toText();
    return text == u"true" ? std::optional(true)
        : text == u"false" ? std::optional(false)
                           : std::nullopt;
}

YamlValue HclValue::toYaml() const
{
    YamlValue value;
    switch (m_kind) {
    case Kind::Null:
        break;
    case Kind::Bool:
        return m_number != 0;
    case Kind::Number:
        return YamlValue::number(
            std::trunc(m_number) == m_number ? YamlValue::Kind::Integer : YamlValue::Kind::Float,
            roughText());
    case Kind::List:
        value = YamlValue::sequence();
        for (const HclValue &item : m_items) {
            value.append(item.toYaml());
        }
        break;
    case Kind::Object:
        value = YamlValue::mapping();
        for (const auto &[name, member] : m_members.asKeyValueRange()) {
            value.appendEntry({name, member.toYaml(), {}});
        }
        break;
    default:
        return m_text;
    }
    return value;
}

QString HclValue::roughText() const
{
    return toText().value_or(m_text);
}

HclValue HclValue::withRoughText(QString text) const
{
    HclValue value = *this;
    value.m_weight = 1 + text.size() / kCharactersPerWeight;
    value.m_text = std::move(text);
    return value;
}

HclValue HclValue::placedAt(const QString &file, int line) const
{
    HclValue value = *this;
    if (!isKnown() && !m_isPlaced) {
        value.m_why = u"%1 (%2:%3)"_s.arg(m_why, file, QString::number(line));
        value.m_isPlaced = true;
    }
    return value;
}

bool operator==(const HclValue &a, const HclValue &b)
{
    return a.m_kind == b.m_kind && a.m_number == b.m_number && a.m_text == b.m_text
        && a.m_items == b.m_items && a.m_members == b.m_members;
}

} // namespace castello
