// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclfunctions.h"

#include "model/import/importtext.h"

#include <QHash>

#include <cmath>

namespace castello {

namespace {

const HclFunction *findHclFunction(const QString &name)
{
    static const auto byName = [] {
        QHash<QStringView, const HclFunction *> all;
        for (const auto table :
            {hclTextFunctions(), hclCollectionFunctions(), hclNumberFunctions()}) {
            for (const HclFunction &function : table) {
                all.insert(function.name, &function);
            }
        }
        return all;
    }();
    return byName.value(name);
}

void requireKnown(const HclValue &value, bool isOfItsType)
{
    if (!value.isKnown()) {
        throw value.withRoughText(kUnknownPart.toString());
    }
    requireOfHcl(isOfItsType);
}

} // namespace

void requireOfHcl(bool holds)
{
    if (!holds) {
        throw HclValue::wrong({});
    }
}

QString hclText(const HclValue &value)
{
    const auto text = value.toText();
    requireKnown(value, text.has_value());
    return text.value_or(QString());
}

double hclNumber(const HclValue &value)
{
    const auto number = value.toNumber();
    requireKnown(value, number.has_value());
    return number.value_or(0);
}

qint64 hclInteger(const HclValue &value)
{
    const double number = hclNumber(value);
    requireOfHcl(std::trunc(number) == number && std::abs(number) < 1e15);
    return qint64(number);
}

const QList<HclValue> &hclItems(const HclValue &value)
{
    requireKnown(value, value.kind() == HclValue::Kind::List);
    return value.items();
}

const HclValue::Members &hclMembers(const HclValue &value)
{
    requireKnown(value, value.kind() == HclValue::Kind::Object);
    return value.members();
}

const HclValue &hclWhole(const HclValue &value)
{
    if (const HclValue *missing = value.findUnknown()) {
        requireKnown(*missing, false);
    }
    return value;
}

HclValue hclTexts(const QStringList &texts)
{
    QList<HclValue> items;
    for (const QString &text : texts) {
        items.append(HclValue(text));
    }
    return HclValue::list(items);
}

HclValue callHclFunction(const QString &name, const QList<HclValue> &arguments, qint64 &steps)
{
    constexpr qint64 kCostOfRefusal = 20;
    const HclFunction *function = findHclFunction(name);
    if (function == nullptr) {
        const HclValue all = HclValue::list(arguments);
        const HclValue *missing = all.findUnknown();
        return missing != nullptr
            ? missing->withRoughText(kUnknownPart.toString())
            : HclValue::unknown(
                  ImportText::tr("Castello cannot evaluate %1(); import the state file instead")
                      .arg(name));
    }
    for (const HclValue &argument : function->onlyPicks ? QList<HclValue>() : arguments) {
        steps -= argument.weight() / 4;
    }
    try {
        HclValue result = steps < 0 ? tooLargeHclValue() : function->call(HclArguments(arguments));
        steps -= function->onlyPicks ? 0 : result.weight() / 4;
        return result;
    } catch (const HclValue &instead) {
        steps -= kCostOfRefusal;
        return instead.why().isEmpty()
            ? HclValue::wrong(ImportText::tr("%1() does not accept these arguments").arg(name))
            : instead;
    }
}

} // namespace castello
