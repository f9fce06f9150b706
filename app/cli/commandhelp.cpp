// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"

#include "model/base/text.h"
#include "model/validate/rulecatalogue.h"

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QList<CommandHelp> makeCommandHelp()
{
    const QStringList site {u"provider"_s, u"keys"_s, u"speed"_s, u"json"_s};
    const QStringList mutating = site + QStringList {u"yes"_s};
    const QStringList none;
    return {
        {u"rehearse"_s,
            u"[FILE]"_s,
            Text::tr("deploy a castle in the lab, from nothing, and show what came of it"),
            {u"speed"_s, u"json"_s},
            0,
            1},
        {u"validate"_s,
            u"FILE"_s,
            Text::tr("check a castle; nothing is contacted"),
            {u"json"_s},
            1,
            1},
        {u"generate"_s,
            u"FILE"_s,
            Text::tr("write every file that follows from a castle"),
            {u"out"_s, u"keys"_s, u"provider"_s, u"json"_s},
            1,
            1},
        {u"export tofu"_s,
            u"FILE"_s,
            Text::tr("write the castle as an OpenTofu project, which takes over what lives"),
            {u"out"_s, u"offline"_s, u"keys"_s, u"provider"_s, u"json"_s},
            1,
            1},
        {u"diagram"_s,
            u"FILE"_s,
            Text::tr("draw the castle into the SVG, PNG or PDF file that --out names"),
            {u"out"_s, u"theme"_s, u"hide-addresses"_s, u"provider"_s, u"json"_s},
            1,
            1},
        {u"plan"_s,
            u"FILE"_s,
            Text::tr("show what a deploy would do; exit code 2 when that is something"),
            site + QStringList {u"destroy"_s, u"out"_s},
            1,
            1},
        {u"deploy"_s,
            u"FILE"_s,
            Text::tr("create or update the cluster"),
            mutating + QStringList {u"plan"_s, u"allow-data-loss"_s},
            1,
            1},
        {u"destroy"_s,
            u"FILE"_s,
            Text::tr("destroy every machine of the castle"),
            mutating + QStringList {u"expired"_s, u"without-data"_s},
            1,
            1},
        {u"port"_s,
            u"FILE"_s,
            Text::tr("show what becomes of the castle in a cloud, and what it costs; nothing is "
                     "contacted"),
            {u"to"_s, u"json"_s},
            1,
            1},
        {u"move"_s,
            u"FILE"_s,
            Text::tr("take the castle to a cloud or back, with the data of its volumes"),
            QStringList {u"to"_s} + mutating + QStringList {u"without-data"_s},
            1,
            1},
        {u"status"_s, u"FILE"_s, Text::tr("show the status"), site, 1, 1},
        {u"health"_s,
            u"FILE"_s,
            Text::tr("show what is unhealthy, since when and why; exit code 2 when something is"),
            site + QStringList {u"all"_s, u"follow"_s},
            1,
            1},
        {u"events"_s,
            u"FILE [NAME]"_s,
            Text::tr("show what happened in the last week, of everything or of what has NAME in "
                     "its name"),
            site + QStringList {u"tail"_s, u"follow"_s},
            1,
            2},
        {u"logs"_s,
            u"FILE NAME"_s,
            Text::tr(
                "show the log of a machine's kernel, of MACHINE/SERVICE, or of a workload or pod"),
            site + QStringList {u"tail"_s, u"follow"_s, u"previous"_s},
            2,
            2},
        {u"top"_s,
            u"FILE [NAME]"_s,
            Text::tr("show what machines and pods use; with NAME, over the last day"),
            site + QStringList {u"all"_s, u"follow"_s},
            1,
            2},
        {u"restart"_s,
            u"FILE NAME"_s,
            Text::tr("drain and restart a machine, or roll out a workload anew"),
            mutating,
            2,
            2},
        {u"migrate"_s,
            u"FILE MACHINE HOST"_s,
            Text::tr("migrate a machine's VM to another host, and update the file"),
            mutating,
            3,
            3},
        {u"cordon"_s, u"FILE MACHINE"_s, Text::tr("keep new pods off a machine"), mutating, 2, 2},
        {u"drain"_s,
            u"FILE MACHINE"_s,
            Text::tr("cordon a machine and evict its pods"),
            mutating,
            2,
            2},
        {u"uncordon"_s,
            u"FILE MACHINE"_s,
            Text::tr("let pods onto a machine again"),
            mutating,
            2,
            2},
        {u"out-of-service"_s,
            u"FILE MACHINE"_s,
            Text::tr("have a dead machine let go of its pods and volumes"),
            mutating + QStringList {u"host-is-off"_s},
            2,
            2},
        {u"scale"_s,
            u"FILE WORKLOAD REPLICAS"_s,
            Text::tr("set the replicas of a Deployment or StatefulSet"),
            mutating,
            3,
            3},
        {u"shell"_s,
            u"FILE NAME [-- COMMAND...]"_s,
            Text::tr("run sh, or COMMAND, in a workload or pod; its exit code is ours"),
            {u"provider"_s, u"keys"_s},
            2,
            std::numeric_limits<int>::max()},
        {u"forward"_s,
            u"FILE NAME [[LOCAL:]PORT]"_s,
            Text::tr("forward a port of this computer to a workload or pod"),
            site,
            2,
            3},
        {u"kubeconfig"_s,
            u"FILE"_s,
            Text::tr(
                "print what kubectl needs to reach the cluster, as its administrator: a secret"),
            {u"provider"_s, u"keys"_s, u"out"_s},
            1,
            1},
        {u"talosconfig"_s,
            u"FILE"_s,
            Text::tr("print what talosctl needs to reach the machines: a secret"),
            {u"provider"_s, u"keys"_s, u"role"_s, u"hours"_s, u"out"_s},
            1,
            1},
        {u"adopt"_s,
            u"FILE MACHINE VMID"_s,
            Text::tr("make a VM that lost its marks, or was made by hand, a machine of the castle"),
            mutating,
            3,
            3},
        {u"snapshot"_s,
            u"FILE"_s,
            Text::tr("save an etcd snapshot beside the castle, encrypted for its operators"),
            site,
            1,
            1},
        {u"backup"_s,
            u"FILE [PVC]"_s,
            Text::tr("back up all volumes now, or the PVC NAMESPACE/NAME, and wait for the result"),
            site,
            1,
            2},
        {u"backups"_s, u"FILE"_s, Text::tr("list the backups of each volume"), site, 1, 1},
        {u"restore"_s,
            u"FILE CLAIM [WHEN]"_s,
            Text::tr(
                "take one volume back to a backup, named by its name or day; else to the newest"),
            mutating,
            2,
            3},
        {u"upkeep"_s,
            u"FILE"_s,
            Text::tr("do what is due, for cron: an etcd snapshot by schedule, the list of volumes, "
                     "renewing exported "
                     "configs"),
            site,
            1,
            1},
        {u"versions"_s,
            u"FILE"_s,
            Text::tr("ask the Image Factory for new releases of Talos, and show what the castle "
                     "can be upgraded to"),
            site,
            1,
            1},
        {u"recover"_s,
            u"FILE"_s,
            Text::tr("restore etcd after half or more of the control planes were lost"),
            mutating + QStringList {u"from"_s},
            1,
            1},
        {u"report"_s,
            u"FILE"_s,
            Text::tr("show, then write a redacted archive for a bug report"),
            mutating + QStringList {u"out"_s},
            1,
            1},
        {u"images list"_s,
            u"FILE"_s,
            Text::tr("list the Talos images that lie on the castle's storages"),
            site,
            1,
            1},
        {u"images add"_s,
            u"FILE [IMAGE]"_s,
            Text::tr("upload the Talos image from a file; without IMAGE, say which to fetch"),
            site,
            1,
            2},
        {u"images prune"_s,
            u"FILE"_s,
            Text::tr("delete those that this castle does not use"),
            mutating,
            1,
            1},
        {u"provider check"_s,
            u"FILE"_s,
            Text::tr("check the provider: on Proxmox VE the certificate, token, privileges and "
                     "storages; at AWS the identity, quota and dry runs"),
            site,
            1,
            1},
        {u"provider policy"_s,
            QString(),
            Text::tr("print the IAM policy that Castello needs at AWS"),
            none,
            0,
            0},
        {u"provider commands"_s,
            u"FILE [TOKEN]"_s,
            Text::tr("print what an administrator runs there to make a token with just the rights "
                     "needed"),
            {u"for"_s},
            1,
            2},
        {u"set"_s,
            u"FILE PATH VALUE"_s,
            Text::tr("change one value in a castle file and nothing else in it"),
            none,
            3,
            3},
        {u"new"_s,
            u"FILE"_s,
            Text::tr("write a castle with an identity of its own, from the sample or from another "
                     "castle"),
            {u"from"_s},
            1,
            1},
        {u"import"_s,
            u"[FILE...]"_s,
            Text::tr("make a castle of a living cluster, or of its files or folder: machine "
                     "configs, talhelper, topf, Terraform"),
            {u"provider"_s, u"keys"_s, u"out"_s, u"from-cluster"_s, u"json"_s},
            0,
            20'000},
        {u"secrets import"_s,
            u"FILE [SECRETS]"_s,
            Text::tr("take over the secrets of a cluster that lives: of its machines, a "
                     "secrets.yaml, a control plane's config or a Terraform state, also encrypted "
                     "by SOPS; - is standard input"),
            {u"provider"_s, u"keys"_s, u"from-cluster"_s},
            1,
            2},
        {u"secrets export"_s,
            u"FILE"_s,
            Text::tr("print the castle's Talos secrets in clear, as talosctl reads them"),
            {u"provider"_s, u"keys"_s},
            1,
            1},
        {u"identity new"_s,
            QString(),
            Text::tr("make the operator's age identity, keep it in the key store and print its "
                     "recipient"),
            {u"keys"_s},
            0,
            0},
        {u"identity show"_s,
            QString(),
            Text::tr("print the recipient of the operator's age identity"),
            {u"keys"_s},
            0,
            0},
        {u"identity cluster"_s,
            u"FILE"_s,
            Text::tr("make the age identity that the cluster gets, which opens encrypted workloads "
                     "and nothing else, and print its recipient"),
            {u"keys"_s},
            1,
            1},
        {u"deploy-key"_s,
            u"FILE"_s,
            Text::tr("print the key with which the cluster reads the workloads repository, to be "
                     "registered there"),
            {u"keys"_s},
            1,
            1},
        {u"renew"_s,
            u"FILE [CERTIFICATE]"_s,
            Text::tr("retry every failed certificate order now, or order one certificate, such as "
                     "blog/blog-tls"),
            {u"provider"_s, u"keys"_s, u"speed"_s},
            1,
            2},
        {u"flux reconcile"_s,
            u"FILE [PART]"_s,
            Text::tr("reconcile now, and wait until everything, or one part such as longhorn, is "
                     "in sync with Git"),
            site,
            1,
            2},
        {u"flux diff"_s,
            u"FILE [PART]"_s,
            Text::tr("show how the cluster differs from the workloads repository, and change "
                     "nothing; the exit code is 2 when it does"),
            site,
            1,
            2},
        {u"flux doctor"_s,
            u"FILE|FOLDER [PATH]"_s,
            Text::tr(
                "find cycles, races and needless waits in a castle's workloads repository, or in "
                "any Flux repository in FOLDER, and tell when each application will answer; PATH "
                "is one cluster's folder in it. The exit code is 2 with errors or warnings"),
            site,
            1,
            2},
        {u"flux suspend"_s,
            u"FILE [PART]"_s,
            Text::tr("suspend Flux for everything, or one part"),
            site,
            1,
            2},
        {u"flux resume"_s, u"FILE [PART]"_s, Text::tr("resume what was suspended"), site, 1, 2},
        {u"secret set"_s,
            u"NAME"_s,
            Text::tr("store a secret, read from the terminal or standard input"),
            {u"keys"_s},
            1,
            1},
        {u"secret allow"_s,
            u"NAME URL"_s,
            Text::tr("let castles send a provider's credentials to one more server"),
            {u"keys"_s},
            2,
            2},
        {u"secret remove"_s,
            u"NAME"_s,
            Text::tr("remove a secret from the key store"),
            {u"keys"_s},
            1,
            1},
        {u"lab status"_s, QString(), Text::tr("show the lab and what is in it"), {u"json"_s}, 0, 0},
        {u"lab reset"_s,
            u"[RELEASE]"_s,
            Text::tr("empty the lab; from now on it plays that release of Proxmox VE"),
            none,
            0,
            1},
        {u"lab exec"_s,
            u"-- COMMAND…"_s,
            Text::tr("run OpenTofu, or another program, with the lab in the place of the network"),
            none,
            1,
            std::numeric_limits<int>::max()},
        {u"lab aws"_s,
            u"HABIT VALUE"_s,
            Text::tr("change the lab's AWS: account ID, restriction NAME (or none), quota VCPUS, "
                     "sold-out TYPE (or none), requests PER-SECOND"),
            none,
            2,
            2},
        {u"lab push"_s,
            u"IMAGE:TAG"_s,
            Text::tr("add an image to the lab's registry, as a site's workflow would"),
            none,
            1,
            1},
        {u"lab stop"_s, QString(), Text::tr("stop the lab; its state is lost"), none, 0, 0},
        {u"lab add-vm"_s,
            u"VMID NAME [HOST]"_s,
            Text::tr("put a VM that is not ours into the lab"),
            none,
            2,
            3},
        {u"lab clone-vm"_s,
            u"VMID NEWID [NAME]"_s,
            Text::tr("clone a VM in the lab by hand, with its tags and description"),
            none,
            2,
            3},
        {u"lab outage"_s,
            u"HOST [SECONDS]"_s,
            Text::tr(
                "cut a host's power, for two minutes or so many seconds of the lab's time; 0 is "
                "for good"),
            none,
            1,
            2},
        {u"lab mishap"_s,
            u"KIND [SUBJECT]"_s,
            Text::tr("let something go wrong in the lab's clusters, full-disk for example; none "
                     "ends it"),
            none,
            1,
            2},
    };
}

QString column(const QString &text)
{
    return text.leftJustified(31);
}

} // namespace

