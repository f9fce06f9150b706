// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace castello::aws {

/// An element of an answer, without namespaces and attributes. Paths are names of children,
/// joined by `/`; what is missing is empty, as AWS leaves out empty lists and texts at will.
struct XmlElement
{
    static constexpr int kDeepest = 32;

    QString name;
    QString content; ///< empty when it has children
    std::vector<XmlElement> children;

    /// Nothing when it is not well-formed, has a DTD, or is nested deeper than kDeepest.
    [[nodiscard]] static std::optional<XmlElement> parse(const QByteArray &xml);

    [[nodiscard]] const XmlElement &at(QByteArrayView path) const;
    [[nodiscard]] QString text(QByteArrayView path) const { return at(path).content; }
    [[nodiscard]] int number(QByteArrayView path, int otherwise = 0) const;
    [[nodiscard]] bool isTrue(QByteArrayView path) const { return at(path).content == u"true"; }
    /// The `item`s or `member`s of a list.
    [[nodiscard]] const std::vector<XmlElement> &list(QByteArrayView path) const;
    /// Of each in a list, the text at `inner`, or its own.
    [[nodiscard]] QStringList texts(QByteArrayView path, QByteArrayView inner = {}) const;
};

} // namespace castello::aws
