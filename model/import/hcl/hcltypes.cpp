// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclevaluation.h"
#include "model/import/hcl/hclfunctions.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

HclValue asPrimitive(const HclValue &value, const QString &type)
{
    const auto text = value.toText();
    const auto number = value.toNumber();
    const auto truth = value.toBool();
    return type == u"string" && text  ? HclValue(*text)
        : type == u"number" && number ? HclValue(*number)
        : type == u"bool" && truth    ? HclValue(*truth)
                                      : value;
}

HclValue asObject(
    const HclValue &value, const HclExpression &types, const HclEnvironment &environment)
{
    HclValue::Members members;
    for (std::size_t i = 0; i + 1 < types.parts.size(); i += 2) {
        const QString name = evaluateHcl(types.parts[i], environment).roughText();
        const HclExpression &type = types.parts[i + 1];
        const bool isOptional = type.names.value(0) == u"optional" && !type.parts.empty();
        HclValue member = value.members().value(name);
        if (isOptional && member.isNull() && type.parts.size() > 1) {
            member = evaluateHcl(type.parts[1], environment);
        }
        members.insert(name, withHclType(member, isOptional ? type.parts[0] : type, environment));
    }
    return HclValue::object(members);
}

} // namespace

HclValue withHclType(
    const HclValue &value, const HclExpression &type, const HclEnvironment &environment)
{
    const QString name = type.names.value(0);
    if (!value.isKnown() || value.isNull() || --environment.budget->steps < 0) {
        return value;
    }
    if (type.parts.empty()) {
        return asPrimitive(value, name);
    }
    const HclExpression &inner = type.parts.front();
    if (name == u"object" && value.kind() == HclValue::Kind::Object) {
        return asObject(value, inner, environment);
    }
    if (name == u"map" && value.kind() == HclValue::Kind::Object) {
        HclValue::Members members = value.members();
        for (HclValue &member : members) {
            member = withHclType(member, inner, environment);
        }
        return HclValue::object(members);
    }
    if ((name == u"list" || name == u"set") && value.kind() == HclValue::Kind::List) {
        QList<HclValue> items = value.items();
        for (HclValue &item : items) {
            item = withHclType(item, inner, environment);
        }
        return callHclFunction(u"to"_s + name, {HclValue::list(items)}, environment.budget->steps);
    }
    return value;
}

} // namespace castello
