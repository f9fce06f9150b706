// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclevaluation.h"

#include "model/import/hcl/hclfunctions.h"
#include "model/import/importtext.h"

#include <QScopeGuard>

#include <algorithm>
#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Of expressions within each other, through locals and modules.
constexpr int kDeepestEvaluation = 300;

HclValue notOfThatType()
{
    return HclValue::wrong(ImportText::tr("a value in a Terraform expression has the wrong type"));
}

HclValue indexed(const HclValue &base, const HclValue &index)
{
    if (!base.isKnown() || !index.isKnown()) {
        return base.isKnown() ? index : base;
    }
    const QString key = index.roughText();
    if (const auto member = base.members().constFind(key); member != base.members().cend()) {
        return *member;
    }
    const double place = index.toNumber().value_or(-1);
    if (place >= 0 && place < double(base.items().size())) {
        return base.items().at(qsizetype(place));
    }
    return base.origin().isEmpty()
        ? HclValue::wrong(
              ImportText::tr("the Terraform value has no attribute or element “%1”").arg(key))
        : HclValue::unknown(
              ImportText::tr("%1.%2 is known only after an apply; import the state file instead")
                  .arg(base.origin(), key),
              base.origin());
}

HclValue calculated(const QString &mark, double a, double b)
{
    if (mark.startsWith(u'<') || mark.startsWith(u'>')) {
        return HclValue((mark.startsWith(u'<') ? a < b : a > b) || (mark.size() > 1 && a == b));
    }
    if ((mark == u"/" || mark == u"%") && b == 0) {
        return HclValue::wrong(
            ImportText::tr("the result of a Terraform expression is not a number"));
    }
    return HclValue(mark == u"+" ? a + b
            : mark == u"-"       ? a - b
            : mark == u"*"       ? a * b
            : mark == u"/"       ? a / b
                                 : std::fmod(a, b));
}

HclValue joinedText(const QList<HclValue> &pieces)
{
    QString text;
    const HclValue *missing = nullptr;
    for (const HclValue &piece : pieces) {
        if (piece.isKnown() && !piece.toText()) {
            return notOfThatType();
        }
        missing = missing == nullptr && !piece.isKnown() ? &piece : missing;
        text += piece.roughText();
        if (text.size() > kLongestHclText) {
            return tooLargeHclValue();
        }
    }
    return missing != nullptr ? missing->withRoughText(text) : HclValue(text);
}

class Evaluator
{
public:
    using Bound = HclValue::Members;
    using Kind = HclExpression::Kind;

    explicit Evaluator(const HclEnvironment &environment)
        : m_environment(environment)
        , m_budget(*environment.budget)
    { }

    HclValue value(const HclExpression &expression, const Bound &bound)
    {
        ++m_budget.depth;
        const auto back = qScopeGuard([this] { --m_budget.depth; });
        const HclValue result = --m_budget.steps < 0 || m_budget.depth > kDeepestEvaluation
            ? tooLargeHclValue()
            : byKind(expression, bound);
        return result.placedAt(m_environment.file, expression.line);
    }

private:
    HclValue byKind(const HclExpression &it, const Bound &bound)
    {
        switch (it.kind) {
        case Kind::Literal:
            return it.literal;
        case Kind::Reference:
            return reference(it.names, bound);
        case Kind::Index:
            return indexed(value(it.parts[0], bound), value(it.parts[1], bound));
        case Kind::Splat:
            return splat(it, bound);
        case Kind::SplatItem:
            return bound.value(u"*"_s);
        case Kind::Call:
            return call(it, bound);
        case Kind::Tuple:
            return HclValue::list(values(it, bound));
        case Kind::Object:
            return object(values(it, bound));
        case Kind::ForTuple:
        case Kind::ForObject:
            return loop(it, bound);
        case Kind::Operation:
            return operation(it, bound);
        case Kind::Condition:
            return condition(it, bound);
        case Kind::Template:
            return it.parts.size() == 1 ? value(it.parts[0], bound)
                                        : charged(joinedText(values(it, bound)));
        case Kind::Joined:
            break;
        }
        const HclValue pieces = value(it.parts[0], bound);
        return pieces.isKnown() ? charged(joinedText(pieces.items())) : pieces;
    }

