// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/foreignvalue.h"

#include "model/yaml/yamlpath.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

ForeignValue innerValue(
    const ForeignValue &outer, const YamlValue &value, const QString &key, TextPosition position)
{
    const bool hasLine = outer.lineOffset && position.line > 0;
    return {value,
        {outer.place.source, hasLine ? *outer.lineOffset + position.line : outer.place.line},
        outer.path.isEmpty() ? key : outer.path + u'.' + key,
        outer.lineOffset};
}

} // namespace

ForeignValue ForeignValue::operator[](QStringView keys) const
{
    const YamlValue *inner = &value;
    TextPosition position;
    for (const QStringView key : keys.tokenize(u'.')) {
        const auto entry = std::ranges::find(inner->entries(), key, &YamlValue::Entry::key);
        if (entry == inner->entries().end()) {
            return {{}, place, {}, lineOffset};
        }
        inner = &entry->value;
        position = entry->keyPosition;
    }
    return innerValue(*this, *inner, keys.toString(), position);
}

ForeignValue ForeignValue::child(const YamlValue::Entry &entry) const
{
    return innerValue(*this, entry.value, entry.key, entry.keyPosition);
}

QList<ForeignValue> ForeignValue::items() const
{
    QList<ForeignValue> all;
    for (const YamlValue &item : value.items()) {
        all.append(innerValue(*this, item, QString::number(all.size()), item.position()));
    }
    return all;
}

QString ForeignValue::text() const
{
    return plainText(value);
}

QStringList ForeignValue::texts() const
{
    QStringList all;
    std::ranges::transform(value.items(), std::back_inserter(all), plainText);
    return all;
}

bool ForeignValue::isTrue() const
{
    const QString said = text().toLower();
    return said == u"true" || said == u"yes" || said == u"on";
}

QString plainText(const YamlValue &value)
{
    return QString(value.text()).remove(kWasEncrypted);
}

QString textAt(const YamlValue &value, QStringView key)
{
    const YamlValue *found = value.find(key);
    return found != nullptr ? plainText(*found) : QString();
}

const YamlValue *below(const YamlValue &value, QStringView path)
{
    const YamlValue *inner = &value;
    for (const QStringView key : path.tokenize(u'.')) {
        inner = inner != nullptr ? inner->find(key) : nullptr;
    }
    return inner;
}

YamlValue nestedAt(const QStringList &path, YamlValue value)
{
    for (const QString &key : path | std::views::reverse) {
        value = YamlValue::mapping({{key, std::move(value)}});
    }
    return value;
}

QString whyUnresolved(const QString &text)
{
    static const QRegularExpression variable(uR"(\$\{([A-Za-z_]\w*+)[^{}\s]*+\})"_s);
    static const QRegularExpression vault(uR"(\A(?:op|vault|akv|bws|ref\+\w+)://)"_s);
    if (text.startsWith("ENC["_L1)) {
        return ImportText::tr("the value is encrypted, and no available key can decrypt it");
    }
    if (text.contains(kUnknownPart)) {
        return ImportText::tr(
            "the value is sensitive, or cannot be determined without running Terraform");
    }
    if (text.contains("://"_L1) && vault.match(text).hasMatch()) {
        return ImportText::tr("the value is stored in an external vault");
    }
    if (text.contains("{{"_L1) || text.contains("#{"_L1)) {
        return ImportText::tr(
            "the value is a template expression; import the rendered output instead");
    }
    const auto named = text.contains("${"_L1) ? variable.match(text) : QRegularExpressionMatch();
    return named.hasMatch()
        ? ImportText::tr("%1 is not defined in any readable talenv.yaml").arg(named.captured(1))
        : QString();
}

QString folderOf(const QString &name)
{
    return name.contains(u'/') ? name.section(u'/', 0, -2) : QString();
}

QString baseNameOf(const QString &name)
{
    return name.section(u'/', -1);
}

QString pathFrom(const QString &folder, const QString &path)
{
    const QString clean
        = QDir::cleanPath(folder.isEmpty() || path.startsWith(u'/') ? path : folder + u'/' + path);
    return clean == u"." ? QString() : clean;
}

} // namespace castello
