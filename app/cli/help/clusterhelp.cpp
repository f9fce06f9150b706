// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup clusterHelp()
{
    CommandGroup group {Text::tr("Change or remove a cluster")};
    group.commands = {
        {
            .name = u"destroy"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Delete the cluster and its VMs"),
            .description
            = Text::tr("Deletes the castle's VMs, their disks and its cloud resources. The data on "
                       "volumes is lost unless the castle has components.backups; then the volumes "
                       "are backed up first. The castle file and the Git repositories are kept."),
            .options = changeOptions({u"expired"_s, u"without-data"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Destroy the cluster"), u"my.castle.yaml"_s},
                {Text::tr("From cron, destroy the cluster when metadata.lifetime has passed"),
                    u"my.castle.yaml --expired --yes"_s}},
            .onSuccess = Text::tr("The cluster was destroyed, or --expired was given and its "
                                  "lifetime has not ended yet."),
            .onFailure = Text::tr("A step failed, or the plan was refused or not confirmed. After "
                                  "a failure, fix the cause and run the command again."),
        },
        {
            .name = u"versions"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Show available upgrades"),
            .description = Text::tr("Queries the Talos Image Factory for new releases, and lists "
                                    "the Talos and Kubernetes versions that the castle can use. To "
                                    "upgrade, change the versions in the castle and deploy."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("List the available Talos and Kubernetes upgrades"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"migrate"_s,
            .synopsis = u"FILE MACHINE HOST"_s,
            .summary = Text::tr("Move a VM to another host"),
            .description = Text::tr("Migrates the machine's VM to another host of the same "
                                    "provider, and writes the new host into the castle file."),
            .options = changeOptions(),
            .leastPositional = 3,
            .mostPositional = 3,
            .examples = {{Text::tr("Migrate the VM of worker-2 to host2"),
                u"my.castle.yaml worker-2 host2"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"port"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Estimate a cloud deployment and its cost"),
            .description
            = Text::tr("Shows which instances and other resources the castle would use at a cloud "
                       "provider, what differs from the cluster on your own hosts, and the "
                       "estimated cost. It contacts no server."),
            .options = {u"to"_s, u"json"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Estimate the cost at the provider named “cloud”"),
                u"my.castle.yaml --to cloud"_s}},
        },
        {
            .name = u"move"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Move the cluster and data to another provider"),
            .description
            = Text::tr("Backs up the volumes, deploys the castle at the provider named by --to, "
                       "and restores the volumes there. The old cluster is destroyed only after "
                       "the applications respond in the new one."),
            .options = changeOptions({u"to"_s, u"without-data"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Move the cluster to the provider named “cloud”"),
                u"my.castle.yaml --to cloud"_s}},
            .onSuccess = Text::tr("The cluster has moved to the other provider."),
            .onFailure = Text::tr("A step failed, or the plan was refused or not confirmed. After "
                                  "a failure, fix the cause and run the command again."),
        },
    };
    return group;
}

} // namespace castello::cli
