// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclparser.h"
#include "model/import/importtext.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct BinaryOperator
{
    QStringView mark;
    int strength;
};

/// The longer of two that begin alike comes first.
constexpr auto kBinaryOperators = std::to_array<BinaryOperator>({{u"||", 1},
    {u"&&", 2},
    {u"==", 3},
    {u"!=", 3},
    {u"<=", 4},
    {u">=", 4},
    {u"<", 4},
    {u">", 4},
    {u"+", 5},
    {u"-", 5},
    {u"*", 6},
    {u"/", 6},
    {u"%", 6}});
constexpr int kUnaryStrength = 7;

qsizetype digitsAt(QStringView text, qsizetype start)
{
    qsizetype end = start;
    while (end < text.size() && text[end] >= u'0' && text[end] <= u'9') {
        ++end;
    }
    return end - start;
}

} // namespace

HclExpression hclLiteral(HclValue value, int line)
{
    HclExpression literal {HclExpression::Kind::Literal, line};
    literal.literal = std::move(value);
    return literal;
}

HclExpression HclParser::expression()
{
    Level level(*this, m_skipsLines);
    level.deepen();
    HclExpression first = operation(0);
    if (!take(u"?")) {
        return first;
    }
    const int line = first.line;
    skipLines();
    HclExpression ifTrue = expression();
    skipLines();
    expect(u":");
    skipLines();
    return hclNode(
        HclExpression::Kind::Condition, line, std::move(first), std::move(ifTrue), expression());
}

HclExpression HclParser::operation(int strength)
{
    Level level(*this, m_skipsLines);
    HclExpression left;
    if (sees(u"-") || sees(u"!")) {
        level.deepen();
        const QString mark = rest().first(1).toString();
        const int line = m_line;
        advance(1);
        left = hclNode(HclExpression::Kind::Operation, line, operation(kUnaryStrength));
        left.names = {mark};
    } else {
        left = traversal(term(), true);
    }
    while (true) {
        skipBlanks();
        const auto *next = std::ranges::find_if(kBinaryOperators,
            [this](const BinaryOperator &it) { return rest().startsWith(it.mark); });
        if (next == kBinaryOperators.end() || next->strength <= strength) {
            return left;
        }
        level.deepen();
        const int line = m_line;
        advance(next->mark.size());
        HclExpression right = operation(next->strength);
        left = hclNode(HclExpression::Kind::Operation, line, std::move(left), std::move(right));
        left.names = {next->mark.toString()};
    }
}

/// After `.*` only members follow for each item, after `[*]` indexes too.
HclExpression HclParser::traversal(HclExpression base, bool hasIndexes)
{
    using Kind = HclExpression::Kind;
    Level level(*this, m_skipsLines);
    while ((sees(u".") && !sees(u"...")) || (hasIndexes && sees(u"["))) {
        level.deepen();
        const int line = m_line;
        if (const bool isFull = take(u"[*]"); isFull || take(u".*")) {
            HclExpression each = traversal({Kind::SplatItem, line}, isFull);
            base = hclNode(Kind::Splat, line, std::move(base), std::move(each));
        } else if (take(u"[")) {
            const Level inside(*this, true);
            HclExpression index = expression();
            expect(u"]");
            base = hclNode(Kind::Index, line, std::move(base), std::move(index));
        } else {
            advance(1);
            const QString digits = rest().first(digitsAt(rest(), 0)).toString();
            advance(digits.size());
            const QString name = digits.isEmpty() ? identifier() : digits;
            if (base.kind == Kind::Reference) {
                base.names.append(name);
            } else {
                base
                    = hclNode(Kind::Index, line, std::move(base), hclLiteral(HclValue(name), line));
            }
        }
    }
    return base;
}

HclExpression HclParser::term()
{
    if (sees(u"\"")) {
        return quoted();
    }
    if (sees(u"<<")) {
        return heredoc();
    }
    if (take(u"(")) {
        const Level inside(*this, true);
        HclExpression inner = expression();
        expect(u")");
        return inner;
    }
    return take(u"[")             ? tuple()
        : take(u"{")              ? object()
        : digitsAt(rest(), 0) > 0 ? number()
                                  : named();
}

