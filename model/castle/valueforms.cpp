// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/valueforms.h"

#include "model/base/text.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlreader.h"
#include "model/yaml/yamlscalar.h"

#include <QRegularExpression>

namespace castello::grammar {

bool read(const Cursor &cursor, QUuid &target)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}\z)"));
    const std::optional<QString> text = cursor.expectScalar();
    target = text && form.match(*text).hasMatch() ? QUuid::fromString(*text) : QUuid();
    if (text && target.isNull()) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("“%1” is not a UUID; castello new generates one").arg(*text));
    }
    return !target.isNull();
}

void write(const LeafWriter &writer, const QUuid &id)
{
    writer.value(id.toString(QUuid::WithoutBraces));
}

bool read(const Cursor &cursor, HostRef &target)
{
    const std::optional<QString> text = cursor.expectText();
    if (!text) {
        return false;
    }
    const QStringList parts = text->split(u'/');
    if (parts.size() != 2 || parts.contains(QString())) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("“%1” is not a valid host; use the form provider/host, for example home/%2")
                .arg(*text, usualKind().usualHost));
        return false;
    }
    target = {parts.first(), parts.last()};
    return true;
}

void write(const LeafWriter &writer, const HostRef &host)
{
    write(writer, host.toString());
}

/// A document of Talos's own, a text with some of them, or `@FILE`, which is read later.
bool read(const Cursor &cursor, TalosPatch &target)
{
    if (cursor.value().isMapping()) {
        target.documents = {cursor.value()};
        return true;
    }
    const std::optional<QString> text = cursor.expectText();
    if (!text) {
        return false;
    }
    if (text->startsWith(u'@')) {
        target.file = text->sliced(1);
        return true;
    }
    std::optional<YamlError> tolerated; // Talos gets the values, never this text
    const auto documents = readYamlDocuments(text->toUtf8(), YamlDialect::Strict, &tolerated);
    if (!documents) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("This patch is not valid YAML: line %1: %2")
                .arg(documents.error().position.line)
                .arg(documents.error().message));
        return false;
    }
    if (documents->isEmpty() || !std::ranges::all_of(*documents, &YamlValue::isMapping)) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("A patch must be a fragment of a Talos machine config, for example {machine: "
                     "{sysctls: {vm.max_map_count: \"262144\"}}}"));
        return false;
    }
    target.documents = *documents;
    return true;
}

void write(const LeafWriter &writer, const TalosPatch &patch)
{
    if (!patch.file.isEmpty()) {
        writer.value(quotedYaml(u'@' + patch.file));
        return;
    }
    for (const YamlValue &document : patch.documents) {
        writer.value(flowYaml(document));
    }
}

} // namespace castello::grammar
