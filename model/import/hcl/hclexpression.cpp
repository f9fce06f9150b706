// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclexpression.h"

#include "model/net/cidr.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Value = std::optional<YamlValue>;

constexpr int kDeepestBracket = 60; ///< brackets in brackets
constexpr qsizetype kLongestText = 100'000;
constexpr int kLargestValue = 10'000; ///< lists in lists, counted with what is in them
constexpr double kLargestWhole = 9e15; ///< what a double tells apart

/// How many values it is made of, counted no further than it may have.
int weightOf(const YamlValue &value)
{
    int weight = 1;
    for (const YamlValue &item : value.items()) {
        weight += weight > kLargestValue ? 0 : weightOf(item);
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        weight += weight > kLargestValue ? 0 : weightOf(entry.value);
    }
    return weight;
}

/// Nothing in the place of what has grown beyond all sense.
Value ifSensible(YamlValue value)
{
    return weightOf(value) > kLargestValue ? std::nullopt : Value(std::move(value));
}

YamlValue number(double value)
{
    return std::abs(value) < kLargestWhole && value == std::floor(value)
        ? YamlValue(qint64(value))
        : YamlValue::number(YamlValue::Kind::Float, QString::number(value, 'g', 15));
}

/// Terraform takes texts for numbers where it needs one.
std::optional<double> toNumber(const Value &value)
{
    bool isNumber = false;
    const double result = value ? value->text().toDouble(&isNumber) : 0;
    return isNumber ? std::optional(result) : std::nullopt;
}

Value calculated(QStringView sign, const Value &left, const Value &right)
{
    if (!left || !right) {
        return std::nullopt;
    }
    if (sign == u"==" || sign == u"!=") {
        const bool isEqual = left->isScalar() && right->isScalar() ? left->text() == right->text()
                                                                   : *left == *right;
        return YamlValue(isEqual == (sign == u"=="));
    }
    if (sign == u"&&" || sign == u"||") {
        return YamlValue(
            sign == u"&&" ? left->toBool() && right->toBool() : left->toBool() || right->toBool());
    }
    const auto a = toNumber(left);
    const auto b = toNumber(right);
    if (!a || !b || ((sign == u"/" || sign == u"%") && *b == 0)) {
        return std::nullopt;
    }
    return sign == u"+" ? number(*a + *b)
        : sign == u"-"  ? number(*a - *b)
        : sign == u"*"  ? number(*a * *b)
        : sign == u"/"  ? number(*a / *b)
        : sign == u"%"  ? number(std::fmod(*a, *b))
        : sign == u"<"  ? YamlValue(*a < *b)
        : sign == u">"  ? YamlValue(*a > *b)
        : sign == u"<=" ? YamlValue(*a <= *b)
                        : YamlValue(*a >= *b);
}

/// `%s`, `%d`, `%02d` and `%%`.
Value formatted(const QList<Value> &arguments)
{
    static const QRegularExpression verb(uR"(%(?:(0?\d{0,2})([sdv])|%))"_s);
    const QString form = arguments.first()->text();
    QString text;
    qsizetype at = 0;
    qsizetype next = 1;
    for (const QRegularExpressionMatch &match : verb.globalMatch(form)) {
        text += QStringView(form).sliced(at, match.capturedStart() - at);
        at = match.capturedEnd();
        if (!match.hasCaptured(2)) {
            text += u'%';
        } else if (next < arguments.size()) {
            const QString width = match.captured(1);
            text += arguments.at(next++)->text().rightJustified(
                width.toInt(), width.startsWith(u'0') ? u'0' : u' ');
        } else {
            return std::nullopt;
        }
    }
    text += QStringView(form).sliced(at);
    return YamlValue(text);
}

Value called(const QString &function, const QList<Value> &arguments)
{
    for (const Value &argument : arguments) {
        if (!argument) {
            return std::nullopt;
        }
    }
    if (function == u"cidrhost" && arguments.size() == 2) {
        const auto network = Cidr::parse(arguments.first()->text());
        const auto host = toNumber(arguments.last());
        return network && host && *host >= 0
            ? Value(network->network().advanced(quint64(*host)).toString())
            : std::nullopt;
    }
    if (function == u"format" && !arguments.isEmpty()) {
        return formatted(arguments);
    }
    if (function == u"lookup" && arguments.size() >= 2) {
        const YamlValue *found = arguments.first()->find(arguments.at(1)->text());
        return found ? Value(*found) : arguments.value(2);
    }
    if (function == u"element" && arguments.size() == 2) {
        const QList<YamlValue> &items = arguments.first()->items();
        const auto index = toNumber(arguments.last());
        return index && *index >= 0 && !items.isEmpty()
            ? Value(items.at(qint64(*index) % items.size()))
            : std::nullopt;
    }
    if (arguments.size() != 1) {
        return std::nullopt;
    }
    const YamlValue &only = *arguments.first();
    if (function == u"length") {
        const qsizetype size = only.isMapping() ? only.entries().size()
            : only.isSequence()                 ? only.items().size()
                                                : only.text().size();
        return YamlValue(qint64(size));
    }
    if (function == u"tostring") {
        return YamlValue(only.text());
    }
    if (function == u"tonumber") {
        const auto value = toNumber(only);
        return value ? Value(number(*value)) : std::nullopt;
    }
    if (function == u"toset" || function == u"tolist") {
        return only;
    }
    return std::nullopt;
}

