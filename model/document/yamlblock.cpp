// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/yamlblock.h"

#include "model/base/text.h"
#include "model/castle/leafwriter.h"
#include "model/edit/itempath.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QStringList keysOfBlockPath(const QString &path)
{
    return splitYamlPath(path).value_or(QStringList());
}

const YamlValue *blockAt(const CastleDocument &document, const QString &path)
{
    const YamlValue *value = document.value() ? &*document.value() : nullptr;
    for (const QString &key : keysOfBlockPath(path)) {
        value = value != nullptr ? value->find(key) : nullptr;
    }
    return value;
}

void addBlockEdits(const QStringList &path,
    const YamlValue *before,
    const YamlValue &after,
    QList<PathEdit> &edits)
{
    if (before != nullptr && *before == after) {
        return;
    }
    if (before == nullptr || !before->isMapping() || !after.isMapping()) {
        edits.append({joinYamlPath(path), flowYaml(after)});
        return;
    }
    for (const YamlValue::Entry &entry : after.entries()) {
        addBlockEdits(path + QStringList {entry.key}, before->find(entry.key), entry.value, edits);
    }
    for (const YamlValue::Entry &entry : before->entries()) {
        if (after.find(entry.key) == nullptr) {
            edits.append({joinYamlPath(path + QStringList {entry.key}), {}});
        }
    }
}

/// The position of the innermost value on the way to `keys`.
TextPosition positionInBlock(const YamlValue &block, const QStringList &keys)
{
    const YamlValue *value = &block;
    for (const QString &key : keys) {
        bool isIndex = false;
        const qsizetype index = key.toUInt(&isIndex);
        const YamlValue *inner = isIndex && index < value->items().size()
            ? &value->items().at(index)
            : value->find(key);
        if (inner == nullptr) {
            break;
        }
        value = inner;
    }
    return value->position();
}

YamlBlockEdit refusedBlock(const QString &path, TextPosition position, const QString &message)
{
    return {{}, {{Severity::Error, u"yaml"_s, path, position, message, {}, {}}}};
}

} // namespace

QString yamlBlockPath(const QString &item)
{
    const auto kind = itemKindAt(item);
    if (kind == ItemKind::Chart) {
        return item + u".values"_s;
    }
    if (kind == ItemKind::Group || kind == ItemKind::Machine) {
        return item + u".patches"_s;
    }
    return item.isEmpty() ? u"cluster.patches"_s : QString();
}

QString yamlBlockText(const CastleDocument &document, const QString &path)
{
    const YamlValue *block = blockAt(document, path);
    return block == nullptr || block->isNull() ? QString() : QString::fromUtf8(emitYaml(*block));
}

YamlBlockEdit editYamlBlock(
    const CastleDocument &document, const QString &path, const QString &text)
{
    const auto read = readYamlDocuments(text.toUtf8());
    if (!read) {
        return refusedBlock(path, read.error().position, read.error().message);
    }
    const bool isList = path.endsWith(u".patches");
    if (read->size() > 1 && !isList) {
        return refusedBlock(path,
            read->at(1).position(),
            Text::tr("Helm values must be one YAML document. Remove the line “---”."));
    }
    // Talos documents are accepted as they are published, without a list around them.
    const bool isBare = isList && (read->size() > 1 || read->value(0).isMapping());
    const YamlValue block = isBare ? YamlValue::sequence(*read) : read->value(0);
    const QStringList keys = keysOfBlockPath(path);
    const YamlValue *before = blockAt(document, path);
    YamlBlockEdit edit {{Text::tr("Edit %1").arg(path), {}}};
    if (!block.isNull()) {
        addBlockEdits(keys, before, block, edit.change.edits);
    } else if (before != nullptr) {
        edit.change.edits.append({path, {}});
    }
    CastleDocument trial = document;
    if (const auto changed = trial.change(edit.change); !changed) {
        return refusedBlock(path, {}, changed.error().message);
    }
    for (Diagnostic finding : trial.diagnostics()) {
        const bool isInside = finding.subject.startsWith(path);
        if (isInside
            || !std::ranges::contains(
                document.diagnostics(), finding.summary, &Diagnostic::summary)) {
            finding.position = isInside
                ? positionInBlock(block, keysOfBlockPath(finding.subject).mid(keys.size()))
                : TextPosition();
            edit.findings.append(finding);
        }
    }
    return edit;
}

} // namespace castello
