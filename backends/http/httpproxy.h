// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QNetworkProxy>
#include <QProcessEnvironment>

namespace castello {

/// The proxy that `HTTPS_PROXY` and `NO_PROXY`, in either case, select for a host. Its type is
/// NoProxy if there is none, and for this computer.
[[nodiscard]] QNetworkProxy proxyFor(const QString &host,
    const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment());

} // namespace castello
