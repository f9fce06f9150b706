// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/remedy.h"

#include "model/base/shellword.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct CommandForm
{
    Suggestion kind;
    const char *name;
    const char *arguments = ""; ///< placeholders for the positional arguments after the file
    const char *options = "";
    bool takesProvider = true;
};

constexpr auto kCommandForms = std::to_array<CommandForm>({
    {Suggestion::AddImage, "images add"},
    {Suggestion::Adopt, "adopt", "MACHINE VM"},
    {Suggestion::AttachVolume, "volumes attach", "VOLUME PVC"},
    {Suggestion::Backup, "backup"},
    {Suggestion::Backups, "backups"},
    {Suggestion::Deploy, "deploy"},
    {Suggestion::DeployKey, "deploy-key", "", "", false},
    {Suggestion::Destroy, "destroy"},
    {Suggestion::DestroyWithoutData, "destroy", "", "--without-data"},
    {Suggestion::Events, "events"},
    {Suggestion::FluxDoctor, "flux doctor"},
    {Suggestion::FluxReconcile, "flux reconcile"},
    {Suggestion::FluxResume, "flux resume"},
    {Suggestion::Health, "health"},
    {Suggestion::HealthOfAll, "health", "", "--all"},
    {Suggestion::Kubeconfig, "kubeconfig"},
    {Suggestion::ListVolumes, "volumes list"},
    {Suggestion::Logs, "logs", "NAME"},
    {Suggestion::NewClusterIdentity, "identity cluster", "", "", false},
    {Suggestion::OutOfService, "out-of-service", "MACHINE"},
    {Suggestion::Plan, "plan"},
    {Suggestion::PreviousLogs, "logs", "NAME", "--previous"},
    {Suggestion::Recover, "recover"},
    {Suggestion::RecoverFromSnapshot, "recover", "", "--from SNAPSHOT"},
    {Suggestion::RenewCertificate, "renew", "CERTIFICATE"},
    {Suggestion::ResolveConflicts, "deploy", "", "--resolve castle"},
    {Suggestion::Restart, "restart", "NAME"},
    {Suggestion::Restore, "restore", "PVC BACKUP"},
    {Suggestion::Scale, "scale", "WORKLOAD REPLICAS"},
    {Suggestion::Status, "status"},
    {Suggestion::Top, "top"},
    {Suggestion::TopOfAll, "top", "", "--all"},
    {Suggestion::Uncordon, "uncordon", "MACHINE"},
    {Suggestion::Upkeep, "upkeep"},
});
static_assert(kCommandForms.size() == std::size_t(Suggestion::Count));

QStringList wordsIn(const char *text)
{
    return QString::fromLatin1(text).split(u' ', Qt::SkipEmptyParts);
}

} // namespace

QStringList SuggestedCommand::words() const
{
    const CommandForm &form = *std::ranges::find(kCommandForms, kind, &CommandForm::kind);
    QStringList options = wordsIn(form.options);
    if (form.takesProvider && !scope.provider.isEmpty()) {
        options << u"--provider"_s << scope.provider;
    }
    if (!scope.keys.isEmpty()) {
        options << u"--keys"_s << scope.keys;
    }
    const QStringList positional = QStringList {scope.file.isEmpty() ? u"FILE"_s : scope.file}
        + arguments + wordsIn(form.arguments).mid(arguments.size());
    // A name from a castle or a cluster must not be read as an option.
    const bool looksLikeOption
        = std::ranges::any_of(positional, [](const QString &it) { return it.startsWith(u'-'); });
    return wordsIn(form.name)
        + (looksLikeOption ? options + QStringList {u"--"_s} + positional : positional + options);
}

QString SuggestedCommand::toString() const
{
    QString line = u"castello"_s;
    for (const QString &word : words()) {
        line += u' ' + localShellWord(word);
    }
    return line;
}

Remedy::Remedy(QString advice, std::optional<SuggestedCommand> suggested)
    : text(std::move(advice))
    , command(std::move(suggested))
{ }

QString Remedy::toString() const
{
    return command ? u"%1: “%2”"_s.arg(text, command->toString()) : text;
}

QString Remedy::after(const QString &problem) const
{
    if (text.isEmpty()) {
        return problem;
    }
    return problem + (problem.endsWith(u'.') ? u" "_s : u". "_s) + toString();
}

Note::Note(QString information, Remedy advice)
    : text(std::move(information))
    , remedy(std::move(advice))
{ }

} // namespace castello
