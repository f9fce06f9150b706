// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclfunctions.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void requireRoom(double characters)
{
    if (characters > double(kLongestHclText)) {
        throw tooLargeHclValue();
    }
}

QString jsonOf(const HclValue &value)
{
    const QByteArray list
        = QJsonDocument(QJsonArray {toJson(value.toYaml())}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(list.sliced(1, list.size() - 2));
}

QString formattedValue(
    const HclValue &value, const QString &flags, QChar verb, const QString &precision)
{
    if (verb == u'v' && (flags.contains(u'#') || !value.toText())) {
        return jsonOf(hclWhole(value));
    }
    switch (verb.unicode()) {
    case 'd':
        return QString::number(hclInteger(value));
    case 'x':
        return QString::number(hclInteger(value), 16);
    case 'X':
        return QString::number(hclInteger(value), 16).toUpper();
    case 'f':
        return QString::number(hclNumber(value), 'f', precision.isEmpty() ? 6 : precision.toInt());
    case 'q':
        return u'"' + hclText(value) + u'"';
    default:
        requireOfHcl(verb == u's' || verb == u'v' || verb == u't');
        return hclText(value).left(precision.isEmpty() ? -1 : precision.toInt());
    }
}

HclValue formatText(const HclArguments &a)
{
    static const QRegularExpression verbs(
        uR"(%([-0#]*)(\d{0,3})(?:\.(\d{1,2}))?(?:\[(\d{1,3})\])?(.))"_s);
    const QString form = hclText(a[0]);
    QString text;
    qsizetype end = 0;
    qsizetype next = 1;
    for (const QRegularExpressionMatch &verb : verbs.globalMatch(form)) {
        text += form.sliced(end, verb.capturedStart() - end);
        end = verb.capturedEnd();
        if (verb.captured(5) == u"%") {
            text += u'%';
            continue;
        }
        next = verb.hasCaptured(4) ? verb.captured(4).toInt() : next;
        const QString piece
            = formattedValue(a[next++], verb.captured(1), verb.captured(5).at(0), verb.captured(3));
        const int width = verb.captured(2).toInt();
        text += verb.captured(1).contains(u'-')
            ? piece.leftJustified(width)
            : piece.rightJustified(width, verb.captured(1).contains(u'0') ? u'0' : u' ');
        requireRoom(double(text.size()));
    }
    return HclValue(text + form.sliced(end));
}

HclValue formatEach(const HclArguments &a)
{
    qsizetype count = 0;
    for (const HclValue &argument : a.all()) {
        count = std::max(count, hclWhole(argument).items().size());
    }
    QList<HclValue> texts;
    double length = 0;
    for (qsizetype i = 0; i < count; ++i) {
        QList<HclValue> own = a.all();
        for (HclValue &argument : own) {
            argument = argument.items().value(i, argument);
        }
        texts.append(formatText(HclArguments(own)));
        requireRoom(length += double(texts.last().roughText().size() + own.size()));
    }
    return HclValue::list(texts);
}

/// Terraform's never go back over a text; ours give up instead.
QRegularExpression boundedPattern(const QString &pattern)
{
    QRegularExpression expression(u"(*LIMIT_MATCH=10000)"_s + pattern);
    requireOfHcl(expression.isValid());
    return expression;
}

HclValue allMatches(const HclArguments &a)
{
    const QRegularExpression pattern = boundedPattern(hclText(a[0]));
    const QString text = hclText(a[1]);
    requireRoom(double(text.size()) * 16 * (pattern.captureCount() + 1));
    QList<HclValue> matches;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        matches.append(pattern.captureCount() == 0 ? HclValue(match.captured())
                                                   : hclTexts(match.capturedTexts().sliced(1)));
    }
    return HclValue::list(matches);
}

HclValue replaced(const HclArguments &a)
{
    static const QRegularExpression group(uR"(\$\{?(\d+)\}?)"_s);
    QString text = hclText(a[0]);
    const QString what = hclText(a[1]);
    QString with = hclText(a[2]);
    if (what.size() > 1 && what.startsWith(u'/') && what.endsWith(u'/')) {
        requireRoom(double(text.size() + 1) * double(with.size() + 1));
        return HclValue(text.replace(
            boundedPattern(what.sliced(1, what.size() - 2)), with.replace(group, uR"(\\1)"_s)));
    }
    requireRoom(double(text.count(what)) * double(with.size()));
    return HclValue(text.replace(what, with));
}

HclValue joinedLists(const HclArguments &a)
{
    const QString between = hclText(a[0]);
    QStringList texts;
    for (const HclValue &list : a.all().sliced(1)) {
        std::ranges::transform(hclItems(list), std::back_inserter(texts), hclText);
    }
    requireRoom(double(texts.size()) * double(between.size()));
    return HclValue(texts.join(between));
}