const QList<CommandHelp> &commandHelp()
{
    static const QList<CommandHelp> commands = [] {
        QList<CommandHelp> all = makeCommandHelp();
        for (CommandHelp &command : all) {
            command.options.append(u"verbose"_s);
        }
        return all;
    }();
    return commands;
}

const CommandHelp *findCommand(const QStringList &words)
{
    for (const int length : {2, 1}) {
        const QString name = words.mid(0, length).join(u' ');
        const auto it = std::ranges::find(commandHelp(), name, &CommandHelp::name);
        if (words.size() >= length && it != commandHelp().end()) {
            return &*it;
        }
    }
    return nullptr;
}

QList<CommandHelp> commandsOfGroup(const QString &word)
{
    QList<CommandHelp> commands;
    for (const CommandHelp &command : commandHelp()) {
        if (command.name.startsWith(word + u' ')) {
            commands.append(command);
        }
    }
    return commands;
}

QList<OptionHelp> optionsOf(const CommandHelp &command)
{
    QList<OptionHelp> options = optionHelp();
    options.removeIf(
        [&command](const OptionHelp &option) { return !command.options.contains(option.name); });
    return options;
}

QString optionUsage(const OptionHelp &option)
{
    return u"--%1 %2"_s.arg(option.name, option.value).trimmed();
}