    HclValue charged(HclValue made)
    {
        m_budget.steps -= made.weight() / 8;
        return made;
    }

    QList<HclValue> values(const HclExpression &it, const Bound &bound)
    {
        QList<HclValue> all;
        for (const HclExpression &part : it.parts) {
            all.append(value(part, bound));
        }
        return all;
    }

    [[nodiscard]] HclValue reference(const QStringList &names, const Bound &bound) const
    {
        const QString &root = names.first();
        const bool hasType = root == u"data" || root == u"resource" || root == u"ephemeral";
        const qsizetype length = bound.contains(root) ? 1 : hasType ? 3 : 2;
        if (names.size() < length) {
            return HclValue::wrong(ImportText::tr("“%1” is not declared").arg(names.join(u'.')));
        }
        HclValue found
            = length == 1 ? bound.value(root) : m_environment.lookUp(names.first(length));
        for (const QString &name : names.sliced(length)) {
            found = indexed(found, HclValue(name));
        }
        return found;
    }

    HclValue splat(const HclExpression &it, Bound bound)
    {
        const HclValue all = value(it.parts[0], bound);
        if (!all.isKnown()) {
            return all;
        }
        const bool isList = all.kind() == HclValue::Kind::List || all.isNull();
        QList<HclValue> taken;
        for (const HclValue &item : isList ? all.items() : QList {all}) {
            bound.insert(u"*"_s, item);
            taken.append(value(it.parts[1], bound));
        }
        return HclValue::list(taken);
    }

    static HclValue object(const QList<HclValue> &keysAndValues)
    {
        HclValue::Members members;
        for (qsizetype i = 0; i + 1 < keysAndValues.size(); i += 2) {
            const HclValue &key = keysAndValues.at(i);
            if (!key.toText()) {
                return key.isKnown() ? notOfThatType() : key;
            }
            members.insert(key.roughText(), keysAndValues.at(i + 1));
        }
        return HclValue::object(members);
    }

    static HclValue grouped(const QList<HclValue> &keysAndValues)
    {
        QMap<QString, QList<HclValue>> groups;
        for (qsizetype i = 0; i + 1 < keysAndValues.size(); i += 2) {
            groups[keysAndValues.at(i).roughText()].append(keysAndValues.at(i + 1));
        }
        HclValue::Members members;
        for (const auto &[key, items] : groups.asKeyValueRange()) {
            members.insert(key, HclValue::list(items));
        }
        return HclValue::object(members);
    }

    HclValue loop(const HclExpression &it, Bound bound)
    {
        const HclValue all = value(it.parts[0], bound);
        if (all.kind() != HclValue::Kind::List && all.kind() != HclValue::Kind::Object) {
            return all.isKnown() ? notOfThatType() : all;
        }
        m_budget.steps -= (all.items().size() + all.members().size()) / 4;
        QList<HclValue> made;
        for (const auto &[key, item] : elementsOf(all)) {
            bound.insert(it.names.first(), key);
            bound.insert(it.names.last(), item);
            const HclValue isWanted = value(it.parts[1], bound);
            if (!isWanted.toBool()) {
                return isWanted.isKnown() ? notOfThatType() : isWanted;
            }
            if (isWanted.toBool() == true) {
                if (it.kind == Kind::ForObject) {
                    made.append(value(it.parts[3], bound));
                }
                made.append(value(it.parts[2], bound));
            }
        }
        if (it.kind == Kind::ForTuple) {
            return HclValue::list(made);
        }
        const HclValue members = object(made);
        return it.hasEllipsis && members.isKnown() ? grouped(made) : members;
    }

    HclValue condition(const HclExpression &it, const Bound &bound)
    {
        const HclValue test = value(it.parts[0], bound);
        const auto holds = test.toBool();
        return holds         ? value(it.parts[*holds ? 1 : 2], bound)
            : test.isKnown() ? notOfThatType()
                             : test;
    }

