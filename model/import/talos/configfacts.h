// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// Reads from a machine's `config` what a castle says in words of its own, into the machine and the
/// cluster. An address that the machine has already stays.
void takeConfigFacts(FoundMachine &machine, FoundCluster &found);

/// Where a config says something: in its main document, or in one of its own since some contract.
struct ConfigPlace
{
    QStringView main;
    QStringView kind {};
    QStringView member {};
};
inline constexpr ConfigPlace kHostnamePlace {
    u"machine.network.hostname", u"HostnameConfig", u"hostname"};
inline constexpr ConfigPlace kClusterNamePlace {
    u"cluster.clusterName", u"KubeClusterConfig", u"clusterName"};
inline constexpr ConfigPlace kRolePlace {u"machine.type"};

/// What the last part says that says it.
[[nodiscard]] ForeignValue lastSaid(const QList<ConfigPart> &config, const ConfigPlace &place);
/// `controlplane`, `init`, `control-plane`; `worker`, `join`.
[[nodiscard]] std::optional<MachineRole> roleOfType(const QString &type);

/// Adds an Image Factory's schematic to `image`. The extension iscsi-tools stands for Longhorn.
void takeSchematic(const ForeignValue &schematic, FoundImage &image, FoundCluster &found);
/// The same of one system extension, by its name or image.
void takeExtension(const ForeignValue &extension, FoundImage &image, FoundCluster &found);
/// The same of a schematic of which only the id is known.
void takeSchematicId(const ForeignValue &value, const QString &id, FoundCluster &found);

/// That the cluster's keys are there, and how they come along.
void tellOfSecrets(const SourcePlace &place, FoundCluster &found);

} // namespace castello
