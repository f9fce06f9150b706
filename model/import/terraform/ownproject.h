// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/import/foreignfiles.h"

namespace castello {

/// An OpenTofu project that Castello wrote: its variables are the castle.

/// By its name and its first line.
[[nodiscard]] bool isOwnTofuVariables(const QString &name, const QByteArray &text);

/// Errors: InvalidInput, naming the line.
[[nodiscard]] Result<YamlValue> readTofuVariables(const QString &name, const QByteArray &text);

/// With the patches that the variables name. Errors: InvalidInput.
[[nodiscard]] Result<Castle> readOwnTofuProject(const QString &name, ForeignFiles &files);

/// A value that two files of variables do not agree on; empty = that one lacks it.
struct TofuDifference
{
    QString path;
    QString first;
    QString second;
};
[[nodiscard]] QList<TofuDifference> differencesBetween(
    const YamlValue &first, const YamlValue &second);

} // namespace castello
