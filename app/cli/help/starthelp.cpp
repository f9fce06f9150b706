// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup startHelp()
{
    CommandGroup group {Text::tr("Start here")};
    group.commands = {
        {
            .name = u"rehearse"_s,
            .synopsis = u"[FILE]"_s,
            .summary = Text::tr("Try a deploy in the simulated lab"),
            .description
            = Text::tr("Deploys a castle in the lab, which simulates Proxmox VE, Talos and "
                       "Kubernetes on this computer. It needs no hardware, credentials or network. "
                       "Without FILE, it deploys the built-in sample. The lab keeps running until "
                       "you run “castello lab stop”."),
            .options = {u"speed"_s, u"json"_s},
            .mostPositional = 1,
            .examples = {{Text::tr("Deploy the sample castle in the simulated lab"), {}},
                {Text::tr(
                     "Deploy your castle in the simulated lab, 60 times faster than real time"),
                    u"my.castle.yaml --speed 60"_s}},
            .onSuccess = Text::tr("The simulated cluster is ready."),
            .onFailure = Text::tr("The castle has errors, or a step failed."),
        },
        {
            .name = u"new"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Create a castle file"),
            .description
            = Text::tr("Writes a copy of the built-in sample, or of the castle named by --from, "
                       "and gives it a new castle ID. The ID marks the VMs that belong to this "
                       "castle, so always use this command instead of copying a castle file."),
            .options = {u"from"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Create a castle file from the built-in sample"), u"my.castle.yaml"_s},
                {Text::tr("Copy a castle for a second cluster"),
                    u"staging.castle.yaml --from my.castle.yaml"_s}},
            .onSuccess = Text::tr("The file was written."),
            .onFailure = Text::tr("FILE already exists, or a file cannot be read or written."),
        },
        {
            .name = u"validate"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Check a castle file for errors"),
            .description = Text::tr(
                "Checks the file's syntax and rules, and reports each problem with its line and a "
                "remedy. It contacts no server. “castello help rules” lists the rules."),
            .options = {u"json"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Check a castle file"), u"my.castle.yaml"_s}},
            .onSuccess = Text::tr("The file has no errors. It may have warnings."),
            .onFailure = Text::tr("The file has errors or cannot be read."),
        },
        {
            .name = u"plan"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Show what a deploy would change"),
            .description
            = Text::tr("Compares the castle with the running cluster, and lists the steps of a "
                       "deploy with their reboots, data loss, exposure and cost. It changes "
                       "nothing. A plan saved with --out can be reviewed and deployed later."),
            .options = clusterOptions({u"destroy"_s, u"out"_s, u"resolve"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Show the changes that are not deployed yet"), u"my.castle.yaml"_s},
                {Text::tr("Save the plan for a review"), u"my.castle.yaml --out plan.json"_s},
                {Text::tr("Show what a destroy would delete"), u"my.castle.yaml --destroy"_s}},
            .onSuccess = Text::tr("The cluster matches the castle."),
            .onFailure = Text::tr("The plan could not be computed."),
            .onFindings = Text::tr("The plan has changes."),
        },
        {
            .name = u"deploy"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Create or update the cluster"),
            .description
            = Text::tr("Shows the plan, asks for confirmation, and changes the cluster until it "
                       "matches the castle. You can interrupt a deploy at any time; the next one "
                       "continues from the cluster's actual state."),
            .options = changeOptions({u"plan"_s, u"allow-data-loss"_s, u"resolve"_s}),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Deploy to your Proxmox VE"), u"my.castle.yaml"_s},
                {Text::tr("Deploy in the simulated lab without confirmation"),
                    u"my.castle.yaml --provider lab --yes"_s},
                {Text::tr("Run a saved plan"), u"my.castle.yaml --plan plan.json"_s}},
            .onSuccess = Text::tr("The cluster matches the castle."),
            .onFailure = Text::tr("A step failed, or the plan was refused or not confirmed. After "
                                  "a failure, fix the cause and run the command again."),
        },
    };
    return group;
}

} // namespace castello::cli
