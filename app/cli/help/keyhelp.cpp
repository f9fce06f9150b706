// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/help/commandgroups.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

CommandGroup keyHelp()
{
    CommandGroup group {Text::tr("Keys and secrets")};
    group.commands = {
        {
            .name = u"secret set"_s,
            .synopsis = u"NAME"_s,
            .summary = Text::tr("Store a secret in the key store"),
            .description
            = Text::tr("Reads a token, password or key from the terminal or from standard input, "
                       "and stores it under NAME. An existing entry is replaced. Castle files "
                       "refer to a secret only by its name."),
            .options = {u"keys"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Store the keys of an S3 backup target"), u"backups"_s}},
        },
        {
            .name = u"secret allow"_s,
            .synopsis = u"NAME URL"_s,
            .summary = Text::tr("Allow a secret to be sent to another server"),
            .description = Text::tr("Castello sends stored credentials only to the first server "
                                    "that they were used with, so that a castle from someone else "
                                    "cannot redirect them. This command allows one more server."),
            .options = {u"keys"_s},
            .leastPositional = 2,
            .mostPositional = 2,
            .examples = {{Text::tr("Allow the backup keys to be sent to a second S3 endpoint"),
                u"backups https://s3.lan:9000"_s}},
        },
        {
            .name = u"secret remove"_s,
            .synopsis = u"NAME"_s,
            .summary = Text::tr("Remove a secret from the key store"),
            .description
            = Text::tr("Deletes the entry NAME from the key store. The token or password itself "
                       "stays valid until you revoke it on its server."),
            .options = {u"keys"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Remove the key store entry “backups”"), u"backups"_s}},
        },
        {
            .name = u"identity new"_s,
            .summary = Text::tr("Create your age identity"),
            .description = Text::tr(
                "Creates your age identity (a private key), stores it in the key store, and prints "
                "its recipient (the public key). Add the recipient to secrets.operators. Back up "
                "the identity, because the cluster's secrets cannot be decrypted without it."),
            .options = {u"keys"_s},
            .examples = {{Text::tr("Create your age identity in the system keychain"), {}},
                {Text::tr("Create your age identity in a passphrase-protected file"),
                    u"--keys file:keys.age"_s}},
        },
        {
            .name = u"identity show"_s,
            .summary = Text::tr("Print your age recipient"),
            .description = Text::tr(
                "Prints the recipient (the public key) of your age identity. It is not a secret."),
            .options = {u"keys"_s},
            .examples = {{Text::tr("Print the public key of your age identity"), {}}},
        },
        {
            .name = u"identity cluster"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Create the cluster's age identity"),
            .description
            = Text::tr("Creates the age identity with which Flux decrypts SOPS files in the "
                       "workloads repository, and prints its recipient for secrets.cluster. This "
                       "identity cannot decrypt the Talos secrets."),
            .options = {u"keys"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Create the age identity with which Flux decrypts secrets"),
                u"my.castle.yaml"_s}},
        },
        {
            .name = u"secrets import"_s,
            .synopsis = u"FILE [SECRETS]"_s,
            .summary = Text::tr("Import the Talos secrets of a cluster"),
            .description
            = Text::tr("Stores an existing cluster's CAs and tokens, encrypted, next to the castle "
                       "file. SECRETS is a secrets.yaml, a control plane's config or a Terraform "
                       "state, optionally encrypted with SOPS; - reads standard input."),
            .options = {u"provider"_s, u"keys"_s, u"from-cluster"_s},
            .leastPositional = 1,
            .mostPositional = 2,
            .examples
            = {{Text::tr("Import the Talos secrets from a file"), u"my.castle.yaml secrets.yaml"_s},
                {Text::tr("Import from the machines of a running cluster"),
                    u"my.castle.yaml --from-cluster ~/.talos/config"_s}},
        },
        {
            .name = u"secrets export"_s,
            .synopsis = u"FILE"_s,
            .summary = Text::tr("Print the Talos secrets in plaintext"),
            .description
            = Text::tr("Decrypts the cluster's CAs and tokens, and prints them in the format of "
                       "talosctl's secrets.yaml. Anyone who has this output controls the cluster."),
            .options = {u"provider"_s, u"keys"_s},
            .leastPositional = 1,
            .mostPositional = 1,
            .examples = {{Text::tr("Print the cluster's Talos secrets"), u"my.castle.yaml"_s}},
        },
    };
    return group;
}

} // namespace castello::cli
