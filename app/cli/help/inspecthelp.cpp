// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup inspectHelp()
{
    CommandGroup group {Text::tr("Inspect a cluster")};
    group.commands = {
        {
            .name = u"status"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("List the machines and their state"),
            .description = Text::tr("Lists each machine with its VM, address, versions and state, "
                                    "followed by the state of Flux. For monitoring, use the "
                                    "command health, whose exit code reports problems."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Show the status"), u"my.castle.yaml"_s}},
            .onSuccess
            = Text::tr("The status was shown. Problems in the status do not change the exit code."),
        },
        {
            .name = u"health"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Show problems with causes and remedies"),
            .description
            = Text::tr("Checks hosts, machines, etcd, volumes, workloads, Flux and certificates. "
                       "For each problem, it shows the start time, the likely cause and a remedy."),
            .options = clusterOptions({u"all"_s, u"follow"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Show the cluster's problems"), u"my.castle.yaml"_s},
                {Text::tr("Keep watching the cluster's health"), u"my.castle.yaml --follow"_s}},
            .onSuccess = Text::tr("The cluster is healthy."),
            .onFailure = Text::tr("The cluster's health could not be checked."),
            .onFindings = Text::tr(
                "The cluster has a problem that needs attention, or the castle is not deployed."),
        },
        {
            .name = u"events"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Show the cluster's events of the last week"),
            .description
            = Text::tr("Shows the events that Castello has recorded for the cluster in the last "
                       "week. With NAME, it shows only those of objects whose name contains NAME."),
            .options = clusterOptions({u"tail"_s, u"follow"_s}),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Show the last 20 events of the application “blog”"),
                u"my.castle.yaml blog --tail 20"_s}},
        },
        {
            .name = u"logs"_s,
            .synopsis = u"FILE NAME"_s,
            .summary = Text::tr("Show the log of a machine, service or pod"),
            .description = Text::tr("NAME is a machine for its kernel log, MACHINE/SERVICE for a "
                                    "Talos service, or a workload or pod for its container's log."),
            .options = clusterOptions({u"tail"_s, u"follow"_s, u"previous"_s}),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Follow a kubelet's log"), u"my.castle.yaml worker-1/kubelet --follow"_s},
                {Text::tr("Show why a container crashed"), u"my.castle.yaml blog --previous"_s}},
        },
        {
            .name = u"top"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Show CPU, memory and disk usage"),
            .description
            = Text::tr("Shows the current usage of machines and pods. With NAME, it shows the "
                       "recorded usage of that machine or pod over the last day."),
            .options = clusterOptions({u"all"_s, u"follow"_s}),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Show the current CPU, memory and disk usage"), u"my.castle.yaml"_s},
                {Text::tr("Show one machine's resource usage over the last day"),
                    u"my.castle.yaml worker-1"_s}},
        },
        {
            .name = u"report"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Write an archive for a bug report"),
            .description = Text::tr("Collects the castle, the journal of its runs and the log, and "
                                    "removes secrets from them. It shows the contents and asks "
                                    "before it writes the archive. Nothing is sent anywhere."),
            .options = changeOptions({u"out"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Write an archive to attach to a bug report"), u"my.castle.yaml"_s}},
            .onSuccess = Text::tr("The file was written."),
            .onFailure = refusedText(),
        },
    };
    return group;
}

} // namespace castello::cli
