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
            Text::tr("lab: simulated machines; a cloud of the castle: its replica there; "
                     "lab/CLOUD: that, simulated"),
            {u"lab"_s}},
        {u"speed"_s, u"FACTOR"_s, Text::tr("lab speed, times real time: 1 to 1000")},
        {u"keys"_s,
            u"STORE"_s,
            Text::tr("where secrets are: keychain, environment or file:PATH"),
            {u"keychain"_s, u"environment"_s, u"file:"_s}},
        {u"yes"_s, {}, Text::tr("do not ask")},
        {u"destroy"_s, {}, Text::tr("plan the destruction")},
        {u"expired"_s, {}, Text::tr("only when its lifetime is over; else do nothing")},
        {u"without-data"_s, {}, Text::tr("make no last backup of the volumes")},
        {u"allow-data-loss"_s,
            {},
            Text::tr("continue although the volumes that the plan names lose their last replica")},
        {u"host-is-off"_s,
            {},
            Text::tr("you have seen that its host, which does not answer, has no power")},
        {u"for"_s,
            u"tofu"_s,
            Text::tr("a token for OpenTofu, whose provider needs more"),
            {u"tofu"_s}},
        {u"offline"_s, {}, Text::tr("do not ask what lives: for a castle that has no machines")},
        {u"to"_s, u"NAME"_s, Text::tr("a provider of the castle")},
        {u"out"_s, u"PATH"_s, Text::tr("where to write: a folder or a file")},
        {u"plan"_s,
            u"FILE"_s,
            Text::tr("do what this plan says, and nothing else, without asking")},
        {u"from"_s,
            u"FILE"_s,
            Text::tr("what to start from: another castle than the sample, or a snapshot of etcd")},
        {u"from-cluster"_s,
            u"FILE"_s,
            Text::tr("ask the machines that this talosconfig leads to; nothing is changed there")},
        {u"role"_s,
            u"ROLE"_s,
            Text::tr("what its owner may do: os:admin, os:operator, os:reader, os:etcd:backup"),
            {u"os:admin"_s, u"os:operator"_s, u"os:reader"_s, u"os:etcd:backup"_s}},
        {u"hours"_s, u"NUMBER"_s, Text::tr("how long it is valid; a year if not said")},
        {u"theme"_s,
            u"NAME"_s,
            Text::tr("the colours of the diagram: light (the default) or dark"),
            {u"light"_s, u"dark"_s}},
        {u"hide-addresses"_s,
            {},
            Text::tr(
                "leave out addresses and the names of hosts and repositories, for publishing")},
        {u"all"_s, {}, Text::tr("list everything, not only what stands out")},
        {u"follow"_s, {}, Text::tr("follow new output, until Ctrl+C")},
        {u"tail"_s,
            u"NUMBER"_s,
            Text::tr("how many of the latest to show first; -1 is all, 100 if not said")},
        {u"previous"_s, {}, Text::tr("of the container's run before this one")},
        {u"json"_s, {}, Text::tr("print JSON")},
        {u"verbose"_s,
            {},
            Text::tr("print each call to a server, and each wait, to standard error")},
    };
}

const QList<OptionHelp> &optionHelp()
{
    static const QList<OptionHelp> options = makeOptionHelp();
    return options;
}

} // namespace castello::cli