class Evaluator
{
public:
    Evaluator(const QList<HclToken> &tokens, const HclScope &scope, int depth)
        : m_tokens(tokens)
        , m_scope(scope)
        , m_depth(depth)
    { }

    /// The whole expression; nothing when something is left over.
    Value all()
    {
        Value value = condition();
        skipLineEnds();
        return m_at == m_tokens.size() && !m_isWrong ? value : std::nullopt;
    }

private:
    // Signs that bind alike, the weakest first.
    static constexpr std::array kLevels {
        std::array<QStringView, 4> {u"||", u"||", u"||", u"||"},
        std::array<QStringView, 4> {u"&&", u"&&", u"&&", u"&&"},
        std::array<QStringView, 4> {u"==", u"!=", u"==", u"!="},
        std::array<QStringView, 4> {u"<", u">", u"<=", u">="},
        std::array<QStringView, 4> {u"+", u"-", u"+", u"-"},
        std::array<QStringView, 4> {u"*", u"/", u"%", u"*"},
    };

    [[nodiscard]] bool isAt(QStringView mark) const
    {
        return m_at < m_tokens.size() && m_tokens.at(m_at).isMark(mark);
    }
    bool accept(QStringView mark)
    {
        const bool isThere = isAt(mark);
        m_at += isThere ? 1 : 0;
        return isThere;
    }
    void expect(QStringView mark)
    {
        skipLineEnds();
        m_isWrong = !accept(mark) || m_isWrong;
    }
    void skipLineEnds()
    {
        while (m_at < m_tokens.size() && m_tokens.at(m_at).kind == HclToken::Kind::LineEnd) {
            ++m_at;
        }
    }

    Value condition()
    {
        if (++m_depth > kDeepestBracket) {
            m_isWrong = true;
            m_at = m_tokens.size();
        }
        Value value = binary(0);
        if (accept(u"?")) {
            const Value yes = condition();
            expect(u":");
            const Value no = condition();
            value = !value ? std::nullopt : value->toBool() ? yes : no;
        }
        --m_depth;
        return value;
    }

    Value binary(std::size_t level)
    {
        if (level == kLevels.size()) {
            return unary();
        }
        Value left = binary(level + 1);
        while (m_at < m_tokens.size() && m_tokens.at(m_at).kind == HclToken::Kind::Mark
            && std::ranges::contains(kLevels.at(level), QStringView(m_tokens.at(m_at).text))) {
            const QString sign = m_tokens.at(m_at++).text;
            left = calculated(sign, left, binary(level + 1));
        }
        return left;
    }

    Value unary()
    {
        int negations = 0;
        int minuses = 0;
        while (isAt(u"!") || isAt(u"-")) {
            (isAt(u"!") ? negations : minuses) += 1;
            ++m_at;
        }
        Value value = members(primary());
        if (minuses % 2 == 1) {
            value = calculated(u"-", YamlValue(0), value);
        }
        return negations % 2 == 1 && value ? Value(!value->toBool()) : value;
    }

    /// `.name`, `.0` and `[index]` behind a value.
    Value members(Value value)
    {
        while (true) {
            if (accept(u".")) {
                const QString key = m_at < m_tokens.size() ? m_tokens.at(m_at++).text : QString();
                value = member(value, key);
            } else if (accept(u"[")) {
                const Value index = condition();
                expect(u"]");
                value = index ? member(value, index->text()) : std::nullopt;
            } else {
                return value;
            }
        }
    }

    static Value member(const Value &value, const QString &key)
    {
        if (value && value->isSequence()) {
            bool isNumber = false;
            const qsizetype index = key.toLongLong(&isNumber);
            return isNumber && index >= 0 && index < value->items().size()
                ? Value(value->items().at(index))
                : std::nullopt;
        }
        const YamlValue *found = value ? value->find(key) : nullptr;
        return found ? Value(*found) : std::nullopt;
    }

