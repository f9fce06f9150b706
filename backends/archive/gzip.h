// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <optional>

namespace castello {

/// Source: RFC 1952. Both may hold a secret.
[[nodiscard]] QByteArray gzipOf(const QByteArray &bytes);

/// Nothing when it is no gzip, or unpacks to more than `limit` bytes.
[[nodiscard]] std::optional<QByteArray> gunzipped(const QByteArray &archive, qsizetype limit);

} // namespace castello
