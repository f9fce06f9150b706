// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/talospatch.h"

#include "model/yaml/yamlpath.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kPatch = u"$patch"_s;

/// Lists whose items are merged with the one that has the same member, instead of appended.
struct KeyedList
{
    QStringView list;
    QStringView member;
};
constexpr std::array kKeyedLists {
    KeyedList {u"interfaces", u"interface"},
    KeyedList {u"interfaces", u"deviceSelector"},
    KeyedList {u"vlans", u"vlanId"},
    KeyedList {u"admissionControl", u"name"},
    KeyedList {u"configFiles", u"mountPath"},
};

/// What a patch replaces as a whole.
constexpr std::array kReplaced {
    QStringView(u"podSubnets"),
    QStringView(u"serviceSubnets"),
    QStringView(u"auditPolicy"),
};

bool deletes(const YamlValue &value)
{
    const YamlValue *order = value.find(kPatch);
    return order && order->text() == u"delete";
}

/// Whether an item has every member that the patch names.
bool isMeant(const YamlValue &item, const YamlValue &patch)
{
    return std::ranges::all_of(patch.entries(), [&item](const YamlValue::Entry &entry) {
        const YamlValue *member = item.find(entry.key);
        return entry.key == kPatch || (member && *member == entry.value);
    });
}

YamlValue withoutDeleted(const YamlValue &value, const YamlValue &patch)
{
    if (value.isSequence() && patch.isSequence()) {
        QList<YamlValue> items = value.items();
        for (const YamlValue &order : patch.items()) {
            if (deletes(order)) {
                items.removeIf([&order](const YamlValue &item) { return isMeant(item, order); });
            }
        }
        return YamlValue::sequence(std::move(items));
    }
    if (!value.isMapping() || !patch.isMapping()) {
        return value;
    }
    YamlValue kept = YamlValue::mapping();
    for (const YamlValue::Entry &entry : value.entries()) {
        const YamlValue *order = patch.find(entry.key);
        if (!order) {
            kept.insert(entry.key, entry.value);
        } else if (!deletes(*order)) {
            kept.insert(entry.key, withoutDeleted(entry.value, *order));
        }
    }
    return kept;
}

/// The patch without what it only takes away.
YamlValue withoutOrders(const YamlValue &patch)
{
    if (patch.isSequence()) {
        YamlValue kept = YamlValue::sequence();
        for (const YamlValue &item : patch.items()) {
            if (!deletes(item)) {
                kept.append(withoutOrders(item));
            }
        }
        return kept;
    }
    if (!patch.isMapping()) {
        return patch;
    }
    YamlValue kept = YamlValue::mapping();
    for (const YamlValue::Entry &entry : patch.entries()) {
        if (!deletes(entry.value)) {
            kept.appendEntry({entry.key, withoutOrders(entry.value), {}});
        }
    }
    return kept;
}

/// What Talos takes for not said. A zero is only nothing where a number stands.
bool saysNothing(const YamlValue &patch, const YamlValue &present)
{
    return patch.isNull() || (patch.kind() == YamlValue::Kind::String && patch.text().isEmpty())
        || (patch.kind() == YamlValue::Kind::Integer && patch.text() == u"0"
            && present.kind() == YamlValue::Kind::Integer);
}

YamlValue merged(const YamlValue &value, const YamlValue &patch, QStringView key);

/// The item that a patch's item is about; -1 = it is a new one.
qsizetype itemFor(const QList<YamlValue> &items, const YamlValue &patch, QStringView list)
{
    for (const KeyedList &keyed : kKeyedLists) {
        const YamlValue *wanted = keyed.list == list ? patch.find(keyed.member) : nullptr;
        if (!wanted) {
            continue;
        }
        const auto found = std::ranges::find_if(items, [&](const YamlValue &item) {
            const YamlValue *member = item.find(keyed.member);
            return member && *member == *wanted;
        });
        return found == items.cend() ? -1 : found - items.cbegin();
    }
    return -1;
}

YamlValue mergedList(const YamlValue &value, const YamlValue &patch, QStringView key)
{
    QList<YamlValue> items = value.items();
    for (const YamlValue &item : patch.items()) {
        const qsizetype place = itemFor(items, item, key);
        if (place < 0) {
            items.append(item);
        } else {
            items[place] = merged(items.at(place), item, {});
        }
    }
    return YamlValue::sequence(std::move(items));
}

YamlValue merged(const YamlValue &value, const YamlValue &patch, QStringView key)
{
    if (saysNothing(patch, value)) {
        return value;
    }
    if (std::ranges::contains(kReplaced, key)) {
        return patch;
    }
    if (value.isSequence() && patch.isSequence()) {
        return mergedList(value, patch, key);
    }
    if (!value.isMapping() || !patch.isMapping()) {
        return patch;
    }
    YamlValue result = value;
    for (const YamlValue::Entry &entry : patch.entries()) {
        const YamlValue *present = value.find(entry.key);
        result.insert(entry.key, present ? merged(*present, entry.value, entry.key) : entry.value);
    }
    return result;
}

/// Kinds whose `configuration` is Kubernetes's own and replaced as a whole.
bool hasForeignConfiguration(const YamlValue &document)
{
    const YamlValue *kind = document.find(u"kind");
    return kind
        && (kind->text() == u"KubeAuditPolicyConfig"
            || kind->text() == u"KubeAuthenticationConfig");
}

/// Kind and name; the main document has neither.
QString identityOf(const YamlValue &document)
{
    const auto text = [&document](QStringView key) {
        const YamlValue *value = document.find(key);
        return value ? value->text() : QString();
    };
    return text(u"kind") + u'/' + text(u"name");
}

} // namespace

QList<YamlValue> patchedDocuments(QList<YamlValue> documents, const QList<YamlValue> &patches)
{
    for (const YamlValue &patch : patches) {
        const auto found = std::ranges::find(documents, identityOf(patch), identityOf);
        if (deletes(patch)) {
            if (found != documents.end()) {
                documents.erase(found);
            }
        } else if (found == documents.end()) {
            documents.append(withoutOrders(patch));
        } else {
            if (hasForeignConfiguration(patch) && patch.find(u"configuration")) {
                found->remove(u"configuration");
            }
            *found = merged(withoutDeleted(*found, patch), withoutOrders(patch), {});
        }
    }
    return documents;
}

static void collectPaths(const YamlValue &value, const QString &path, QStringList &paths)
{
    if (!value.isMapping() || deletes(value)) {
        paths.append(path);
        return;
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        collectPaths(entry.value, childYamlPath(path, entry.key), paths);
    }
}

QStringList patchedPaths(const QList<YamlValue> &patches)
{
    QStringList paths;
    for (const YamlValue &patch : patches) {
        const YamlValue *kind = patch.find(u"kind");
        for (const YamlValue::Entry &entry : patch.entries()) {
            const bool isName = kind
                && (entry.key == u"kind" || entry.key == u"apiVersion" || entry.key == u"name");
            if (!isName) {
                collectPaths(
                    entry.value, childYamlPath(kind ? kind->text() : QString(), entry.key), paths);
            }
        }
    }
    paths.removeDuplicates();
    return paths;
}

} // namespace castello
