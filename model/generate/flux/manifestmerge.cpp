// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/manifestmerge.h"

#include "model/yaml/yamlcomments.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView kImageMarker = "\"$imagepolicy\"";

QString textAt(const YamlValue &object, const QStringList &keys)
{
    const YamlValue *value = findYamlValue(object, keys);
    return value != nullptr ? value->text() : QString();
}

/// The objects of a file as a mapping from `KIND/NAMESPACE/NAME`. Nothing if the file cannot be
/// merged by field. Changing one field of an encrypted file would invalidate its MAC.
std::optional<YamlValue> objectsByName(const std::optional<QByteArray> &text)
{
    const auto documents = readYamlDocuments(text.value_or(QByteArray()), YamlDialect::OfOthers);
    if (!text || !documents) {
        return std::nullopt;
    }
    YamlValue objects = YamlValue::mapping();
    for (const YamlValue &document : *documents) {
        if (document.isNull()) {
            continue;
        }
        QStringList parts {textAt(document, {u"kind"_s}),
            textAt(document, {u"metadata"_s, u"namespace"_s}),
            textAt(document, {u"metadata"_s, u"name"_s})};
        parts.removeAll(QString());
        if (parts.size() == 1) { // a kustomization.yaml may omit its kind
            parts.clear();
        }
        const QString name = parts.join(u'/');
        if (!document.isMapping() || document.find(u"sops") || objects.find(name)) {
            return std::nullopt;
        }
        objects.insert(name, document);
    }
    return objects;
}

QByteArray emitObjects(const YamlValue &objects)
{
    QList<YamlValue> documents;
    std::ranges::transform(
        objects.entries(), std::back_inserter(documents), &YamlValue::Entry::value);
    return emitYamlDocuments(documents);
}

/// A list as a mapping from the identity of each item, so that it can be merged like one. Nothing
/// if the items have no unique identity. A missing list counts as empty.
std::optional<YamlValue> itemsByName(const YamlValue *list, const QString &key)
{
    YamlValue items = YamlValue::mapping();
    if (list == nullptr) {
        return items;
    }
    const bool isSet = key == u"resources" || key == u"components"; // of a kustomization.yaml
    for (const YamlValue &item : list->items()) {
        const QString name = isSet && item.isScalar() ? item.text() : textAt(item, {u"name"_s});
        if (name.isEmpty() || items.find(name)) {
            return std::nullopt;
        }
        items.insert(name, item);
    }
    return list->isSequence() ? std::optional(items) : std::nullopt;
}

bool isSameValue(const YamlValue *one, const YamlValue *other)
{
    return one == nullptr || other == nullptr ? one == other : *one == *other;
}

std::optional<YamlValue> copyOf(const YamlValue *value)
{
    return value != nullptr ? std::optional(*value) : std::nullopt;
}

bool isSingleItem(const YamlValue *list)
{
    return list != nullptr && list->items().size() == 1;
}

/// `keys` starts with the name of the object.
GitConflict conflictAt(const QString &path,
    const QStringList &keys,
    const YamlValue *inGit,
    const YamlValue *generated)
{
    // Any other text may be a password, and plans are written to journals.
    static const QStringList harmless {
        u"image"_s, u"host"_s, u"version"_s, u"storage"_s, u"memory"_s, u"cpu"_s, u"interval"_s};
    const bool isShown = inGit != nullptr && generated != nullptr && inGit->isScalar()
        && generated->isScalar() && !keys.first().startsWith(u"Secret/")
        && (harmless.contains(keys.last()) || keys.last().startsWith(u"replica"));
    return {path,
        keys.first(),
        joinYamlPath(keys.mid(1)),
        isShown ? inGit->text() : QString(),
        isShown ? generated->text() : QString()};
}

bool isWrittenByFlux(const YamlValue *value, const QByteArrayList &lines)
{
    return value != nullptr && value->isScalar()
        && lines.value(value->position().line - 1).contains(kImageMarker);
}

