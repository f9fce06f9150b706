// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/counterparts.h"

#include "model/base/remedy.h"
#include "model/base/text.h"

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct Counterpart
{
    QStringView id;
    QStringView commands; ///< separated by commas
};

constexpr auto kCounterparts = std::to_array<Counterpart>({
    {u"castle.connect.aws", u"provider policy"},
    {u"castle.connect", u"provider commands"},
    {u"castle.images", u"images list,images prune,images add"},
    {u"castle.kubeconfig", u"kubeconfig"},
    {u"castle.port", u"port"},
    {u"castle.setup", u"provider check,deploy-key,identity new,identity show,identity cluster"},
    {u"castle.snapshot", u"snapshot"},
    {u"castle.talosconfig", u"talosconfig"},
    {u"castle.validate", u"validate"},
    {u"castle.versions", u"versions"},
    {u"cluster.adopt", u"adopt"},
    {u"cluster.backup", u"backup"},
    {u"cluster.cordon", u"cordon"},
    {u"cluster.drain", u"drain"},
    {u"cluster.migrate", u"migrate"},
    {u"cluster.open", u"forward"},
    {u"cluster.outOfService", u"out-of-service"},
    {u"cluster.recover", u"recover"},
    {u"cluster.restart", u"restart"},
    {u"cluster.restore", u"backups,restore"},
    {u"cluster.leftVolumes", u"volumes list,volumes attach,volumes delete"},
    {u"cluster.scale", u"scale"},
    {u"cluster.shell", u"shell"},
    {u"cluster.uncordon", u"uncordon"},
    {u"cluster.upkeep", u"upkeep"},
    {u"diagram.export", u"diagram"},
    {u"file.exportTofu", u"export tofu"},
    {u"file.generate", u"generate"},
    {u"file.import", u"import"},
    {u"file.new", u"new"},
    {u"flux.compare", u"flux diff"},
    {u"flux.doctor", u"flux doctor"},
    {u"cluster.renew", u"renew"},
    {u"flux.reconcile", u"flux reconcile"},
    {u"flux.resume", u"flux resume"},
    {u"flux.suspend", u"flux suspend"},
    {u"go.drills", u"lab outage,lab mishap"},
    {u"go.events", u"events"},
    {u"go.health", u"status,health"},
    {u"go.inspector", u"set"},
    {u"go.logs", u"logs"},
    {u"go.usage", u"top"},
    {u"help.report", u"report"},
    {u"run.deploy", u"deploy,rehearse"},
    {u"run.destroy", u"destroy"},
    {u"run.move", u"move"},
    {u"run.plan", u"plan"},
    {u"run.resetLab", u"lab reset"},
    {u"secret.allow", u"secret allow"},
    {u"secret.import", u"secrets import"},
    {u"secret.remove", u"secret remove"},
    {u"secret.set", u"secret set"},
});

} // namespace

QString counterpartOf(const QString &command)
{
    for (const auto &[id, commands] : kCounterparts) {
        if (commands.split(u',').contains(command)) {
            return id.toString();
        }
    }
    return {};
}

QString counterpartOf(const SuggestedCommand &command)
{
    if (command.kind == Suggestion::RecoverFromSnapshot) {
        return u"cluster.recoverFrom"_s;
    }
    const QStringList words = command.words();
    const QString id = counterpartOf(words.first());
    return id.isEmpty() ? counterpartOf(words.first(2).join(u' ')) : id;
}

QStringList searchWordsOf(const QString &id)
{
    QString words;
    if (id == u"castle.setup") {
        words = Text::tr(
            "setup,set up,token,secret,credentials,age key,deploy key,git,ssh", "search words");
    } else if (id.startsWith(u"castle.connect") || id == u"secret.set") {
        words = Text::tr("token,password,credentials,keys", "search words");
    } else if (id == u"castle.versions") {
        words = Text::tr("upgrade,update", "search words");
    } else if (id == u"mode.code") {
        words = Text::tr("changed,changed files,changes,diff,yaml,generated", "search words");
    } else if (id == u"run.plan") {
        words = Text::tr("impact,check the impact,reboots", "search words");
    } else if (id == u"edit.delete") {
        words = Text::tr("remove", "search words");
    } else if (id == u"go.drills") {
        words = Text::tr("power,power failure,power cut,outage,crash", "search words");
    } else if (id == u"castle.snapshot") {
        words = u"backup"_s;
    }
    const auto row = std::ranges::find(kCounterparts, QStringView(id), &Counterpart::id);
    return (words + u',' + (row == kCounterparts.end() ? QString() : row->commands.toString()))
        .split(u',', Qt::SkipEmptyParts);
}

} // namespace castello
