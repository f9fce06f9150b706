// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/provider.h"
#include "backends/providers/proxmox/api/proxmoxtypes.h"
#include "model/plan/observed.h"

#include <QJsonValue>

/// Proxmox's lists of what there is, in our words. Pure functions.

namespace castello {

/// A line of GET /nodes, or one of that kind of the overview.
[[nodiscard]] ProxmoxHost toHost(const QJsonValue &line);
/// GET /cluster/resources; kinds of lines that we have no use for are left out.
[[nodiscard]] ProxmoxInventory toInventory(const QString &provider, const QJsonValue &lines);
/// Those of GET /cluster/tasks or GET /nodes/{node}/tasks that run.
[[nodiscard]] QList<ObservedTask> toRunningTasks(const QString &provider, const QJsonValue &lines);

/// Those of GET /nodes/{node}/tasks, which by itself lists none that runs.
[[nodiscard]] QList<EndedTask> toEndedTasks(const HostRef &host, const QJsonValue &lines);

/// What a line says of a VM's configuration, for ObservedVm::listedAs.
[[nodiscard]] QString configurationIn(const VmSummary &line);

} // namespace castello
