// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup operateHelp()
{
    CommandGroup group {Text::tr("Operate machines and workloads")};
    group.commands = {
        {
            .name = u"restart"_s,
            .synopsis = u"FILE NAME"_s,
            .summary = Text::tr("Restart a machine or a workload"),
            .description = Text::tr("For a machine, it drains the node, restarts the VM, waits "
                                    "until the node is Ready and uncordons it. For a workload, it "
                                    "starts a rollout, as “kubectl rollout restart” does."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Restart a machine"), u"my.castle.yaml worker-2"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"cordon"_s,
            .synopsis = u"FILE MACHINE"_s,
            .summary = Text::tr("Stop scheduling pods on a machine"),
            .description = Text::tr("Marks the node as unschedulable. Its pods keep running. The "
                                    "node stays cordoned through deploys and restarts."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Cordon a machine"), u"my.castle.yaml worker-2"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"drain"_s,
            .synopsis = u"FILE MACHINE"_s,
            .summary = Text::tr("Cordon a machine and evict its pods"),
            .description = Text::tr("Cordons the node and evicts its pods, so that they start on "
                                    "other nodes. Pods without a controller are not evicted."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Drain a machine"), u"my.castle.yaml worker-2"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"uncordon"_s,
            .synopsis = u"FILE MACHINE"_s,
            .summary = Text::tr("Schedule pods on a machine again"),
            .description
            = Text::tr("Marks the node as schedulable again after a cordon or drain. It also "
                       "removes the out-of-service taint from a node that is Ready."),
            .options = changeOptions(),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Uncordon a machine"), u"my.castle.yaml worker-2"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"out-of-service"_s,
            .synopsis = u"FILE MACHINE"_s,
            .summary = Text::tr("Mark a failed node out of service"),
            .description
            = Text::tr("Sets the out-of-service taint on a failed node, so that its pods and "
                       "volumes move to other nodes. It is refused unless the VM is known to be "
                       "stopped, because two writers would corrupt a volume."),
            .options = changeOptions({u"host-is-off"_s}),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Let the pods of a stopped VM move to other nodes"),
                             u"my.castle.yaml worker-2"_s},
                {Text::tr(
                     "Mark a node out of service when you know that its unreachable host is off"),
                    u"my.castle.yaml worker-2 --host-is-off"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"scale"_s,
            .synopsis = u"FILE WORKLOAD REPLICAS"_s,
            .summary = Text::tr("Set the replicas of a workload"),
            .description = Text::tr("Scales a Deployment or StatefulSet in the cluster. Flux "
                                    "reverts this when it next applies the workload; for a lasting "
                                    "change, edit the castle or the Git repository."),
            .options = changeOptions(),
            .leastPositional = 3,
            .mostPositional = 3,
            .examples
            = {{Text::tr("Scale the workload “blog” to three pods"), u"my.castle.yaml blog 3"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"shell"_s,
            .synopsis = u"FILE NAME [-- COMMAND...]"_s,
            .summary = Text::tr("Run a shell or a command in a pod"),
            .description
            = Text::tr("Runs sh, or COMMAND, in the first container of a pod or workload. For "
                       "another container, write NAMESPACE/POD/CONTAINER. Castello exits with the "
                       "exit code of the command."),
            .options = {u"provider"_s, u"keys"_s},
            .leastPositional = 2,
            .mostPositional = kAnyNumber,
            .examples = {{Text::tr("Open a shell in a pod"), u"my.castle.yaml blog"_s},
                {Text::tr("Run one command in a pod"), u"my.castle.yaml blog -- ls /tmp"_s}},
            .onSuccess
            = Text::tr("COMMAND exited with 0. Its other exit codes are passed on, too."),
            .onFailure = Text::tr("COMMAND could not be started, or it exited with 1."),
        },
        {
            .name = u"forward"_s,
            .synopsis = u"FILE NAME [[LOCAL:]PORT]"_s,
            .summary = Text::tr("Forward a local port to a pod"),
            .description
            = Text::tr("Forwards a port of 127.0.0.1 to a pod or workload until you press Ctrl+C. "
                       "Without PORT, it uses the pod's first port. Every user of this computer "
                       "can connect to the forwarded port."),
            .options = clusterOptions(),
            .leastPositional = 2,
            .mostPositional = 3,
            .examples = {{Text::tr("Reach the Longhorn UI"), u"my.castle.yaml longhorn-ui"_s},
                {Text::tr("Forward local port 8000 to port 8080"),
                    u"my.castle.yaml blog 8000:8080"_s}},
            .onSuccess = Text::tr("You stopped the port forwarding."),
        },
        {
            .name = u"kubeconfig"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Print the administrator's kubeconfig"),
            .description
            = Text::tr("Prints a kubeconfig for kubectl, or writes it to a file that only you can "
                       "read. It gives full access to the cluster, so treat it as a secret."),
            .options = {u"provider"_s, u"keys"_s, u"out"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Write the kubeconfig to a file"),
                u"my.castle.yaml --out my.kubeconfig"_s}},
        },
        {
            .name = u"talosconfig"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Print a talosconfig for talosctl"),
            .description = Text::tr(
                "Prints a client configuration for the Talos API, or writes it to a file that only "
                "you can read. It contains a private key, so treat it as a secret."),
            .options = {u"provider"_s, u"keys"_s, u"role"_s, u"hours"_s, u"out"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Write a talosconfig that gives read-only access for a day"),
                u"my.castle.yaml --role os:reader --hours 24 --out reader.talosconfig"_s}},
        },
    };
    return group;
}

} // namespace castello::cli
