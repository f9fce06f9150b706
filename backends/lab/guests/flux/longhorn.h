// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/objects/objectstore.h"

#include <QMap>

/// What Longhorn makes of its chart, as far as its data is concerned.
/// Source: longhorn-manager 1.12.1.

namespace castello::lab {

/// Its settings take the chart's values whenever those change, whatever was set by hand meanwhile.
/// Source: UpdateCustomizedSettings in datastore/longhorn.go.
void setLonghornUp(ObjectStore &objects, const QJsonObject &values, Scheduler::Time now);

/// A machine on which Longhorn's pods run.
struct LabelledMachine
{
    QString name;
    QMap<QString, QString> labels; ///< of its Kubernetes node
    QString diskUuid {}; ///< which Longhorn finds in longhorn-disk.cfg
    friend bool operator==(const LabelledMachine &, const LabelledMachine &) = default;
};

/// Longhorn makes itself a disk on each machine that is new to it, or only on those with its label
/// where it was told so; what has a disk keeps it. Does nothing before it is installed. Source:
/// CreateDefaultNode in datastore/longhorn.go, syncDefaultDisks in
/// controller/kubernetes_node_controller.go.
void placeLonghornDisks(
    ObjectStore &objects, const QList<LabelledMachine> &machines, Scheduler::Time now);

/// The machines on which it has disks.
[[nodiscard]] QStringList longhornMachines(const ObjectStore &objects);

/// Takes Longhorn away, with every volume and the definitions of its kinds. Returns why it does not
/// let itself be taken away; empty = it is gone. Source: checkPreconditions in
/// controller/uninstall_controller.go.
[[nodiscard]] QString uninstallLonghorn(ObjectStore &objects);

} // namespace castello::lab
