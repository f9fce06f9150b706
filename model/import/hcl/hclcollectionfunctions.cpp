// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclfunctions.h"
#include "model/yaml/yamljson.h"

#include <QSet>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QList<HclValue> distinctItems(const HclValue &list)
{
    QSet<QByteArray> seen;
    QList<HclValue> items;
    for (const HclValue &item : hclItems(hclWhole(list))) {
        const qsizetype before = seen.size();
        seen.insert(emitJson(item.toYaml()));
        if (seen.size() > before) {
            items.append(item);
        }
    }
    return items;
}

HclValue setOf(const HclValue &list)
{
    QList<HclValue> items = distinctItems(list);
    const bool areNumbers = std::ranges::all_of(
        items, [](const HclValue &item) { return item.kind() == HclValue::Kind::Number; });
    if (areNumbers) {
        std::ranges::stable_sort(items, {}, hclNumber);
    } else {
        std::ranges::stable_sort(items, {}, &HclValue::roughText);
    }
    return HclValue::list(items, true);
}

HclValue concatenated(const HclArguments &a)
{
    QList<HclValue> items;
    for (const HclValue &list : a.all()) {
        items += hclItems(list);
    }
    return HclValue::list(items);
}

void flattenInto(const HclValue &list, QList<HclValue> &items)
{
    for (const HclValue &item : hclItems(list)) {
        if (item.kind() == HclValue::Kind::List || !item.isKnown()) {
            flattenInto(item, items);
        } else {
            items.append(item);
        }
    }
}

HclValue flattened(const HclArguments &a)
{
    QList<HclValue> items;
    flattenInto(a[0], items);
    return HclValue::list(items);
}

HclValue mergedObjects(const HclArguments &a)
{
    HclValue::Members members;
    for (const HclValue &object : a.all()) {
        if (!object.isNull()) {
            for (const auto &[name, member] : hclMembers(object).asKeyValueRange()) {
                members.insert(name, member);
            }
        }
    }
    return HclValue::object(members);
}

bool isNothing(const HclValue &value)
{
    return value.isNull() || value == HclValue(QString());
}

HclValue firstThatIsSomething(const HclArguments &a)
{
    return a[std::ranges::find_if_not(a.all(), isNothing) - a.all().begin()];
}

HclValue firstWithItems(const HclArguments &a)
{
    const auto isEmpty = [](const HclValue &list) { return hclItems(list).isEmpty(); };
    return a[std::ranges::find_if_not(a.all(), isEmpty) - a.all().begin()];
}

HclValue compacted(const HclArguments &a)
{
    QList<HclValue> items = hclItems(a[0]);
    items.removeIf(isNothing);
    return HclValue::list(items);
}

HclValue wrappedItem(const HclArguments &a)
{
    const QList<HclValue> &items = hclItems(a[0]);
    requireOfHcl(!items.isEmpty());
    return items.at((hclInteger(a[1]) % items.size() + items.size()) % items.size());
}

HclValue placeOfItem(const HclArguments &a)
{
    const qsizetype place = hclItems(hclWhole(a[0])).indexOf(hclWhole(a[1]));
    requireOfHcl(place >= 0);
    return HclValue(double(place));
}

HclValue lengthOf(const HclArguments &a)
{
    return HclValue(double(a[0].kind() == HclValue::Kind::List ? a[0].items().size()
            : a[0].kind() == HclValue::Kind::Object            ? a[0].members().size()
                                                               : hclText(a[0]).size()));
}

HclValue lookedUp(const HclArguments &a)
{
    const auto found = hclMembers(a[0]).constFind(hclText(a[1]));
    return found != a[0].members().cend() ? *found : a[2];
}

HclValue numbersOfRange(const HclArguments &a)
{
    constexpr qsizetype kMostNumbers = 1024; // as in Terraform
    const double first = a.size() > 1 ? hclNumber(a[0]) : 0;
    const double limit = hclNumber(a[a.size() > 1 ? 1 : 0]);
    const double step = a.size() > 2 ? hclNumber(a[2]) : limit < first ? -1 : 1;
    QList<HclValue> numbers;
    for (double next = first; step < 0 ? next > limit : next < limit; next += step) {
        requireOfHcl(numbers.size() < kMostNumbers);
        numbers.append(HclValue(next));
    }
    return HclValue::list(numbers);
}