HclExpression HclParser::number()
{
    const QStringView text = rest();
    qsizetype end = digitsAt(text, 0);
    if (text.sliced(end).startsWith(u'.') && digitsAt(text, end + 1) > 0) {
        end += 1 + digitsAt(text, end + 1);
    }
    if (text.sliced(end).startsWith(u'e', Qt::CaseInsensitive)) {
        const QStringView after = text.sliced(end + 1);
        const qsizetype sign = after.startsWith(u'+') || after.startsWith(u'-') ? 1 : 0;
        end += digitsAt(after, sign) > 0 ? 1 + sign + digitsAt(after, sign) : 0;
    }
    advance(end);
    return hclLiteral(HclValue(text.first(end).toDouble()), m_line);
}

HclExpression HclParser::named()
{
    if (nextWord().isEmpty()) {
        refuse(ImportText::tr("a value"));
    }
    const int line = m_line;
    QString name = identifier();
    while (take(u"::")) {
        name += u"::"_s + identifier();
    }
    if (!take(u"(")) {
        return name == u"true" || name == u"false" ? hclLiteral(HclValue(name == u"true"), line)
            : name == u"null"                      ? hclLiteral({}, line)
                              : HclExpression {HclExpression::Kind::Reference, line, {name}};
    }
    const Level inside(*this, true);
    HclExpression call {HclExpression::Kind::Call, line, {name}};
    while (!sees(u")")) {
        call.parts.push_back(expression());
        call.hasEllipsis = take(u"...");
        if (!take(u",")) {
            break;
        }
    }
    expect(u")");
    return call;
}

HclExpression HclParser::tuple()
{
    const Level inside(*this, true);
    HclExpression list {HclExpression::Kind::Tuple, m_line};
    if (takeWord(u"for")) {
        list = forRest(HclExpression::Kind::ForTuple);
    } else {
        while (!sees(u"]")) {
            list.parts.push_back(expression());
            if (!take(u",")) {
                break;
            }
        }
    }
    expect(u"]");
    return list;
}

HclExpression HclParser::object()
{
    Level inside(*this, true);
    HclExpression members {HclExpression::Kind::Object, m_line};
    if (takeWord(u"for")) {
        members = forRest(HclExpression::Kind::ForObject);
        expect(u"}");
        return members;
    }
    while (!take(u"}")) {
        const Level item(*this, false);
        const QString word = nextWord().toString();
        HclExpression key = expression();
        const bool isBare = key.kind == HclExpression::Kind::Literal
            || (key.kind == HclExpression::Kind::Reference && key.names.size() == 1);
        members.parts.push_back(
            !word.isEmpty() && isBare ? hclLiteral(HclValue(word), m_line) : std::move(key));
        if (!take(u":")) {
            expect(u"=");
        }
        members.parts.push_back(expression());
        if (!take(u",") && !sees(u"\n") && !sees(u"}")) {
            refuse(u"“}”"_s);
        }
    }
    return members;
}

/// `KEY, VALUE in COLLECTION`, with a condition that always holds.
HclExpression HclParser::loopHead(HclExpression::Kind kind)
{
    HclExpression loop {kind, m_line, {identifier()}};
    if (take(u",")) {
        loop.names.append(identifier());
    } else {
        loop.names.prepend(QString());
    }
    if (!takeWord(u"in")) {
        refuse(u"“in”"_s);
    }
    loop.parts.push_back(expression());
    loop.parts.push_back(hclLiteral(HclValue(true), m_line));
    return loop;
}

HclExpression HclParser::forRest(HclExpression::Kind kind)
{
    HclExpression loop = loopHead(kind);
    expect(u":");
    loop.parts.push_back(expression());
    if (kind == HclExpression::Kind::ForObject) {
        expect(u"=>");
        loop.parts.insert(loop.parts.end() - 1, expression());
        loop.hasEllipsis = take(u"...");
    }
    if (takeWord(u"if")) {
        loop.parts[1] = expression();
    }
    return loop;
}

} // namespace castello
