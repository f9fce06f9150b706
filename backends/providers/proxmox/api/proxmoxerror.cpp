// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxerror.h"

#include "model/base/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace castello {

namespace {

/// What the server said: its sentence, and what it holds against single parameters.
constexpr QLatin1StringView kCannotLink("Linked clone feature is not supported");

struct Words
{
    QString sentence;
    QMap<QString, QString> fields;

    [[nodiscard]] QString all() const
    {
        QStringList parts;
        if (fields.isEmpty() || sentence != QStringLiteral("Parameter verification failed.")) {
            parts << sentence;
        }
        for (const auto &[field, text] : fields.asKeyValueRange()) {
            parts << field + QStringLiteral(": ") + text;
        }
        return parts.join(QStringLiteral("; "));
    }
};

// The body has all lines of a message, the reason phrase the first one; old servers have only the
// latter.
Words wordsOf(const HttpResponse &response)
{
    const QJsonObject body = QJsonDocument::fromJson(response.body).object();
    Words words {body.value(QLatin1StringView("message")).toString().trimmed(), {}};
    if (words.sentence.isEmpty()) {
        words.sentence = response.reason;
    }
    const QJsonObject fields = body.value(QLatin1StringView("errors")).toObject();
    for (auto field = fields.begin(); field != fields.end(); ++field) {
        words.fields.insert(field.key(), field.value().toString().trimmed());
    }
    return words;
}

/// What is advised takes no right from anybody, and gives no more than is needed.
Error explainForbidden(const QString &sentence)
{
    static const QRegularExpression place(QStringLiteral("\\((/[^,]*), ([^)]+)\\)"));
    // Source: pve-guest-common 6.0 PVE::GuestHelpers::assert_tag_permissions.
    static const QRegularExpression tag(QStringLiteral("for modifying tag '([^']*)'"));
    const auto match = place.match(sentence);
    const auto tagged = tag.match(sentence);
    const QString message = tagged.hasMatch()
        ? Text::tr("The Proxmox datacenter restricts tags, and “%1” is not allowed. As an "
                   "administrator, add the tag under Datacenter, Options, User Tag Access, or set "
                   "that option to “free”.")
              .arg(tagged.captured(1))
        : match.hasMatch()
        ? Text::tr("The token lacks the privilege %2 on %1. “castello provider check” prints the "
                   "commands that grant the privileges that a deploy needs. If you grant it by "
                   "hand, grant it to the token; grant it to the token's user only if that user is "
                   "dedicated to Castello.")
              .arg(match.captured(1), match.captured(2))
        : Text::tr("The token lacks a privilege for this operation; “castello provider check” "
                   "shows which one is missing and how to grant it.");
    return {ErrorCode::PermissionDenied, message, sentence, {}};
}

bool namesLockTimeout(const QString &text)
{
    static const QRegularExpression signature(
        QStringLiteral("can't lock file '[^']*' - got timeout|got lock request timeout"));
    return signature.match(text).hasMatch();
}

// Without quorum, pmxcfs makes /etc/pve read-only. Source: recorded on Proxmox VE 9.2.11.
bool namesLostQuorum(const QString &text)
{
    static const QRegularExpression signature(
        QStringLiteral("no quorum|unable to open file '/etc/pve/[^']*' - Permission denied"));
    return signature.match(text).hasMatch();
}

// By what stood in the sources and in the recordings; the texts have been the same for years.
Error explainSentence(const QString &sentence)
{
    static const QRegularExpression locked(QStringLiteral("VM is locked \\(([a-z-]+)\\)"));
    const auto has = [&sentence](QLatin1StringView words) { return sentence.contains(words); };
    const auto error = [&sentence](ErrorCode code, const QString &message) {
        return Error {code, message, sentence, {}};
    };
    if (const auto match = locked.match(sentence); match.hasMatch()) {
        return error(ErrorCode::Conflict,
            Text::tr("The VM is locked (%1); wait until the lock is released, or ask an "
                     "administrator to unlock the VM.")
                .arg(match.captured(1)));
    }
    if (namesLockTimeout(sentence)) {
        return error(ErrorCode::Conflict,
            Text::tr(
                "Another task is using the VM or the storage; try again when it has finished."));
    }
    if (has(QLatin1StringView("file change by other user"))) {
        return error(ErrorCode::Conflict,
            Text::tr(
                "The VM's configuration was changed in the meantime; check it and try again."));
    }
    if (has(QLatin1StringView("already exists"))) {
        return error(ErrorCode::Conflict,
            Text::tr("The resource that Castello tried to create already exists in Proxmox; check "
                     "who owns it."));
    }
    if (has(kCannotLink)) {
        return error(ErrorCode::InvalidInput,
            Text::tr("The template's storage does not support linked clones; set “linkedClone: "
                     "false”, or move the template's disk to another storage."));
    }
    if (has(QLatin1StringView("already running"))) {
        return error(ErrorCode::Conflict, Text::tr("The VM is already running."));
    }
    if (has(QLatin1StringView("is running - destroy failed"))
        || has(QLatin1StringView("protection mode enabled"))
        || has(QLatin1StringView("still in use"))) {
        return error(ErrorCode::Conflict,
            Text::tr("Proxmox cannot delete the VM or volume while it is running, protected or in "
                     "use."));
    }
    if (has(QLatin1StringView("hostname lookup"))) {
        return error(ErrorCode::NotFound,
            Text::tr("The Proxmox server has no host with that name; correct the name in the "
                     "castle file."));
    }
    if (has(QLatin1StringView("does not exist")) || has(QLatin1StringView("no such task"))) {
        return error(ErrorCode::NotFound,
            Text::tr("The requested resource does not exist on the Proxmox server."));
    }
    if (has(QLatin1StringView("got no worker upid"))) {
        return error(ErrorCode::Conflict, Text::tr("Proxmox could not start a task; try again."));
    }
    if (namesLostQuorum(sentence)) {
        return error(ErrorCode::Unreachable,
            Text::tr("The Proxmox cluster has no quorum and accepts no changes; bring enough of "
                     "its hosts back online."));
    }
    if (has(QLatin1StringView("No space left on device"))
        || has(QLatin1StringView("Insufficient free space"))
        || has(QLatin1StringView("out of space"))
        || has(QLatin1StringView("download failed: exit code 3"))) { // wget could not write
        return error(ErrorCode::Conflict,
            Text::tr("The storage is full; free some space on it and run again."));
    }
    if (sentence == QLatin1StringView("unexpected status")) {
        return error(ErrorCode::UnknownOutcome,
            Text::tr("The Proxmox task was interrupted, for example by a restart of the host, so "
                     "its result is unknown. Run again to continue."));
    }
    return error(ErrorCode::Unexpected, Text::tr("Proxmox reported an error: %1").arg(sentence));
}

Error explainRefusedValue(const Words &words)
{
    const Error byWords = explainSentence(words.all());
    if (byWords.code != ErrorCode::Unexpected) {
        return byWords;
    }
    return {ErrorCode::InvalidInput,
        Text::tr("Proxmox refused a value: %1").arg(words.all()),
        words.all(),
        {}};
}

} // namespace

