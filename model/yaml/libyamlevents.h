// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

#include <yaml-cpp/eventhandler.h>

namespace castello {

/// Tells what libyaml reads in the words of yaml-cpp, which refuses some valid YAML: an anchor or a
/// tag before a block text in a list, for one. False when libyaml refuses the text too.
[[nodiscard]] bool tellLibyamlEvents(QByteArrayView text, YAML::EventHandler &handler);

} // namespace castello
