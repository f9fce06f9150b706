// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>

namespace castello::lab {

class Universe;

/// Both take `vms`, the VMs of one castle.

/// `{kind, target, seconds}`: breaks something, and puts it right after so long. Returns what is
/// wrong with the request.
[[nodiscard]] QString beginDrill(Universe &universe, const QJsonObject &request);

/// `{namespaces}`, those of applications: how many of everything are up, by what runs and not by
/// what Kubernetes believes.
[[nodiscard]] QJsonObject vitalsOf(Universe &universe, const QJsonObject &request);

} // namespace castello::lab
