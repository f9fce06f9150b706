// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/tofu/hclwriter.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isOnOneLine(const YamlValue &value)
{
    return !value.isMapping() || value.entries().isEmpty()
        || (value.entries().size() == 1 && value.entries().first().value.isScalar());
}

QString keyText(const QString &key)
{
    static const QRegularExpression name(u"\\A[A-Za-z_][A-Za-z0-9_-]*\\z"_s);
    static const QStringList words {u"for"_s, u"null"_s, u"true"_s, u"false"_s};
    return name.match(key).hasMatch() && !words.contains(key) ? key : hclString(key);
}

QString entryLines(const YamlValue &mapping, int depth);

QString valueText(const YamlValue &value, int depth)
{
    switch (value.kind()) {
    case YamlValue::Kind::Null:
        return u"null"_s;
    case YamlValue::Kind::String:
        return hclString(value.text());
    case YamlValue::Kind::Sequence: {
        QStringList items;
        for (const YamlValue &item : value.items()) {
            items.append(valueText(item, depth));
        }
        return u'[' + items.join(", "_L1) + u']';
    }
    case YamlValue::Kind::Mapping:
        if (value.entries().isEmpty()) {
            return u"{}"_s;
        }
        return isOnOneLine(value)
            ? "{ "_L1 + entryLines(value, 0).chopped(1) + " }"_L1
            : "{\n"_L1 + entryLines(value, depth + 1) + QString(2 * depth, u' ') + u'}';
    default:
        return value.text();
    }
}

/// `=` stands in one column over lines that follow each other and are whole.
QString entryLines(const YamlValue &mapping, int depth)
{
    QString lines;
    const QList<YamlValue::Entry> &entries = mapping.entries();
    for (auto first = entries.begin(); first != entries.end();) {
        const auto end = std::max(first + 1,
            std::ranges::find_if_not(first, entries.end(), isOnOneLine, &YamlValue::Entry::value));
        qsizetype width = 0;
        for (auto entry = first; entry != end; ++entry) {
            width = std::max(width, keyText(entry->key).size());
        }
        for (; first != end; ++first) {
            lines += QString(2 * depth, u' ') + keyText(first->key).leftJustified(width) + " = "_L1
                + valueText(first->value, depth) + u'\n';
        }
    }
    return lines;
}

} // namespace

QString hclString(const QString &text)
{
    static const QMap<char32_t, QString> kShort {{U'"', u"\\\""_s},
        {U'\\', u"\\\\"_s},
        {U'\n', u"\\n"_s},
        {U'\r', u"\\r"_s},
        {U'\t', u"\\t"_s}};
    QString quoted(u'"');
    const QList<uint> codes = text.toUcs4();
    for (qsizetype i = 0; i < codes.size(); ++i) {
        const char32_t code = codes.at(i);
        // `${` and `%{` begin a template. Doubling the sign fails behind another one.
        const bool opensTemplate = (code == U'$' || code == U'%') && codes.value(i + 1) == U'{';
        const bool isPlain = code >= U' ' && code <= U'~';
        if (kShort.contains(code)) {
            quoted += kShort.value(code);
        } else if (opensTemplate && codes.value(i - 1) != code) {
            quoted += QString(2, QChar(code));
        } else if (isPlain && !opensTemplate) {
            quoted += QChar(code);
        } else {
            const bool isLong = code > 0xffff;
            quoted += (isLong ? u"\\U%1"_s : u"\\u%1"_s)
                          .arg(uint(code), isLong ? 8 : 4, 16, QChar(u'0'));
        }
    }
    return quoted + u'"';
}

QByteArray hclVariables(const YamlValue &variables)
{
    QStringList blocks;
    for (const YamlValue::Entry &variable : variables.entries()) {
        blocks.append(variable.key + " = "_L1 + valueText(variable.value, 0) + u'\n');
    }
    return blocks.join(u'\n').toUtf8();
}

} // namespace castello
