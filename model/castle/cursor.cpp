// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/cursor.h"

#include "model/base/text.h"
#include "model/castle/nearestkey.h"
#include "model/yaml/yamlpath.h"

#include <QRegularExpression>

namespace castello::grammar {

namespace {

QString knownWords(const QStringList &known)
{
    return Text::tr("Allowed here: %1.").arg(known.join(QStringLiteral(", ")));
}

} // namespace

Cursor::Cursor(
    const YamlValue &value, QString path, TextPosition keyPosition, QList<Diagnostic> &findings)
    : m_value(value)
    , m_path(std::move(path))
    , m_keyPosition(keyPosition)
    , m_findings(findings)
{ }

Cursor Cursor::below(const YamlValue &value, const QString &key, TextPosition at) const
{
    Cursor cursor(value, childYamlPath(m_path, key), at, m_findings);
    cursor.m_document = m_document;
    return cursor;
}

Cursor Cursor::child(const YamlValue::Entry &entry) const
{
    return below(entry.value, entry.key, entry.keyPosition);
}

Cursor Cursor::item(qsizetype index) const
{
    const YamlValue &value = m_value.items().at(index);
    return below(value, QString::number(index), value.position());
}

void Cursor::report(
    const QString &rule, const QString &summary, const std::optional<DocumentChange> &fix) const
{
    m_findings.append({Severity::Error, rule, m_path, m_value.position(), summary, {}, fix});
}

void Cursor::reportKey(const QString &rule, const QString &summary, const QString &detail) const
{
    m_findings.append({Severity::Error, rule, m_path, m_keyPosition, summary, detail, {}});
}

void Cursor::reportType(const QString &expected) const
{
    const QString summary = m_value.isNull()
        ? Text::tr("“%1” has no value; write %2 or remove the line").arg(m_path, expected)
        : Text::tr("“%1” must be %2").arg(m_path, expected);
    report(QStringLiteral("wrong-type"), summary);
}

bool Cursor::expectMapping() const
{
    if (!m_value.isMapping()) {
        reportType(Text::tr("a mapping, for example {disk: ssd}"));
    }
    return m_value.isMapping();
}

bool Cursor::expectSequence() const
{
    if (!m_value.isSequence()) {
        reportType(Text::tr("a list, for example [a, b]"));
    }
    return m_value.isSequence();
}

std::optional<QString> Cursor::expectText() const
{
    if (m_value.kind() == YamlValue::Kind::String) {
        return m_value.text();
    }
    if (!m_value.isScalar() || m_value.isNull()) {
        reportType(Text::tr("a string"));
        return std::nullopt;
    }
    static const QRegularExpression prefixed(
        QStringLiteral(R"(\Aversions\.(talos|contract|kubernetes|flux)\z)"));
    if (m_value.kind() == YamlValue::Kind::Float && prefixed.match(m_path).hasMatch()) {
        const QString version = u'v' + m_value.text();
        report(QStringLiteral("wrong-type"),
            Text::tr("“%1” must start with v, as in %2").arg(m_path, version),
            DocumentChange {Text::tr("Set the value to %1").arg(version), {{m_path, version}}});
        return std::nullopt;
    }
    const QString quoted = u'"' + m_value.text() + u'"';
    report(QStringLiteral("wrong-type"),
        Text::tr(
            "“%1” must be a string, but YAML reads %2 as another type; put the value in quotes")
            .arg(m_path, m_value.text()),
        DocumentChange {Text::tr("Set the value to %1").arg(quoted), {{m_path, quoted}}});
    return std::nullopt;
}

std::optional<QString> Cursor::expectScalar() const
{
    if (!m_value.isScalar() || m_value.isNull()) {
        reportType(Text::tr("a single value"));
        return std::nullopt;
    }
    return m_value.text();
}

bool read(const Cursor &cursor, QString &target)
{
    const std::optional<QString> text = cursor.expectText();
    if (text && text->isEmpty()) {
        cursor.report(QStringLiteral("bad-value"),
            Text::tr("“%1” is empty; write a value or remove the line").arg(cursor.path()));
        return false;
    }
    target = text.value_or(QString());
    return text.has_value();
}

bool read(const Cursor &cursor, bool &target)
{
    if (cursor.value().kind() != YamlValue::Kind::Boolean) {
        cursor.reportType(Text::tr("true or false"));
        return false;
    }
    target = cursor.value().toBool();
    return true;
}

bool readInteger(const Cursor &cursor, int minimum, int maximum, int &target)
{
    // Only the plain decimal form: readers disagree about what 012 is.
    static const QRegularExpression decimal(QStringLiteral(R"(\A(?:0|-?[1-9][0-9]{0,17})\z)"));
    const bool isPlain = cursor.value().kind() == YamlValue::Kind::Integer
        && decimal.matchView(cursor.value().text()).hasMatch();
    const qint64 number = isPlain ? cursor.value().text().toLongLong() : 0;
    if (!isPlain) {
        cursor.reportType(Text::tr("a whole number"));
        return false;
    }
    if (number < minimum || number > maximum) {
        cursor.report(QStringLiteral("out-of-range"),
            Text::tr("“%1” must be from %2 to %3").arg(cursor.path()).arg(minimum).arg(maximum));
        return false;
    }
    target = int(number);
    return true;
}

bool readTexts(const Cursor &cursor, QMap<QString, QString> &target)
{
    if (!cursor.expectMapping()) {
        return false;
    }
    bool isGood = true;
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        const std::optional<QString> text = cursor.child(entry).expectScalar();
        isGood = isGood && text;
        target.insert(entry.key, text.value_or(QString()));
    }
    return isGood;
}

