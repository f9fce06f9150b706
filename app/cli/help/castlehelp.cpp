// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup castleHelp()
{
    CommandGroup group {Text::tr("Edit, import and export a castle")};
    group.commands = {
        {
            .name = u"set"_s,
            .synopsis = u"FILE PATH VALUE"_s,
            .summary = Text::tr("Change one value in a castle file"),
            .description
            = Text::tr("Sets the key at the dotted PATH to VALUE, which is YAML. Comments and the "
                       "rest of the file are kept. The cluster changes only with the next deploy."),
            .leastPositional = 3,
            .mostPositional = 3,
            .examples = {{Text::tr("Set the number of workers to four"),
                             u"my.castle.yaml groups.worker.count 4"_s},
                {Text::tr("Set the list of a network's DNS servers"),
                    u"my.castle.yaml networks.lan.dns '[1.1.1.1, 9.9.9.9]'"_s}},
            .onSuccess = Text::tr("The file was written."),
            .onFailure = Text::tr("The change is invalid or would add errors to a valid castle. "
                                  "Nothing was written."),
        },
        {
            .name = u"import"_s,
            .synopsis = u"[FILE...]"_s,
            .summary = Text::tr("Create a castle from an existing cluster"),
            .description
            = Text::tr("Reads Talos machine configs, a talhelper or topf project, Terraform files "
                       "or state, or the running machines. It writes a castle file and reports "
                       "what was read, assumed and left out. The sources are not changed."),
            .options = {u"provider"_s, u"keys"_s, u"out"_s, u"from-cluster"_s, u"json"_s},
            .mostPositional = 20000,
            .examples = {{Text::tr("Create a castle from a folder of Talos configs"),
                             u"talos/ --out my.castle.yaml"_s},
                {Text::tr("Import from the machines of a running cluster"),
                    u"--from-cluster ~/.talos/config"_s}},
            .onSuccess = Text::tr("The file was written."),
        },
        {
            .name = u"adopt"_s,
            .synopsis = u"FILE MACHINE VMID"_s,
            .summary = Text::tr("Let Castello manage an existing VM"),
            .description = Text::tr("Adds the castle's ownership tags to a VM that you created "
                                    "yourself or that lost its tags. From then on, Castello treats "
                                    "the VM as MACHINE, and a destroy deletes it."),
            .options = changeOptions(),
            .leastPositional = 3,
            .mostPositional = 3,
            .examples = {{Text::tr("Adopt VM 420 as worker-1"), u"my.castle.yaml worker-1 420"_s}},
            .onFailure = refusedText(),
        },
        {
            .name = u"generate"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Write the Talos and Flux files"),
            .description
            = Text::tr("Writes the Talos configs, the Flux manifests and the files for building a "
                       "Hugo site into a folder, for use without Castello. Secrets are written "
                       "encrypted. Files that you changed are kept."),
            .options = {u"out"_s, u"keys"_s, u"provider"_s, u"json"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Write the Talos configs and Flux manifests into a folder"),
                u"my.castle.yaml --out generated"_s}},
            .onSuccess = Text::tr("The files were written."),
        },
        {
            .name = u"export tofu"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Write an OpenTofu project"),
            .description = Text::tr("Writes the castle as an OpenTofu project, by default into "
                                    "tofu/ next to the castle file. If the cluster is deployed, "
                                    "the project imports its VMs instead of creating new ones."),
            .options = {u"out"_s, u"offline"_s, u"keys"_s, u"provider"_s, u"json"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Export a deployed castle as an OpenTofu project"), u"my.castle.yaml"_s},
                {Text::tr("Export a castle that has no VMs yet as an OpenTofu project"),
                    u"my.castle.yaml --offline"_s}},
            .onSuccess = Text::tr("The files were written."),
        },
        {
            .name = u"diagram"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Export the diagram as SVG, PNG or PDF"),
            .description = Text::tr("Draws the castle into the file named by --out, whose "
                                    "extension selects the format. It needs no display."),
            .options = {u"out"_s, u"theme"_s, u"hide-addresses"_s, u"provider"_s, u"json"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Export the diagram without addresses, so that it is safe to publish"),
                u"my.castle.yaml --out cluster.svg --hide-addresses"_s}},
            .onSuccess = Text::tr("The file was written."),
        },
    };
    return group;
}

} // namespace castello::cli
