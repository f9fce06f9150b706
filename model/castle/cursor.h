// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/yaml/yamlvalue.h"

#include <QMap>
#include <QStringList>

#include <algorithm>
#include <concepts>
#include <optional>
#include <span>

/// The reading half of the grammar (fields.h): a cursor that knows where it stands. Every `read`
/// reports what is wrong and returns whether the target was set; it goes on after a finding, so
/// that all of them are found.

namespace castello::grammar {

/// A value of the document, its path, and the list that findings go to.
class Cursor
{
public:
    Cursor(const YamlValue &value,
        QString path,
        TextPosition keyPosition,
        QList<Diagnostic> &findings);

    [[nodiscard]] const YamlValue &value() const { return m_value; }
    /// The value that the first cursor began at.
    [[nodiscard]] const YamlValue &document() const { return *m_document; }
    [[nodiscard]] const QString &path() const { return m_path; }
    [[nodiscard]] QList<Diagnostic> &findings() const { return m_findings; }
    [[nodiscard]] Cursor child(const YamlValue::Entry &entry) const;
    [[nodiscard]] Cursor item(qsizetype index) const;

    /// Reports an error at the value.
    void report(const QString &rule,
        const QString &summary,
        const std::optional<DocumentChange> &fix = {}) const;
    /// Reports an error about the value's key, or about something missing in the value.
    void reportKey(const QString &rule, const QString &summary, const QString &detail = {}) const;
    /// Reports `wrong-type`. `expected` is translated, for example “a list”.
    void reportType(const QString &expected) const;
    /// Whether the value has the kind; reports what is expected when not.
    [[nodiscard]] bool expectMapping() const;
    [[nodiscard]] bool expectSequence() const;
    /// The text of a string; reports a number or boolean that should stand in quotes.
    [[nodiscard]] std::optional<QString> expectText() const;
    /// The text of any scalar that is there: for values with a form of their own.
    [[nodiscard]] std::optional<QString> expectScalar() const;

private:
    [[nodiscard]] Cursor below(const YamlValue &value, const QString &key, TextPosition at) const;

    const YamlValue &m_value;
    const YamlValue *m_document = &m_value;
    QString m_path;
    TextPosition m_keyPosition;
    QList<Diagnostic> &m_findings;
};

template <class T>
struct Name
{
    QStringView text;
    T value;
};

[[nodiscard]] bool read(const Cursor &cursor, QString &target);
[[nodiscard]] bool read(const Cursor &cursor, bool &target);
[[nodiscard]] bool readInteger(const Cursor &cursor, int minimum, int maximum, int &target);
[[nodiscard]] bool readTexts(const Cursor &cursor, QMap<QString, QString> &target);
void reportUnknownName(const Cursor &cursor, const QString &text, const QStringList &known);
void reportUnparsable(const Cursor &cursor, const Error &error, const QString &correction);
void reportUnknownKey(const Cursor &cursor, const QStringList &known);
void reportMissingKey(const Cursor &cursor, const QString &key);

/// A form of `text` that would be accepted and can only be what was meant; empty when there is
/// none.
template <class T>
[[nodiscard]] QString correctionOf(const QString &)
{
    return {};
}

/// Values that parse from text: addresses, amounts.
template <class T>
    requires requires(QStringView text) {
        { T::parse(text) } -> std::same_as<Result<T>>;
    }
[[nodiscard]] bool read(const Cursor &cursor, T &target)
{
    const std::optional<QString> text = cursor.expectScalar();
    if (!text) {
        return false;
    }
    const Result<T> parsed = T::parse(*text);
    if (!parsed) {
        reportUnparsable(cursor, parsed.error(), correctionOf<T>(*text));
        return false;
    }
    target = *parsed;
    return true;
}

template <class T>
[[nodiscard]] bool readName(const Cursor &cursor, std::span<const Name<T>> names, T &target)
{
    const std::optional<QString> text = cursor.expectText();
    if (!text) {
        return false;
    }
    const auto it = std::ranges::find(names, QStringView(*text), &Name<T>::text);
    if (it == names.end()) {
        QStringList known;
        for (const Name<T> &name : names) {
            known.append(name.text.toString());
        }
        reportUnknownName(cursor, *text, known);
        return false;
    }
    target = it->value;
    return true;
}

template <class T>
[[nodiscard]] bool read(const Cursor &cursor, std::optional<T> &target)
{
    T value {};
    if (!read(cursor, value)) {
        return false;
    }
    target = std::move(value);
    return true;
}

template <class T>
[[nodiscard]] bool read(const Cursor &cursor, QList<T> &target)
{
    if (!cursor.expectSequence()) {
        return false;
    }
    bool isGood = true;
    for (qsizetype i = 0; i < cursor.value().items().size(); ++i) {
        T item {};
        isGood = read(cursor.item(i), item) && isGood;
        target.append(std::move(item));
    }
    return isGood;
}

template <class T>
[[nodiscard]] bool read(const Cursor &cursor, QMap<QString, T> &target)
{
    if (!cursor.expectMapping()) {
        return false;
    }
    bool isGood = true;
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        T value {};
        isGood = read(cursor.child(entry), value) && isGood;
        target.insert(entry.key, std::move(value));
    }
    return isGood;
}

} // namespace castello::grammar