void reportUnknownName(const Cursor &cursor, const QString &text, const QStringList &known)
{
    const QString nearest = nearestKey(text, known);
    std::optional<DocumentChange> fix;
    if (!nearest.isEmpty()) {
        fix = DocumentChange {
            Text::tr("Set the value to %1").arg(nearest), {{cursor.path(), nearest}}};
    }
    cursor.report(QStringLiteral("bad-value"),
        Text::tr("“%1” is not a valid value for “%2”; use one of: %3")
            .arg(text, cursor.path(), known.join(QStringLiteral(", "))),
        fix);
}

void reportUnparsable(const Cursor &cursor, const Error &error, const QString &correction)
{
    std::optional<DocumentChange> fix;
    if (!correction.isEmpty()) {
        fix = DocumentChange {
            Text::tr("Set the value to %1").arg(correction), {{cursor.path(), correction}}};
    }
    cursor.report(QStringLiteral("bad-value"), error.message, fix);
}

void reportUnknownKey(const Cursor &cursor, const QStringList &known)
{
    const QString key = splitYamlPath(cursor.path()).value_or(QStringList {{}}).last();
    if (key.contains(QChar::Nbsp) || known.contains(key.section(u':', 0, 0))) {
        cursor.reportKey(QStringLiteral("unknown-key"),
            key.contains(QChar::Nbsp)
                ? Text::tr("This line is indented with no-break spaces; use ordinary spaces")
                : Text::tr("Put a space after the colon, as in “cores: 4”"));
        return;
    }
    const QString nearest = nearestKey(key, known);
    cursor.reportKey(QStringLiteral("unknown-key"),
        nearest.isEmpty()
            ? Text::tr("The key “%1” is not known here").arg(key)
            : Text::tr("The key “%1” is not known here: did you mean %2?").arg(key, nearest),
        knownWords(known));
}

void reportMissingKey(const Cursor &cursor, const QString &key)
{
    cursor.reportKey(QStringLiteral("missing-key"),
        cursor.path().isEmpty() ? Text::tr("The key “%1” is missing").arg(key)
                                : Text::tr("“%1” lacks the key “%2”").arg(cursor.path(), key));
}

} // namespace castello::grammar
