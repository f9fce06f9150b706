// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QJsonObject>

#include <optional>

namespace castello {

/// An entry for `patches` of kustomize that sets environment variables in all Flux controllers.
[[nodiscard]] YamlValue environmentPatch(const QList<YamlValue> &variables);
/// The inverse of environmentPatch(). Empty for any other patch.
[[nodiscard]] std::optional<QList<YamlValue>> variablesOfPatch(const YamlValue &patch);
/// Adds the variables that a controller lacks. Other objects are returned unchanged.
[[nodiscard]] QJsonObject withEnvironment(
    const QJsonObject &object, const QList<YamlValue> &variables);

} // namespace castello