/// Takes back Flux's image updates in the lines that the castle has changed. They are not the
/// user's edits, so they cause no conflict.
QByteArray withoutReplacedImages(const FileVersions &file)
{
    const QByteArrayList generated = file.generated.value_or(QByteArray()).split('\n');
    QByteArrayList lines = file.inGit->split('\n');
    for (const QByteArray &old : file.base.value_or(QByteArray()).split('\n')) {
        const qsizetype marker = old.indexOf(kImageMarker);
        if (marker >= 0 && !generated.contains(old)) {
            std::ranges::replace_if(
                lines, [&](const QByteArray &it) { return it.endsWith(old.sliced(marker)); }, old);
        }
    }
    return lines.join('\n');
}

class FieldMerger
{
public:
    /// A null pointer means that the field is missing in that version.
    struct Versions
    {
        const YamlValue *base;
        const YamlValue *inGit;
        const YamlValue *generated;
    };
    struct Merged
    {
        std::optional<YamlValue> value;
        std::optional<YamlValue> nextBase;
    };

    FieldMerger(QString path, std::optional<ConflictSide> winner)
        : m_path(std::move(path))
        , m_winner(winner)
    { }

    Merged mergeEntries(const Versions &mappings, const QStringList &keys);

    QList<GitConflict> conflicts;

private:
    Merged merge(const Versions &field, const QStringList &keys);
    std::optional<Merged> mergeItems(const Versions &lists, const QStringList &keys);

    QString m_path;

    std::optional<ConflictSide> m_winner;
};

FieldMerger::Merged FieldMerger::mergeEntries(const Versions &mappings, const QStringList &keys)
{
    // The castle's new entries come last.
    QStringList names;
    for (const YamlValue *mapping : {mappings.inGit, mappings.generated, mappings.base}) {
        for (const YamlValue::Entry &entry :
            mapping ? mapping->entries() : QList<YamlValue::Entry>()) {
            names.append(entry.key);
        }
    }
    names.removeDuplicates();
    YamlValue value = YamlValue::mapping();
    YamlValue nextBase = mappings.generated ? *mappings.generated : YamlValue::mapping();
    for (const QString &name : std::as_const(names)) {
        const auto child
            = [&name](const YamlValue *mapping) { return mapping ? mapping->find(name) : nullptr; };
        const Merged merged
            = merge({child(mappings.base), child(mappings.inGit), child(mappings.generated)},
                keys + QStringList {name});
        if (merged.value) {
            value.insert(name, *merged.value);
        }
        if (merged.nextBase) {
            nextBase.insert(name, *merged.nextBase);
        } else {
            nextBase.remove(name);
        }
    }
    return {value, nextBase};
}

std::optional<FieldMerger::Merged> FieldMerger::mergeItems(
    const Versions &lists, const QStringList &keys)
{
    const auto base = itemsByName(lists.base, keys.last());
    const auto inGit = itemsByName(lists.inGit, keys.last());
    const auto generated = itemsByName(lists.generated, keys.last());
    if (base && inGit && generated) {
        const auto listOf = [](const std::optional<YamlValue> &items) {
            YamlValue list = YamlValue::sequence();
            for (const YamlValue::Entry &entry : items->entries()) {
                list.append(entry.value);
            }
            return list;
        };
        const Merged items = mergeEntries({&*base, &*inGit, &*generated}, keys);
        return Merged {listOf(items.value), listOf(items.nextBase)};
    }
    if (isSingleItem(lists.base) && isSingleItem(lists.inGit) && isSingleItem(lists.generated)) {
        const auto only = [](const YamlValue *list) { return &list->items().first(); };
        const Merged item = merge({only(lists.base), only(lists.inGit), only(lists.generated)},
            keys + QStringList {u"0"_s});
        return Merged {YamlValue::sequence({*item.value}), YamlValue::sequence({*item.nextBase})};
    }
    return std::nullopt;
}

