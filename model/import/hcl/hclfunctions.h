// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/hcl/hclvalue.h"

#include <span>

/// Terraform's functions, as far as machines and their configs are described with them.
/// Source: OpenTofu's documentation of its functions; `tst_hcl` has what OpenTofu answers.

namespace castello {

/// Takes what it costs from `steps`. Unknown for a function that is not here.
[[nodiscard]] HclValue callHclFunction(
    const QString &name, const QList<HclValue> &arguments, qint64 &steps);

/// What follows is for the files that hold the functions. Where a value is missing, not known or of
/// another type, these throw the HclValue that the call then has.
[[nodiscard]] QString hclText(const HclValue &value);
[[nodiscard]] double hclNumber(const HclValue &value);
[[nodiscard]] qint64 hclInteger(const HclValue &value);
[[nodiscard]] const QList<HclValue> &hclItems(const HclValue &value);
[[nodiscard]] const HclValue::Members &hclMembers(const HclValue &value);
[[nodiscard]] const HclValue &hclWhole(const HclValue &value);
void requireOfHcl(bool holds);
[[nodiscard]] HclValue hclTexts(const QStringList &texts);

class HclArguments
{
public:
    explicit HclArguments(const QList<HclValue> &values)
        : m_values(values)
    { }
    [[nodiscard]] const QList<HclValue> &all() const { return m_values; }
    [[nodiscard]] qsizetype size() const { return m_values.size(); }
    const HclValue &operator[](qsizetype index) const
    {
        requireOfHcl(index >= 0 && index < m_values.size());
        return m_values.at(index);
    }

private:
    const QList<HclValue> &m_values;
};

struct HclFunction
{
    QStringView name;
    HclValue (*call)(const HclArguments &);
    bool onlyPicks = false; ///< costs the same however large its arguments are
};

[[nodiscard]] std::span<const HclFunction> hclTextFunctions();
[[nodiscard]] std::span<const HclFunction> hclCollectionFunctions();
[[nodiscard]] std::span<const HclFunction> hclNumberFunctions();

} // namespace castello