Error explainProxmoxAnswer(const HttpResponse &response, const QString &server, bool isRead)
{
    const Words words = wordsOf(response);
    if (response.status == 401) {
        return {ErrorCode::PermissionDenied,
            Text::tr("The token was refused by %1; check that it is complete "
                     "(USER@REALM!ID=SECRET), exists and has not expired.")
                .arg(server),
            words.sentence,
            {}};
    }
    if (response.status == 403) {
        return explainForbidden(words.sentence);
    }
    if (response.status == 400) {
        return explainRefusedValue(words);
    }
    if (response.status == 595) {
        return {ErrorCode::Unreachable,
            Text::tr("%1 cannot reach the Proxmox host that must handle this request; check that "
                     "the host is up.")
                .arg(server),
            words.sentence,
            {}};
    }
    if (response.status > 595) {
        return {isRead ? ErrorCode::Unreachable : ErrorCode::UnknownOutcome,
            Text::tr("%1 forwarded the request to another host and got no response; check whether "
                     "the operation was carried out.")
                .arg(server),
            words.sentence,
            {}};
    }
    return explainSentence(words.all());
}

bool saysCannotLink(const Error &error)
{
    return error.detail.contains(kCannotLink);
}

bool saysNoQuorum(const Error &error)
{
    return namesLostQuorum(error.detail);
}

// Source: pve-common PVE::Tools::download_file_from_url.
bool saysCannotFetch(const Error &error)
{
    const QLatin1StringView words("download failed");
    return error.detail.contains(words) || error.message.contains(words);
}

bool isLockTimeout(const Error &error)
{
    return error.code == ErrorCode::Conflict && namesLockTimeout(error.detail);
}

bool wasOvertaken(const Error &error)
{
    static const QRegularExpression signature(
        QStringLiteral("VM \\d+ already running|Configuration file '[^']*' does not exist"
                       "|file change by other user|got no worker upid"));
    return signature.match(error.detail).hasMatch();
}

Error explainTaskFailure(const Upid &task, const QString &exitStatus, const QStringList &log)
{
    Error error = exitStatus.contains(QLatin1StringView("Permission check failed"))
        ? explainForbidden(exitStatus)
        : explainSentence(exitStatus);
    if (!log.isEmpty()) {
        error.detail = log.join(QStringLiteral("; "));
    }
    if (error.code == ErrorCode::Unreachable) { // without quorum: over all the same
        error.code = ErrorCode::Conflict;
    }
    return std::move(error).within(Text::tr("Proxmox task %1 %2").arg(task.type, task.id));
}

} // namespace castello