HclValue splitText(const HclArguments &a)
{
    const QString between = hclText(a[0]);
    const QString text = hclText(a[1]);
    requireRoom(double(text.count(between)) * 16);
    return hclTexts(
        text.split(between, between.isEmpty() ? Qt::SkipEmptyParts : Qt::KeepEmptyParts));
}

HclValue partOfText(const HclArguments &a)
{
    const QString text = hclText(a[0]);
    const qint64 start = hclInteger(a[1]);
    return HclValue(text.mid(start < 0 ? text.size() + start : start, hclInteger(a[2])));
}

HclValue trimmedOf(const HclArguments &a)
{
    const QString text = hclText(a[0]);
    const QString signs = hclText(a[1]).left(100);
    QStringView rest = text;
    while (!rest.isEmpty() && (signs.contains(rest.front()) || signs.contains(rest.back()))) {
        rest = signs.contains(rest.front()) ? rest.sliced(1) : rest.chopped(1);
    }
    return HclValue(rest.toString());
}

HclValue indented(const HclArguments &a)
{
    const qint64 blanks = std::max(qint64(0), hclInteger(a[0]));
    QString text = hclText(a[1]);
    requireRoom(double(blanks) * double(text.count(u'\n') + 1));
    return HclValue(text.replace(u'\n', u'\n' + QString(blanks, u' ')));
}

/// What is known of a value stays readable where other parts are not.
HclValue encoded(const HclValue &value, const QString &text)
{
    const HclValue *missing = value.findUnknown();
    return missing != nullptr ? missing->withRoughText(text) : HclValue(text);
}

HclValue decoded(const HclArguments &a)
{
    const auto documents = readYamlDocuments(hclText(a[0]).toUtf8(), YamlDialect::OfOthers);
    requireOfHcl(documents && documents->size() == 1);
    return HclValue::fromYaml(documents->first());
}

HclValue withoutPrefix(const HclArguments &a)
{
    const QString text = hclText(a[0]);
    return HclValue(text.startsWith(hclText(a[1])) ? text.sliced(hclText(a[1]).size()) : text);
}

HclValue withoutSuffix(const HclArguments &a)
{
    const QString text = hclText(a[0]);
    return HclValue(text.endsWith(hclText(a[1])) ? text.chopped(hclText(a[1]).size()) : text);
}

HclValue chomped(const HclArguments &a)
{
    QString text = hclText(a[0]);
    while (text.endsWith(u'\n') || text.endsWith(u'\r')) {
        text.chop(1);
    }
    return HclValue(text);
}

using A = const HclArguments &;

constexpr auto kTextFunctions = std::to_array<HclFunction>({
    {u"base64decode",
        [](A a) {
            return HclValue(QString::fromUtf8(QByteArray::fromBase64(hclText(a[0]).toLatin1())));
        }},
    {u"base64encode",
        [](A a) { return HclValue(QString::fromLatin1(hclText(a[0]).toUtf8().toBase64())); }},
    {u"basename", [](A a) { return HclValue(hclText(a[0]).section(u'/', -1)); }},
    {u"chomp", chomped},
    {u"endswith", [](A a) { return HclValue(hclText(a[0]).endsWith(hclText(a[1]))); }},
    {u"format", formatText},
    {u"formatlist", formatEach},
    {u"indent", indented},
    {u"join", joinedLists},
    {u"jsondecode", decoded},
    {u"jsonencode", [](A a) { return encoded(a[0], jsonOf(a[0])); }},
    {u"lower", [](A a) { return HclValue(hclText(a[0]).toLower()); }},
    {u"regex", [](A a) -> HclValue { return HclArguments(hclItems(allMatches(a)))[0]; }},
    {u"regexall", allMatches},
    {u"replace", replaced},
    {u"split", splitText},
    {u"startswith", [](A a) { return HclValue(hclText(a[0]).startsWith(hclText(a[1]))); }},
    {u"strcontains", [](A a) { return HclValue(hclText(a[0]).contains(hclText(a[1]))); }},
    {u"substr", partOfText},
    {u"tostring", [](A a) { return a[0].isNull() ? a[0] : HclValue(hclText(a[0])); }},
    {u"trim", trimmedOf},
    {u"trimprefix", withoutPrefix},
    {u"trimspace", [](A a) { return HclValue(hclText(a[0]).trimmed()); }},
    {u"trimsuffix", withoutSuffix},
    {u"upper", [](A a) { return HclValue(hclText(a[0]).toUpper()); }},
    {u"yamldecode", decoded},
    {u"yamlencode", [](A a) { return encoded(a[0], QString::fromUtf8(emitYaml(a[0].toYaml()))); }},
});

} // namespace

std::span<const HclFunction> hclTextFunctions()
{
    return kTextFunctions;
}

} // namespace castello
