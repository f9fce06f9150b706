// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/typographicquotes.h"

#include "model/base/text.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlscalar.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void collectQuotes(const YamlValue &value,
    const QStringList &path,
    const QStringList &lines,
    QList<Diagnostic> &findings)
{
    static const QRegularExpression quoted(uR"(\A[“”„‘’«]([^“”„‘’«»]*)[“”‘’»"']\z)"_s);
    for (const YamlValue::Entry &entry : value.entries()) {
        collectQuotes(entry.value, path + QStringList {entry.key}, lines, findings);
    }
    for (qsizetype i = 0; i < value.items().size(); ++i) {
        collectQuotes(
            value.items().at(i), path + QStringList {QString::number(i)}, lines, findings);
    }
    const auto match = quoted.match(value.text());
    const TextPosition at = value.position();
    if (!match.hasMatch()
        || lines.value(at.line - 1).mid(at.column - 1, 1) != value.text().first(1)) {
        return;
    }
    const bool mayBeProse = path.contains(u"values") || path.contains(u"env");
    const QString subject = joinYamlPath(path);
    findings.append({mayBeProse ? Severity::Warning : Severity::Error,
        u"typographic-quotes"_s,
        subject,
        at,
        Text::tr("These typographic quotes become part of the value; write \" or no quotes"),
        {},
        DocumentChange {
            Text::tr("Use straight quotes"), {{subject, quotedYaml(match.captured(1))}}}});
}

} // namespace

QList<Diagnostic> findTypographicQuotes(const YamlValue &document, const QByteArray &text)
{
    QList<Diagnostic> findings;
    if (std::ranges::any_of(text, [](char byte) { return (byte & 0x80) != 0; })) {
        collectQuotes(document, {}, QString::fromUtf8(text).split(u'\n'), findings);
    }
    return findings;
}

} // namespace castello