FieldMerger::Merged FieldMerger::merge(const Versions &field, const QStringList &keys)
{
    const auto [base, inGit, generated] = field;
    if (isSameValue(base, generated) || isSameValue(inGit, generated)) {
        return {copyOf(inGit), copyOf(generated)};
    }
    if (isSameValue(base, inGit)) {
        return {copyOf(generated), copyOf(generated)};
    }
    // The entries of other mappings belong together, so removing one conflicts with any edit in it.
    const bool isBag = keys.last() == u"annotations" || keys.last() == u"labels";
    const auto isMapping = [isBag](const YamlValue *it) { return it ? it->isMapping() : isBag; };
    if (isMapping(inGit) && isMapping(generated) && (base == nullptr || base->isMapping())) {
        return mergeEntries(field, keys);
    }
    if (const auto items = mergeItems(field, keys)) {
        return *items;
    }
    conflicts.append(conflictAt(m_path, keys, inGit, generated));
    return {copyOf(m_winner == ConflictSide::Castle ? generated : inGit),
        copyOf(m_winner ? generated : base)};
}

void collectOverrides(const QString &path,
    const QStringList &keys,
    const YamlValue &generated,
    const YamlValue &inGit,
    const QByteArrayList &gitLines,
    QList<GitConflict> &found)
{
    const auto descend = [&](const QString &key, const YamlValue &one, const YamlValue *other) {
        if (other != nullptr && one != *other) {
            collectOverrides(path, keys + QStringList {key}, one, *other, gitLines, found);
        }
    };
    const auto generatedItems = itemsByName(&generated, {});
    const auto gitItems = itemsByName(&inGit, {});
    if (generatedItems && gitItems) {
        collectOverrides(path, keys, *generatedItems, *gitItems, gitLines, found);
    } else if (isSingleItem(&generated) && isSingleItem(&inGit)) {
        descend(u"0"_s, generated.items().first(), &inGit.items().first());
    } else if (generated.isScalar() && !isWrittenByFlux(&inGit, gitLines)) {
        found.append(conflictAt(path, keys, &inGit, &generated));
    }
    for (const YamlValue::Entry &entry : generated.entries()) {
        descend(entry.key, entry.value, inGit.find(entry.key));
    }
}

} // namespace

FileMerge mergeManifests(FileVersions file, std::optional<ConflictSide> winner)
{
    if (file.inGit) {
        file.inGit = withoutReplacedImages(file);
    }
    if (file.inGit == file.base) {
        return {file.generated, file.generated};
    }
    const auto base = objectsByName(file.base);
    const auto inGit = objectsByName(file.inGit);
    const auto generated = objectsByName(file.generated);
    if (!base || !inGit || !generated) {
        if (file.mergedLines && !file.path.endsWith(u".yaml")) {
            return {file.mergedLines, file.generated};
        }
        return {winner == ConflictSide::Castle ? file.generated : file.inGit,
            winner ? file.generated : file.base,
            {{file.path}}};
    }
    FieldMerger merger(file.path, winner);
    const auto [value, nextBase] = merger.mergeEntries({&*base, &*inGit, &*generated}, {});
    FileMerge result {file.mergedLines, file.generated, merger.conflicts};
    if (!merger.conflicts.isEmpty() && !winner) {
        result.nextBase = withCommentsOf(emitObjects(*nextBase), *file.generated);
    }
    if (objectsByName(file.mergedLines) == value) {
        return result;
    }
    const QByteArray edited = withCommentChanges(*file.inGit, *file.base, *file.generated);
    result.content = value == inGit ? edited : withCommentsOf(emitObjects(*value), edited);
    return result;
}

QList<GitConflict> overriddenFields(
    const QString &path, const QByteArray &generated, const QByteArray &inGit)
{
    QList<GitConflict> found;
    const auto ours = generated == inGit ? std::nullopt : objectsByName(generated);
    const auto theirs = ours ? objectsByName(inGit) : std::nullopt;
    if (theirs) {
        collectOverrides(path, {}, *ours, *theirs, inGit.split('\n'), found);
    }
    return found;
}

} // namespace castello
