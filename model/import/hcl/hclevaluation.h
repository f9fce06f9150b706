// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/hcl/hclsyntax.h"

#include <functional>

namespace castello {

/// Work that all expressions of a project share, so that none runs without end.
struct HclBudget
{
    qint64 steps = 0;
    int depth = 0;

    [[nodiscard]] bool isSpent() const { return steps < 0; }
};

/// What is around an expression.
struct HclEnvironment
{
    QString file;
    HclBudget *budget = nullptr;
    /// The value of `var.NAME`, `local.NAME`, `TYPE.NAME`, `data.TYPE.NAME` and the like.
    std::function<HclValue(const QStringList &names)> lookUp;
    /// For `file` and `templatefile`: a text, or Unknown.
    std::function<HclValue(const QString &path)> readFile;
};

/// `bound` are the names of loops around it: `count`, `each`. What follows from something unknown
/// is that unknown, with file and line; lists and objects may hold such among known ones.
[[nodiscard]] HclValue evaluateHcl(const HclExpression &expression,
    const HclEnvironment &environment,
    const HclValue::Members &bound = {});

/// Keys and values as `for` and `for_each` go through them; nothing of what is no collection.
[[nodiscard]] QList<std::pair<HclValue, HclValue>> elementsOf(const HclValue &collection);

/// A variable's value as its `type` makes it: with what is `optional`, numbers of texts, sets.
[[nodiscard]] HclValue withHclType(
    const HclValue &value, const HclExpression &type, const HclEnvironment &environment);

} // namespace castello
