// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/import/hcl/hclvalue.h"

#include <QStringList>

#include <vector>

/// HCL, the language of Terraform files, as it is written.
/// Source: hashicorp/hcl, hclsyntax/spec.md.

namespace castello {

struct HclExpression
{
    enum class Kind {
        Literal,
        Reference, ///< names: `var.nodes.first`
        Index, ///< parts: of what, which; a member is an index too
        Splat, ///< parts: the list, what to take of each SplatItem
        SplatItem,
        Call, ///< names: the function; parts: arguments
        Tuple,
        Object, ///< parts: key, value, key, value …
        ForTuple, ///< names: key (may be empty), value; parts: collection, condition, result
        ForObject, ///< the same, and its key last
        Operation, ///< names: the operator; parts: one or two
        Condition,
        Template, ///< parts: joined
        Joined, ///< parts: a list whose items are joined
    };
    Kind kind = Kind::Literal;
    int line = 0;
    QStringList names {};
    std::vector<HclExpression> parts {};
    bool hasEllipsis = false; ///< a call expands its last argument, a `for` groups
    HclValue literal {};
};

struct HclAttribute
{
    QString name;
    HclExpression expression;
    int line = 0;
    QString written; ///< its beginning, for messages
};

/// `resource "proxmox_vm_qemu" "worker" { … }`; a file is one without a type.
struct HclBlock
{
    QString type;
    QStringList labels;
    int line = 0;
    QList<HclAttribute> attributes;
    QList<HclBlock> blocks;

    [[nodiscard]] const HclAttribute *attribute(QStringView name) const;
    /// The first inner block of the type; null pointer when there is none.
    [[nodiscard]] const HclBlock *block(QStringView type) const;
};

/// Of blocks and expressions together; each operator and index of a chain counts.
inline constexpr int kDeepestHcl = 100;

/// Errors: InvalidInput, naming the line and what was expected there.
[[nodiscard]] Result<HclBlock> readHcl(const QString &text);
/// The file of a `templatefile`. Errors: the same.
[[nodiscard]] Result<HclExpression> readHclTemplate(const QString &text);

} // namespace castello