QString usageOf(const CommandHelp &command)
{
    QString usage = u"castello %1 %2"_s.arg(command.name, command.synopsis).trimmed();
    for (const OptionHelp &option : optionsOf(command)) {
        usage += u" [%1]"_s.arg(optionUsage(option));
    }
    return usage;
}

QString commandText(const CommandHelp &command)
{
    QString text = u"%1\n\n%2\n"_s.arg(usageOf(command), command.description);
    for (const OptionHelp &option : optionsOf(command)) {
        text += u"\n  %1 %2"_s.arg(column(optionUsage(option)), option.description);
    }
    return text;
}

QString commandList(const QList<CommandHelp> &commands)
{
    QString text;
    for (const CommandHelp &command : commands) {
        const QString form = u"%1 %2"_s.arg(command.name, command.synopsis).trimmed();
        text += u"  %1 %2\n"_s.arg(column(form), command.description);
    }
    return text;
}

QString ruleList()
{
    QString text;
    for (const RuleInfo &rule : ruleCatalogue()) {
        const QString severity = rule.severity == Severity::Error
            ? Text::tr("error", "severity of a rule")
            : Text::tr("warning", "severity of a rule");
        text += u"  %1 %2 %3 (%4)\n"_s.arg(
            rule.id.leftJustified(27), severity.leftJustified(8), rule.finds, rule.source);
    }
    return text;
}

QString usageText()
{
    QString text
        = Text::tr("Castello %1: Talos Linux clusters on Proxmox VE, from one file and back."
                   "\n\nUsage: castello [FILE] opens the window, castello COMMAND works "
                   "without one:\n\n")
              .arg(QStringLiteral(CASTELLO_VERSION));
    text += commandList(commandHelp());
    text += Text::tr("\n“castello help COMMAND” tells its options, “castello help rules” what a "
                     "castle is checked for.\n"
                     "Exit codes: 0 done or no change, 1 error, 2 the plan has changes.\n");
    return text;
}

} // namespace castello::cli
