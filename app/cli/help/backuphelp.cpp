// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup backupHelp()
{
    CommandGroup group {Text::tr("Back up and restore")};
    group.commands = {
        {
            .name = u"backup"_s,
            .synopsis = u"FILE [PVC]"_s,
            .summary = Text::tr("Back up volumes now"),
            .description = Text::tr(
                "Backs up all Longhorn volumes, or the PVC given as NAMESPACE/NAME, and waits for "
                "the result. The pods keep running. The castle needs components.backups."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Back up all volumes"), u"my.castle.yaml"_s},
                {Text::tr("Back up one PVC"), u"my.castle.yaml wiki/data"_s}},
            .onSuccess = Text::tr("All backups are complete."),
            .onFailure = Text::tr("A backup failed or could not be started."),
        },
        {
            .name = u"backups"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("List the backups of each volume"),
            .description = Text::tr("Lists the backups of each PVC with their names and times. The "
                                    "cluster must be running."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("List the backups of all volumes"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"restore"_s,
            .synopsis = u"FILE PVC [BACKUP]"_s,
            .summary = Text::tr("Restore one volume from a backup"),
            .description
            = Text::tr("Restores a backup into a new volume and restarts the PVC's pods on it. "
                       "BACKUP is a backup's name or day; the default is the newest backup. The "
                       "previous volume is left behind until you delete it."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 3,
            .examples = {{Text::tr("Restore a PVC from the backup of a given day"),
                u"my.castle.yaml wiki/data 2026-12-24"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"volumes list"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("List the volumes, and those left behind"),
            .description
            = Text::tr("Lists the cluster's Longhorn volumes. A volume is left behind, with its "
                       "data, when you remove or rename its application, or restore a backup."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("List all volumes"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"volumes attach"_s,
            .synopsis = u"FILE VOLUME PVC"_s,
            .summary = Text::tr("Give a PVC a volume that was left behind"),
            .description = Text::tr("Binds the PVC to the volume and restarts its pods. The PVC's "
                                    "previous volume is left behind in turn."),
            .options = changeOptions(),
            .leastPositional = 3,
            .mostPositional = 3,
            .examples = {{Text::tr("Give a renamed application its data"),
                u"my.castle.yaml wiki/data docs/data"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"volumes delete"_s,
            .synopsis = u"FILE VOLUME"_s,
            .summary = Text::tr("Delete a volume that was left behind"),
            .description = Text::tr("Deletes the volume with its data. Its backups are kept. A "
                                    "volume that is in use cannot be deleted."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Delete the volume of a removed application"),
                u"my.castle.yaml wiki/data"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"snapshot"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Save an encrypted etcd snapshot"),
            .description
            = Text::tr("Saves a snapshot of etcd in backups/etcd/ next to the castle file, "
                       "encrypted for the age recipients in secrets.operators. It contains the "
                       "Kubernetes objects, but not the data on volumes."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Take an etcd snapshot"), u"my.castle.yaml"_s}},
            .onSuccess = Text::tr("The file was written."),
        },
        {
            .name = u"recover"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Recover etcd after it lost its quorum"),
            .description
            = Text::tr("Restores etcd after half or more of the control planes were lost for good. "
                       "It uses the newest data that a machine still has, or else a snapshot. If "
                       "the missing machines can be started, start them instead."),
            .options = changeOptions({u"from"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Recover etcd from the newest available data"), u"my.castle.yaml"_s},
                {Text::tr("Recover etcd from a snapshot"),
                    u"my.castle.yaml --from etcd.snapshot.age"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"upkeep"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Run the scheduled maintenance that is due"),
            .description
            = Text::tr("Takes an etcd snapshot if one is due, updates the list of backed-up "
                       "volumes, and renews the certificates in exported kubeconfig and "
                       "talosconfig files. Castello has no daemon, so run this command from cron."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Run the maintenance from cron, with keys from environment variables"),
                u"my.castle.yaml --keys environment"_s}},
            .onSuccess = Text::tr("All maintenance tasks that were due succeeded."),
            .onFailure = Text::tr("A maintenance task failed."),
        },
    };
    return group;
}

} // namespace castello::cli
