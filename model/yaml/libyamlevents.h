// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

#include <yaml-cpp/eventhandler.h>

#include <optional>

namespace castello {

/// Why libyaml refuses a text, in its own words. Offsets count bytes.
struct LibyamlProblem
{
    QString text;
    qsizetype offset = 0;
    QString context {}; ///< such as “while parsing a flow sequence”
    qsizetype contextOffset = 0;
};

/// Parses with libyaml and passes its events to a handler of yaml-cpp's. Returns nothing if the
/// text is valid.
[[nodiscard]] std::optional<LibyamlProblem> tellLibyamlEvents(
    QByteArrayView text, YAML::EventHandler &handler);

} // namespace castello
