// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// How long a chart takes until everything in it runs.
[[nodiscard]] std::chrono::seconds installTime(const QString &chart);

/// The definitions that a chart brings, of those kinds that castles use. None for a chart that the
/// lab does not know.
[[nodiscard]] QList<QJsonObject> definitionsOf(const QString &chart);

/// The files of a Git repository on the internet that castles read, by path; none of others.
[[nodiscard]] QMap<QString, QByteArray> upstreamFiles(const QString &url);

/// A definition of a kind, short as it can be.
[[nodiscard]] QJsonObject definition(const ObjectKind &kind);

} // namespace castello::lab
