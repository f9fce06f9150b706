// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/sops/sopsformat.h"

#include "model/base/text.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMostItems = 1000; ///< of a list in the metadata
constexpr QLatin1StringView kPrefix = "sops_"_L1; ///< of metadata among the lines of a dotenv file

Result<YamlValue> readStructured(QByteArrayView file) // JSON is YAML too
{
    auto document = readYaml(file);
    if (!document) {
        // Only the line: the reader's own words may quote the text.
        return failure(ErrorCode::InvalidInput,
            Text::tr("line %1 of the SOPS file is not YAML, or begins a second document")
                .arg(document.error().position.line));
    }
    return *document;
}

/// `age__list_0__map_enc` → the first mapping of the list `age`. SOPS sorts the lines as text.
void addMetadata(YamlValue &metadata, const QString &path, const QString &value)
{
    static const QRegularExpression inList(u"^(.+?)__list_(\\d+)__map_(.+)$"_s);
    const auto match = inList.match(path);
    if (!match.hasMatch()) {
        metadata.insert(path, value);
        return;
    }
    const QString key = match.captured(1);
    const YamlValue *present = metadata.find(key);
    QList<YamlValue> items = present != nullptr ? present->items() : QList<YamlValue>();
    const int place = match.captured(2).toInt();
    if (place > kMostItems) {
        return;
    }
    while (items.size() <= place) {
        items.append(YamlValue::mapping());
    }
    items[place].insert(match.captured(3), value);
    metadata.insert(key, YamlValue::sequence(items));
}

Result<YamlValue> readDotenv(QByteArrayView file)
{
    YamlValue document = YamlValue::mapping();
    YamlValue metadata = YamlValue::mapping();
    int number = 0;
    for (const QByteArray &line : file.toByteArray().split('\n')) {
        ++number;
        if (line.isEmpty() || line.startsWith('#')) {
            continue;
        }
        const qsizetype sign = line.indexOf('=');
        if (sign < 0) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("line %1 of the SOPS file has no “=”").arg(number));
        }
        const QString key = QString::fromUtf8(line.first(sign));
        const QString value = QString::fromUtf8(line.sliced(sign + 1)).replace("\\n"_L1, "\n"_L1);
        if (key.startsWith(kPrefix)) {
            addMetadata(metadata, key.sliced(kPrefix.size()), value);
        } else {
            document.insert(key, value);
        }
    }
    if (!metadata.entries().isEmpty()) {
        document.insert(u"sops"_s, metadata);
    }
    return document;
}

QByteArray dotenvLine(const QString &key, const YamlValue &value)
{
    return (key + u'=' + QString(value.text()).replace("\n"_L1, "\\n"_L1) + u'\n').toUtf8();
}

QByteArray metadataLines(const YamlValue &metadata)
{
    QByteArray lines;
    for (const YamlValue::Entry &entry : metadata.entries()) {
        if (entry.value.isScalar()) {
            lines += dotenvLine(kPrefix + entry.key, entry.value);
        }
        for (qsizetype i = 0; i < entry.value.items().size(); ++i) {
            for (const YamlValue::Entry &inner : entry.value.items().at(i).entries()) {
                lines += dotenvLine(
                    u"%1%2__list_%3__map_%4"_s.arg(kPrefix, entry.key).arg(i).arg(inner.key),
                    inner.value);
            }
        }
    }
    return lines;
}

Result<QByteArray> writeDotenv(const YamlValue &document)
{
    QByteArray lines;
    for (const YamlValue::Entry &entry : document.entries()) {
        if (entry.key == u"sops") {
            lines += metadataLines(entry.value);
        } else if (entry.value.isScalar() && !entry.key.contains(u'=')) {
            lines += dotenvLine(entry.key, entry.value);
        } else {
            return failure(ErrorCode::InvalidInput,
                Text::tr("“%1” cannot be written as a line of an environment file; give it a "
                         "single value")
                    .arg(entry.key));
        }
    }
    return lines;
}

} // namespace

SopsFormat sopsFormatOf(QStringView fileName)
{
    const auto ends = [fileName](QLatin1StringView end) { return fileName.endsWith(end); };
    return ends(".yaml"_L1) || ends(".yml"_L1) ? SopsFormat::Yaml
        : ends(".json"_L1)                     ? SopsFormat::Json
        : ends(".env"_L1)                      ? SopsFormat::Dotenv
                                               : SopsFormat::Binary;
}

namespace sops {

Result<YamlValue> readFormat(QByteArrayView file, SopsFormat format)
{
    return format == SopsFormat::Dotenv ? readDotenv(file) : readStructured(file);
}

Result<QByteArray> writeFormat(const YamlValue &document, SopsFormat format, int indent)
{
    switch (format) {
    case SopsFormat::Yaml:
        return emitYaml(document, {.indent = indent});
    case SopsFormat::Dotenv:
        return writeDotenv(document);
    case SopsFormat::Json:
    case SopsFormat::Binary:
        return emitJson(document);
    }
    Q_UNREACHABLE_RETURN({});
}

} // namespace sops
} // namespace castello
