// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/configparts.h"

#include "model/import/foreignfiles.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// One step of a JSON patch as a merge; nothing for those that only make sense in their order, and
/// where a list would be replaced: merging adds to it.
std::optional<YamlValue> mergeOf(const YamlValue &step)
{
    static const QRegularExpression number(uR"(\A\d+\z)"_s);
    constexpr qsizetype kLongestPath = 50;
    const QString operation = textAt(step, u"op");
    QStringList path = textAt(step, u"path").split(u'/').sliced(1);
    for (QString &key : path) {
        key.replace("~1"_L1, "/"_L1).replace("~0"_L1, "~"_L1);
    }
    const bool isRemoval = operation == u"remove";
    const YamlValue *value = step.find(u"value");
    const bool isAddition = value != nullptr && operation == u"add";
    const bool isReplacement = value != nullptr && operation == u"replace" && !value->isSequence();
    if (!(isRemoval || isAddition || isReplacement) || path.size() > kLongestPath
        || std::ranges::any_of(
            path, [](const QString &key) { return number.match(key).hasMatch(); })) {
        return std::nullopt;
    }
    YamlValue content = isRemoval ? YamlValue::mapping({{u"$patch"_s, u"delete"_s}}) : *value;
    if (!path.isEmpty() && path.last() == u"-") { // at the end of a list, where merged items go
        path.removeLast();
        content = YamlValue::sequence({content});
    }
    return path.isEmpty() || path.contains(u"-"_s)
        ? std::nullopt
        : std::optional(nestedAt(path, std::move(content)));
}

/// A castle has them inside of other things, and no document may be nested too deep.
bool isFlatEnough(const YamlValue &value, int levels = 50)
{
    const auto isFlat
        = [levels](const YamlValue &inner) { return isFlatEnough(inner, levels - 1); };
    return levels > 0 && std::ranges::all_of(value.items(), isFlat)
        && std::ranges::all_of(value.entries(), isFlat, &YamlValue::Entry::value);
}

void addPart(QList<ConfigPart> &parts, ForeignValue document, bool isWhole, FoundCluster &found)
{
    if (!isFlatEnough(document.value)) {
        found.leaveOut(document, ImportText::tr("the document is nested too deeply"));
        return;
    }
    const QString name = document[u"name"].value.text();
    document.path = (textAt(document.value, u"kind") + u' '
        + (name.contains(kWasEncrypted) ? QString() : name))
                        .trimmed();
    parts.append({document, isWhole});
}

} // namespace

QList<ConfigPart> configPartsOf(
    const QList<ForeignValue> &documents, FoundCluster &found, bool isWhole)
{
    QList<ConfigPart> parts;
    for (const ForeignValue &document : documents) {
        if (document.value.isMapping() && !document[u"op"].isSaid()) {
            addPart(parts, document, isWhole, found);
            continue;
        }
        if (document.value.isScalar() && !found.resolved(document).isEmpty()) {
            found.leaveOut(document, ImportText::tr("not a machine config document or patch"));
        }
        for (ForeignValue step : document.value.isMapping() ? QList {document} : document.items()) {
            if (const auto merge = mergeOf(step.value)) {
                step.value = *merge;
                addPart(parts, step, false, found);
            } else {
                found.leaveOut(step,
                    ImportText::tr(
                        "this JSON patch operation cannot be converted to a merge patch: %1 %2")
                        .arg(step[u"op"].text(), step[u"path"].text()));
            }
        }
    }
    return parts;
}

QList<ForeignValue> documentsIn(const ForeignValue &text, FoundCluster &found)
{
    if (text.value.text().startsWith(kWasEncrypted)) {
        found.leaveOut(text,
            ImportText::tr("this value was encrypted, and a castle file is stored in plaintext"));
        return {};
    }
    auto documents = ForeignFiles::parse(text.place.source, text.value.text().toUtf8());
    if (!documents) {
        // The reader's own words may quote the text, which may be a whole config.
        found.leaveOut(text,
            text.text().contains(kUnknownPart) ? whyUnresolved(text.text())
                : text.text().contains("{{"_L1)
                ? ImportText::tr(
                      "templates cannot be imported; render the template and import the output")
                : ImportText::tr("not valid YAML: %1")
                      .arg(documents.error().message.section(u':', 0, 0)));
        return {};
    }
    for (ForeignValue &document : *documents) {
        document.path = text.path;
        document.lineOffset = text.lineOffset ? std::optional(text.place.line) : std::nullopt;
        document.place.line = text.place.line + (text.lineOffset ? document.place.line : 0);
    }
    return *documents;
}

ConfigPart configPartAt(QStringView path, const ForeignValue &value)
{
    return {
        {nestedAt(path.toString().split(u'.'), value.value), value.place, {}, value.lineOffset}};
}

ForeignValue wrappedText(const ForeignValue &document)
{
    if (document[u"metadata.type"].text() == u"MachineConfigs.config.talos.dev") {
        return document[u"spec"];
    }
    const qsizetype others = document.value.entries().size() - (document[u"sops"].isSaid() ? 2 : 1);
    return others == 0 && document[u"data"].value.isScalar() ? document[u"data"] : ForeignValue();
}

QList<ForeignValue> unwrappedConfig(const QList<ForeignValue> &documents, FoundCluster &found)
{
    const ForeignValue first = documents.value(0);
    ForeignValue inner = first.value.isScalar() ? first : wrappedText(first);
    if (!inner.isSaid() || !inner.value.isScalar()) {
        return inner.isSaid() ? QList {inner} : documents;
    }
    inner.value = inner.text();
    inner.lineOffset.reset();
    return inner.text().startsWith("ENC["_L1) ? QList<ForeignValue>() : documentsIn(inner, found);
}

} // namespace castello