    HclValue operation(const HclExpression &it, const Bound &bound)
    {
        const QString &mark = it.names.first();
        const QList<HclValue> sides = values(it, bound);
        const HclValue &a = sides.first();
        const HclValue &b = sides.last();
        const bool isLogic = mark == u"&&" || mark == u"||";
        if (const bool decides = mark == u"||";
            isLogic && (a.toBool() == decides || b.toBool() == decides)) {
            return HclValue(decides);
        }
        const bool compares = mark == u"==" || mark == u"!=";
        const bool asksForNull = compares && (a.isNull() || b.isNull());
        for (const HclValue &side : sides) {
            if (const HclValue *missing
                = asksForNull && side.isKnown() ? nullptr : side.findUnknown()) {
                return missing->withRoughText(kUnknownPart.toString());
            }
        }
        if (compares) {
            m_budget.steps -= std::min(a.weight(), b.weight()) / 8;
            return HclValue((a == b) == (mark == u"=="));
        }
        if (isLogic || mark == u"!") {
            return a.toBool() && b.toBool() ? HclValue((a.toBool() == true) == isLogic)
                                            : notOfThatType();
        }
        const auto left = sides.size() == 1 ? std::optional(0.0) : a.toNumber();
        const auto right = b.toNumber();
        return left && right ? calculated(mark, *left, *right) : notOfThatType();
    }

    /// `try` and `can`.
    HclValue attempt(const HclExpression &it, const Bound &bound)
    {
        const bool isQuestion = it.names.first() == u"can";
        for (const HclExpression &part : it.parts) {
            const HclValue tried = value(part, bound);
            const HclValue *missing = tried.findUnknown();
            if (missing == nullptr || missing->kind() != HclValue::Kind::Wrong) {
                return isQuestion && tried.isKnown() ? HclValue(true) : tried;
            }
        }
        return isQuestion ? HclValue(false) : notOfThatType();
    }

    HclValue templateFile(const QString &path, const HclValue &variables)
    {
        const HclValue text = m_environment.readFile(path);
        if (!text.isKnown() || !variables.isKnown()) {
            return text.isKnown() ? variables : text;
        }
        m_budget.steps -= text.weight();
        const auto parsed = readHclTemplate(text.roughText());
        if (!parsed) {
            return HclValue::wrong(path + u": "_s + parsed.error().message);
        }
        HclEnvironment inside = m_environment;
        inside.file = path;
        return Evaluator(inside).value(*parsed, variables.members());
    }

    HclValue call(const HclExpression &it, const Bound &bound)
    {
        const QString &name = it.names.first();
        if (name == u"try" || name == u"can") {
            return attempt(it, bound);
        }
        QList<HclValue> arguments = values(it, bound);
        if (it.hasEllipsis) {
            const HclValue last = arguments.takeLast();
            arguments += last.isKnown() ? last.items() : QList {last};
        }
        if (const auto path = arguments.value(0).toText(); path && name == u"file") {
            return m_environment.readFile(*path);
        } else if (path && name == u"templatefile") {
            return templateFile(*path, arguments.value(1));
        }
        return callHclFunction(name, arguments, m_budget.steps);
    }

    const HclEnvironment &m_environment;
    HclBudget &m_budget;
};

} // namespace

HclValue evaluateHcl(const HclExpression &expression,
    const HclEnvironment &environment,
    const HclValue::Members &bound)
{
    return Evaluator(environment).value(expression, bound);
}

QList<std::pair<HclValue, HclValue>> elementsOf(const HclValue &collection)
{
    QList<std::pair<HclValue, HclValue>> elements;
    for (const HclValue &item : collection.items()) {
        elements.append({collection.isSet() ? item : HclValue(double(elements.size())), item});
    }
    for (const auto &[key, member] : collection.members().asKeyValueRange()) {
        elements.append({HclValue(key), member});
    }
    return elements;
}

} // namespace castello
