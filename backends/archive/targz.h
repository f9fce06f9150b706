// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QMap>

namespace castello {

/// An archive of files by their names, which are shorter than 100 bytes. May hold a secret.
[[nodiscard]] QByteArray tarGzOf(const QMap<QByteArray, QByteArray> &files);

} // namespace castello
