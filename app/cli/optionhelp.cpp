// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"
#include "model/base/text.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

static QList<OptionHelp> makeOptionHelp()
{
    return {
        {u"provider"_s,
            u"NAME"_s,
            Text::tr(
                "Select the target: lab for the simulated lab, the name of a cloud provider in the "
                "castle, or lab/NAME to simulate that cloud. The default is your own hosts."),
            {u"lab"_s}},
        {u"speed"_s,
            u"FACTOR"_s,
            Text::tr("Run the simulated lab at this multiple of real time, from 1 to 1000.")},
        {u"keys"_s,
            u"STORE"_s,
            Text::tr("Select the key store: keychain (the default), environment or file:PATH."),
            {u"keychain"_s, u"environment"_s, u"file:"_s}},
        {u"yes"_s, {}, Text::tr("Do not ask for confirmation.")},
        {u"destroy"_s, {}, Text::tr("Plan a destroy instead of a deploy.")},
        {u"expired"_s,
            {},
            Text::tr("Do nothing unless the cluster's lifetime (metadata.lifetime) has passed.")},
        {u"without-data"_s, {}, Text::tr("Skip the final backup of the volumes.")},
        {u"allow-data-loss"_s,
            {},
            Text::tr("Continue although the volumes named in the plan lose their last replica or "
                     "are replaced by empty ones.")},
        {u"resolve"_s,
            u"SIDE"_s,
            Text::tr("Resolve conflicts with edits in the workloads repository: castle uses the "
                     "castle's values, and git keeps the edits."),
            {u"castle"_s, u"git"_s}},
        {u"host-is-off"_s,
            {},
            Text::tr("Confirm that the machine's unreachable host is powered off.")},
        {u"for"_s,
            u"tofu"_s,
            Text::tr("Add the privileges that the OpenTofu provider needs."),
            {u"tofu"_s}},
        {u"offline"_s,
            {},
            Text::tr("Do not query existing VMs. Use this only if the castle is not deployed.")},
        {u"to"_s, u"NAME"_s, Text::tr("Name the destination, which is a provider in the castle.")},
        {u"out"_s, u"PATH"_s, Text::tr("Write the result to this file or folder.")},
        {u"plan"_s,
            u"FILE"_s,
            Text::tr("Run only the steps of this saved plan, without asking for confirmation.")},
        {u"from"_s,
            u"FILE"_s,
            Text::tr("Start from this file: a castle for new, or an etcd snapshot for recover.")},
        {u"from-cluster"_s,
            u"FILE"_s,
            Text::tr("Query the machines in this talosconfig. They are not changed.")},
        {u"role"_s,
            u"ROLE"_s,
            Text::tr("Set the Talos role: os:admin (the default), os:operator, os:reader or "
                     "os:etcd:backup."),
            {u"os:admin"_s, u"os:operator"_s, u"os:reader"_s, u"os:etcd:backup"_s}},
        {u"hours"_s,
            u"NUMBER"_s,
            Text::tr("Set how long the certificate is valid. The default is one year.")},
        {u"theme"_s,
            u"NAME"_s,
            Text::tr("Set the diagram's colours: light (the default) or dark."),
            {u"light"_s, u"dark"_s}},
        {u"hide-addresses"_s,
            {},
            Text::tr("Leave out addresses and the names of hosts and repositories.")},
        {u"all"_s, {}, Text::tr("List all items, not only the notable ones.")},
        {u"follow"_s, {}, Text::tr("Keep printing new output until you press Ctrl+C.")},
        {u"tail"_s,
            u"NUMBER"_s,
            Text::tr(
                "Show only this many of the latest lines. The default is 100, and -1 shows all.")},
        {u"previous"_s, {}, Text::tr("Show the log of the container's previous run.")},
        {u"json"_s, {}, Text::tr("Print JSON for scripts.")},
        {u"verbose"_s,
            {},
            Text::tr("Print each request to a server, and each wait, to standard error.")},
    };
}

const QList<OptionHelp> &optionHelp()
{
    static const QList<OptionHelp> options = makeOptionHelp();
    return options;
}

} // namespace castello::cli