    Value primary()
    {
        skipLineEnds();
        if (m_at >= m_tokens.size()) {
            m_isWrong = true;
            return std::nullopt;
        }
        const HclToken token = m_tokens.at(m_at++);
        switch (token.kind) {
        case HclToken::Kind::Number:
            return number(token.text.toDouble());
        case HclToken::Kind::Text:
            return filled(token.text);
        case HclToken::Kind::Identifier:
            return named(token.text);
        case HclToken::Kind::LineEnd:
        case HclToken::Kind::Mark:
            break;
        }
        if (token.text == u"(") {
            Value value = condition();
            expect(u")");
            return value;
        }
        if (token.text == u"[") {
            return list();
        }
        if (token.text == u"{") {
            return object();
        }
        m_isWrong = true;
        return std::nullopt;
    }

    Value named(const QString &name)
    {
        if (name == u"true" || name == u"false") {
            return YamlValue(name == u"true");
        }
        if (name == u"null") {
            return YamlValue();
        }
        if (!accept(u"(")) {
            return m_scope(name);
        }
        QList<Value> arguments;
        for (skipLineEnds(); !isAt(u")") && m_at < m_tokens.size() && !m_isWrong; skipLineEnds()) {
            arguments.append(condition());
            skipLineEnds();
            if (!accept(u",") && !isAt(u")")) {
                m_isWrong = true;
            }
        }
        expect(u")");
        if (name == u"try" || name == u"coalesce") {
            const auto known = std::ranges::find_if(
                arguments, [](const Value &value) { return value && !value->isNull(); });
            return known == arguments.end() ? std::nullopt : *known;
        }
        return called(name, arguments);
    }

    Value list()
    {
        YamlValue items = YamlValue::sequence();
        bool isKnown = true;
        for (skipLineEnds(); !isAt(u"]") && m_at < m_tokens.size() && !m_isWrong; skipLineEnds()) {
            const Value item = condition();
            isKnown = isKnown && item;
            items.append(item.value_or(YamlValue()));
            skipLineEnds();
            if (!accept(u",") && !isAt(u"]")) { // [for … in …] and the like
                m_isWrong = true;
            }
        }
        expect(u"]");
        return isKnown ? ifSensible(std::move(items)) : std::nullopt;
    }

    /// Members that are not known are left out; the others can still be asked for.
    Value object()
    {
        YamlValue members = YamlValue::mapping();
        for (skipLineEnds(); !isAt(u"}") && m_at < m_tokens.size() && !m_isWrong; skipLineEnds()) {
            const HclToken key = m_tokens.at(m_at++);
            const QString name = key.kind == HclToken::Kind::Text
                ? filled(key.text).value_or(YamlValue()).text()
                : key.text;
            if (!accept(u"=") && !accept(u":")) {
                m_isWrong = true;
                break;
            }
            if (const Value value = condition()) {
                members.insert(name, *value);
            }
            accept(u",");
        }
        expect(u"}");
        return ifSensible(std::move(members));
    }

    /// A text with its `${…}` worked out.
    Value filled(const QString &text)
    {
        QString result;
        for (qsizetype at = 0; at < text.size(); ++at) {
            const QStringView rest = QStringView(text).sliced(at);
            if (rest.startsWith(u"$${") || rest.startsWith(u"%%{")) {
                result += rest.at(0);
                result += u'{';
                at += 2;
            } else if (rest.startsWith(u"%{")) {
                return std::nullopt; // %{ if … }
            } else if (rest.startsWith(u"${")) {
                const qsizetype end = closingBrace(rest);
                const Value part = end < 0 || m_depth > kDeepestBracket
                    ? std::nullopt
                    : Evaluator(
                          readHclTokens(rest.first(end).sliced(2).toString()), m_scope, m_depth + 1)
                          .all();
                if (!part || !part->isScalar()) {
                    return std::nullopt;
                }
                result += part->text();
                at += end;
            } else if (rest.startsWith(u'\\') && rest.size() > 1) {
                result += rest.at(1) == u'n' ? u'\n' : rest.at(1) == u't' ? u'\t' : rest.at(1);
                ++at;
            } else {
                result += rest.at(0);
            }
        }
        return result.size() > kLongestText ? std::nullopt : Value(result);
    }

    static qsizetype closingBrace(QStringView text)
    {
        int depth = 0;
        for (qsizetype i = 0; i < text.size(); ++i) {
            depth += text.at(i) == u'{' ? 1 : text.at(i) == u'}' ? -1 : 0;
            if (text.at(i) == u'}' && depth == 0) {
                return i;
            }
        }
        return -1;
    }

    QList<HclToken> m_tokens;
    const HclScope &m_scope;
    qsizetype m_at = 0;
    int m_depth;
    bool m_isWrong = false;
};

} // namespace

std::optional<YamlValue> evaluateHcl(const QList<HclToken> &expression, const HclScope &scope)
{
    return Evaluator(expression, scope, 0).all();
}

} // namespace castello