HclValue slicedList(const HclArguments &a)
{
    const qint64 first = hclInteger(a[1]);
    const qint64 end = hclInteger(a[2]);
    requireOfHcl(first >= 0 && first <= end && end <= hclItems(a[0]).size());
    return HclValue::list(a[0].items().sliced(first, end - first));
}

HclValue sortedTexts(const HclArguments &a)
{
    QStringList texts;
    std::ranges::transform(hclItems(a[0]), std::back_inserter(texts), hclText);
    texts.sort();
    return hclTexts(texts);
}

HclValue zipped(const HclArguments &a)
{
    requireOfHcl(hclItems(a[0]).size() == hclItems(a[1]).size());
    HclValue::Members members;
    for (qsizetype i = 0; i < a[0].items().size(); ++i) {
        members.insert(hclText(a[0].items().at(i)), a[1].items().at(i));
    }
    return HclValue::object(members);
}

HclValue productOfLists(const HclArguments &a)
{
    constexpr qsizetype kMostValues = 100'000;
    QList<QList<HclValue>> rows {{}};
    for (const HclValue &list : a.all()) {
        requireOfHcl(rows.size() * hclItems(list).size() * a.size() <= kMostValues);
        QList<QList<HclValue>> longer;
        for (const QList<HclValue> &row : std::as_const(rows)) {
            for (const HclValue &item : list.items()) {
                longer.append(row + QList {item});
            }
        }
        rows = longer;
    }
    QList<HclValue> product;
    for (const QList<HclValue> &row : std::as_const(rows)) {
        product.append(HclValue::list(row));
    }
    return HclValue::list(product);
}

bool isTrueItem(const HclValue &item)
{
    return hclText(item) == u"true";
}

HclValue onlyItem(const HclArguments &a)
{
    requireOfHcl(hclItems(a[0]).size() <= 1);
    return a[0].items().value(0);
}

using A = const HclArguments &;

constexpr auto kCollectionFunctions = std::to_array<HclFunction>({
    {u"alltrue", [](A a) { return HclValue(std::ranges::all_of(hclItems(a[0]), isTrueItem)); }},
    {u"anytrue", [](A a) { return HclValue(std::ranges::any_of(hclItems(a[0]), isTrueItem)); }},
    {u"coalesce", firstThatIsSomething, true},
    {u"coalescelist", firstWithItems, true},
    {u"compact", compacted},
    {u"concat", concatenated},
    {u"contains", [](A a) { return HclValue(hclItems(hclWhole(a[0])).contains(hclWhole(a[1]))); }},
    {u"distinct", [](A a) { return HclValue::list(distinctItems(a[0])); }},
    {u"element", wrappedItem, true},
    {u"flatten", flattened},
    {u"index", placeOfItem},
    {u"keys", [](A a) { return hclTexts(hclMembers(a[0]).keys()); }},
    {u"length", lengthOf, true},
    {u"lookup", lookedUp, true},
    {u"merge", mergedObjects},
    {u"nonsensitive", [](A a) { return a[0]; }, true},
    {u"one", onlyItem, true},
    {u"range", numbersOfRange},
    {u"reverse",
        [](A a) { return HclValue::list({hclItems(a[0]).rbegin(), hclItems(a[0]).rend()}); }},
    {u"setproduct", productOfLists},
    {u"setunion", [](A a) { return setOf(concatenated(a)); }},
    {u"slice", slicedList},
    {u"sort", sortedTexts},
    {u"tobool", [](A a) { return a[0].isNull() ? a[0] : HclValue(isTrueItem(a[0])); }},
    {u"tolist", [](A a) { return HclValue::list(hclItems(a[0])); }},
    {u"tomap", [](A a) { return a[0]; }, true},
    {u"toset", [](A a) { return setOf(a[0]); }},
    {u"values", [](A a) { return HclValue::list(hclMembers(a[0]).values()); }},
    {u"zipmap", zipped},
});

} // namespace

std::span<const HclFunction> hclCollectionFunctions()
{
    return kCollectionFunctions;
}

} // namespace castello
