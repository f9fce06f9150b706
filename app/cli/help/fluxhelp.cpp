// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup fluxHelp()
{
    CommandGroup group {Text::tr("Flux and certificates")};
    group.commands = {
        {
            .name = u"deploy-key"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Print the cluster's Git deploy key"),
            .description = Text::tr(
                "Prints the public SSH key with which Flux accesses the workloads repository, and "
                "creates the key if needed. Add it to that repository on your Git server."),
            .options = {u"keys"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples
            = {{Text::tr("Print the public SSH key that Flux uses for Git"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"flux reconcile"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Make Flux apply the latest commit now"),
            .description
            = Text::tr("Makes Flux fetch the workloads repository now, and waits until all "
                       "Kustomizations, or the one called NAME, are in sync with it."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Reconcile all Flux Kustomizations"), u"my.castle.yaml"_s},
                {Text::tr("Reconcile only Longhorn"), u"my.castle.yaml longhorn"_s}},
            .onSuccess = Text::tr("The Kustomizations are in sync."),
        },
        {
            .name = u"flux diff"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Compare the cluster with Git"),
            .description
            = Text::tr("Shows how the objects of all Kustomizations, or of the one called NAME, "
                       "differ from the workloads repository. It changes nothing."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Compare all Flux Kustomizations with Git"), u"my.castle.yaml"_s}},
            .onSuccess = Text::tr("The cluster matches the Git repository."),
            .onFindings = Text::tr("The cluster differs from the Git repository."),
        },
        {
            .name = u"flux doctor"_s,
            .synopsis = u"FILE|FOLDER [PATH]"_s,
            .summary = Text::tr("Find ordering problems in a Flux repository"),
            .description
            = Text::tr("Finds dependency cycles, missing dependencies and unnecessary waits, and "
                       "estimates when each application becomes available. It reads a castle's "
                       "workloads repository, or any Flux repository in FOLDER. PATH is the folder "
                       "of one cluster in the repository."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Check the castle's Flux repository"), u"my.castle.yaml"_s},
                {Text::tr("Check one cluster's folder in a local clone of a Flux repository"),
                    u"fleet clusters/production"_s}},
            .onSuccess = Text::tr("No errors or warnings were found."),
            .onFindings = Text::tr("Errors or warnings were found."),
        },
        {
            .name = u"flux suspend"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Suspend Flux reconciliation"),
            .description
            = Text::tr("Suspends all Kustomizations, or the one called NAME. Flux neither applies "
                       "new commits nor reverts manual changes until you resume it."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Suspend Longhorn's Kustomization"), u"my.castle.yaml longhorn"_s}},
        },
        {
            .name = u"flux resume"_s,
            .synopsis = u"FILE [NAME]"_s,
            .summary = Text::tr("Resume Flux reconciliation"),
            .description
            = Text::tr("Resumes all suspended Kustomizations, or the one called NAME."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Resume all suspended Flux Kustomizations"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"renew"_s,
            .synopsis = u"FILE [CERTIFICATE]"_s,
            .summary = Text::tr("Retry failed TLS certificate orders"),
            .description
            = Text::tr("Makes cert-manager retry every failed certificate order now. With "
                       "CERTIFICATE, given as NAMESPACE/NAME, it orders that certificate again."),
            .options = {u"provider"_s, u"keys"_s, u"speed"_s},
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Retry failed certificate orders after you corrected a DNS record"),
                   u"my.castle.yaml"_s},
                {Text::tr("Request one TLS certificate again"), u"my.castle.yaml blog/blog-tls"_s}},
        },
    };
    return group;
}

} // namespace castello::cli
