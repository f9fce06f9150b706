// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembly/configdifference.h"

#include "model/import/foreignvalue.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Images of another version are the same: the castle has versions of its own.
bool isSameImage(const QString &key, const YamlValue &a, const YamlValue &b)
{
    const auto nameOf = [](const YamlValue &image) {
        return plainText(image).section(u'@', 0, 0).section(u':', 0, -2);
    };
    return key == u"image" && !nameOf(b).isEmpty() && nameOf(a) == nameOf(b);
}

bool saysTheSame(const YamlValue &a, const YamlValue &b)
{
    if (a.isScalar() || b.isScalar()) {
        return a.isScalar() && b.isScalar() && plainText(a) == plainText(b);
    }
    return std::ranges::equal(a.items(), b.items(), saysTheSame)
        && a.entries().size() == b.entries().size()
        && std::ranges::all_of(a.entries(), [&b](const YamlValue::Entry &entry) {
               const YamlValue *other = b.find(entry.key);
               return other != nullptr && saysTheSame(entry.value, *other);
           });
}

/// Talos merges an admission plugin with that of its name.
YamlValue itemsBeyond(const YamlValue &list, const YamlValue &usual, bool isByName)
{
    YamlValue rest = YamlValue::sequence();
    for (const YamlValue &item : list.items()) {
        const auto same = std::ranges::find_if(usual.items(), [&](const YamlValue &other) {
            return isByName ? textAt(other, u"name") == textAt(item, u"name")
                            : saysTheSame(item, other);
        });
        if (same == usual.items().end()) {
            rest.append(item);
        } else if (YamlValue own = isByName ? differenceOf(item, *same) : YamlValue();
            own.isMapping()) {
            own.insert(u"name"_s, textAt(item, u"name"));
            rest.append(own);
        }
    }
    return rest.items().isEmpty() ? YamlValue() : rest;
}

YamlValue memberBeyond(
    const YamlValue::Entry &entry, const YamlValue &around, const YamlValue &usual)
{
    const QString kind = textAt(around, u"kind");
    const bool isReplacedWhole = entry.key == u"auditPolicy"
        || (entry.key == u"configuration"
            && (kind == u"KubeAuditPolicyConfig" || kind == u"KubeAuthenticationConfig"));
    if (isReplacedWhole || isSameImage(entry.key, entry.value, usual)) {
        return isReplacedWhole && !saysTheSame(entry.value, usual) ? entry.value : YamlValue();
    }
    return entry.value.isSequence()
        ? itemsBeyond(entry.value, usual, entry.key == u"admissionControl")
        : differenceOf(entry.value, usual);
}

} // namespace

YamlValue differenceOf(const YamlValue &value, const YamlValue &usual)
{
    if (value.isSequence()) {
        return itemsBeyond(value, usual, false);
    }
    if (!value.isMapping()) {
        const bool isUnsaid = usual.isNull() && !value.isNull();
        return isUnsaid || !saysTheSame(value, usual) ? value : YamlValue();
    }
    YamlValue rest = YamlValue::mapping();
    for (const YamlValue::Entry &entry : value.entries()) {
        const YamlValue *other = usual.find(entry.key);
        if (YamlValue own = memberBeyond(entry, value, other != nullptr ? *other : YamlValue());
            !own.isNull()) {
            rest.appendEntry({entry.key, std::move(own), entry.keyPosition});
        }
    }
    return rest.entries().isEmpty() ? YamlValue() : rest;
}

YamlValue withoutEmptied(const YamlValue &value, const YamlValue &original)
{
    YamlValue rest = YamlValue::mapping();
    for (const YamlValue::Entry &entry : value.entries()) {
        const bool isEmpty = entry.value.isMapping() && entry.value.entries().isEmpty();
        const YamlValue *before = isEmpty ? original.find(entry.key) : nullptr;
        if (before == nullptr || before->entries().isEmpty()) {
            rest.appendEntry(entry);
        }
    }
    return rest;
}

} // namespace castello
