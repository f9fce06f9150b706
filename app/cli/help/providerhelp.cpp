// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup providerHelp()
{
    CommandGroup group {Text::tr("Set up Proxmox VE and AWS")};
    group.commands = {
        {
            .name = u"provider commands"_s,
            .synopsis = u"FILE [TOKEN]"_s,
            .summary = Text::tr("Print the commands that create an API token"),
            .description
            = Text::tr("Prints the commands that create a pool, a user, roles and an API token "
                       "with only the privileges that this castle needs. Run them as root on a "
                       "Proxmox VE host. TOKEN is the ID for the token."),
            .options = {u"for"_s},
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Print the commands that create Castello's Proxmox API token"),
                             u"my.castle.yaml"_s},
                {Text::tr("Print the commands that create an API token for OpenTofu"),
                    u"my.castle.yaml --for tofu"_s}},
        },
        {
            .name = u"provider policy"_s,
            .summary = Text::tr("Print the IAM policy for AWS"),
            .description
            = Text::tr("Prints the IAM policy that Castello needs on AWS, as JSON. Attach it to "
                       "the user or role whose credentials Castello uses."),
            .examples = {{Text::tr("Print the AWS IAM policy that Castello needs"), {}}},
        },
        {
            .name = u"provider check"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Test a provider's connection and permissions"),
            .description
            = Text::tr("On Proxmox VE, it checks the server's certificate, the token, its "
                       "privileges and the storages. On AWS, it checks the identity and the quota, "
                       "and makes dry runs. It creates nothing."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Check the connection to Proxmox VE"), u"my.castle.yaml"_s},
                {Text::tr("Check the AWS provider named cloud"),
                    u"my.castle.yaml --provider cloud"_s}},
            .onSuccess = Text::tr("The checks of the provider found no error."),
            .onFailure = Text::tr("A check of the provider failed."),
        },
        {
            .name = u"images list"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("List the Talos images on Proxmox VE"),
            .description
            = Text::tr("Lists the Talos images on the castle's storages, and shows which of them "
                       "the castle uses. A destroy keeps the images for the next deploy."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("List the stored Talos images"), u"my.castle.yaml"_s}},
        },
        {
            .name = u"images add"_s,
            .synopsis = u"FILE [IMAGE]"_s,
            .summary = Text::tr("Upload a Talos image from a file"),
            .description
            = Text::tr("Uploads the Talos image from the file IMAGE, for sites without internet "
                       "access. Without IMAGE, it prints which image to download."),
            .options = clusterOptions(),
            .leastPositional = 1,
            .mostPositional = 2,
            .examples = {{Text::tr("Show which Talos image to download"), u"my.castle.yaml"_s},
                {Text::tr("Upload the downloaded Talos image"),
                    u"my.castle.yaml nocloud-amd64.qcow2"_s}},
        },
        {
            .name = u"images prune"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Delete unused Talos images"),
            .description
            = Text::tr("Deletes the Talos images on the castle's storages that this castle does "
                       "not use. The token needs the privilege Datastore.Allocate; without it, "
                       "Castello prints the command for root."),
            .options = changeOptions(),
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Delete the Talos images that the castle does not use"),
                u"my.castle.yaml"_s}},
            .onFailure = refusedText(),
        },
    };
    return group;
}

} // namespace castello::cli
