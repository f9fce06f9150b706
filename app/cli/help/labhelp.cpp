// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup labHelp()
{
    CommandGroup group {Text::tr("The simulated lab")};
    group.commands = {
        {
            .name = u"lab status"_s,
            .summary = Text::tr("List the VMs in the lab"),
            .description
            = Text::tr("Shows whether the simulated lab is running, its speed and its VMs."),
            .options = {u"json"_s},
            .examples = {{Text::tr("Show the status"), {}}},
            .onSuccess
            = Text::tr("The status was shown. Problems in the status do not change the exit code."),
        },
        {
            .name = u"lab reset"_s,
            .synopsis = u"[RELEASE]"_s,
            .summary = Text::tr("Delete everything in the lab"),
            .description = Text::tr(
                "Deletes all simulated VMs and clusters, so that another castle can use their "
                "addresses. With RELEASE, the lab then simulates that release of Proxmox VE."),
            .mostPositional = 1,
            .examples
            = {{Text::tr("Empty the lab"), {}}, {Text::tr("Simulate Proxmox VE 8.4"), u"8.4"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab stop"_s,
            .summary = Text::tr("Stop the lab"),
            .description = Text::tr(
                "Stops the lab's background process. All simulated VMs and clusters are lost."),
            .examples = {{Text::tr("Stop the lab"), {}}},
            .onSuccess = Text::tr("The lab is not running."),
        },
        {
            .name = u"lab push"_s,
            .synopsis = u"IMAGE:TAG"_s,
            .summary = Text::tr("Add an image to the lab's registry"),
            .description = Text::tr(
                "Adds an image tag to the simulated container registry, as a site's build workflow "
                "would. Flux then updates the applications that follow this image."),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Simulate a new image version of the application “blog”"),
                u"ghcr.io/you/blog:main-1a2b3c4-1800000000"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab outage"_s,
            .synopsis = u"HOST [SECONDS]"_s,
            .summary = Text::tr("Simulate a power failure of a host"),
            .description = Text::tr("Turns a simulated host off for SECONDS of simulated time. The "
                                    "default is 120, and 0 leaves the host off."),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Turn a host off for ten minutes"), u"pve2 600"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab mishap"_s,
            .synopsis = u"KIND [SUBJECT]"_s,
            .summary = Text::tr("Inject a fault into the simulated clusters"),
            .description
            = Text::tr("Injects a fault such as full-disk, crashing-image or git-away. SUBJECT "
                       "limits it to one machine, image or other object. The KIND none ends all "
                       "faults, and an unknown KIND lists the valid ones."),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Fill the disk of worker-1"), u"full-disk worker-1"_s},
                {Text::tr("End all simulated faults"), u"none"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab aws"_s,
            .synopsis = u"SETTING VALUE"_s,
            .summary = Text::tr("Change the lab's simulated AWS"),
            .description
            = Text::tr("Changes the simulated AWS until the next reset. The settings are account "
                       "ID, quota VCPUS, requests PER-SECOND, sold-out TYPE and restriction NAME. "
                       "The value none clears the last two."),
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Set the simulated AWS quota to five vCPUs"), u"quota 5"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab add-vm"_s,
            .synopsis = u"VMID NAME [HOST]"_s,
            .summary = Text::tr("Add an unmanaged VM to the lab"),
            .description = Text::tr("Creates a simulated VM that is not managed by Castello. Use "
                                    "it to see that a deploy or destroy leaves other VMs alone. A "
                                    "new lab gets its hosts with the first plan."),
            .leastPositional = 2,
            .mostPositional = 3,
            .examples = {{Text::tr("Create a simulated VM that occupies VMID 420"), u"420 nas"_s}},
        },
        {
            .name = u"lab clone-vm"_s,
            .synopsis = u"VMID NEWID [NAME]"_s,
            .summary = Text::tr("Clone a VM in the lab"),
            .description = Text::tr(
                "Clones a simulated VM with its tags and description, as an administrator could on "
                "Proxmox VE. Use it to see how Castello treats a clone of one of its machines."),
            .leastPositional = 2,
            .mostPositional = 3,
            .examples = {{Text::tr("Clone VM 420 as VM 900"), u"420 900"_s}},
            .onFailure = Text::tr("The lab is not running, or an argument is invalid."),
        },
        {
            .name = u"lab exec"_s,
            .synopsis = u"-- COMMAND…"_s,
            .summary = Text::tr("Run OpenTofu against the lab"),
            .description = Text::tr("Runs OpenTofu, or another program, with a proxy and "
                                    "credentials that send its HTTPS requests to the simulated "
                                    "lab. Castello exits with the exit code of the command."),
            .leastPositional = 1,
            .mostPositional = kAnyNumber,
            .examples
            = {{Text::tr("Run “tofu plan” against the simulated lab"), u"-- tofu plan"_s}},
            .onSuccess
            = Text::tr("COMMAND exited with 0. Its other exit codes are passed on, too."),
            .onFailure = Text::tr("COMMAND could not be started, or it exited with 1."),
        },
    };
    return group;
}

} // namespace castello::cli
