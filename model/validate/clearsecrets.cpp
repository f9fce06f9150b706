// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/clearsecrets.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <array>

namespace castello {

namespace {

struct Pattern
{
    const char *what; ///< translated when shown
    QRegularExpression form;
};

// Every repetition is bounded, so that a line of a million letters costs no more than its length.
const std::array<Pattern, 7> &patterns()
{
    using enum QRegularExpression::PatternOption;
    static const std::array<Pattern, 7> list {{
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "a private key"),
            QRegularExpression(QStringLiteral("-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY"))},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "an age identity"),
            QRegularExpression(QStringLiteral("AGE-SECRET-KEY-(PQ-)?1"), CaseInsensitiveOption)},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "a Proxmox API token"),
            QRegularExpression(QStringLiteral(
                R"(![\w.-]{1,64}=[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})"))},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "an access token"),
            QRegularExpression(QStringLiteral(
                R"(\b(gh[pousr]_[A-Za-z0-9]{20,}|github_pat_\w{20,}|glpat-[\w-]{16,}|tskey-[\w-]{20,}))"))},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "an AWS access key"),
            QRegularExpression(QStringLiteral(R"(\b(AKIA|ASIA)[A-Z0-9]{16}:[\w/+]{40})"))},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "a password in a URL"),
            QRegularExpression(QStringLiteral(R"(://[^\s/:@]{1,255}:[^\s/@]{1,255}@)"))},
        {QT_TRANSLATE_NOOP("castello::ClearSecrets", "a secret"),
            QRegularExpression(
                QStringLiteral(
                    R"((?:^|[\s{,"'])(?:password|passwd|passphrase|token|api[_-]?token|token[_-]?secret|secret|private[_-]?key|api[_-]?key)["']?\s*:[ \t]+["']?(?!\$\(secret:|env-[a-z0-9-]+(?:[\s,}"']|$))[^\s#"'{\[])"),
                CaseInsensitiveOption)},
    }};
    return list;
}

} // namespace

QList<Diagnostic> findClearSecrets(QByteArrayView text)
{
    QList<Diagnostic> findings;
    const QStringList lines = QString::fromUtf8(text).split(u'\n');
    for (qsizetype line = 0; line < lines.size(); ++line) {
        for (const Pattern &pattern : patterns()) {
            const QRegularExpressionMatch match = pattern.form.match(lines.at(line));
            if (!match.hasMatch()) {
                continue;
            }
            const QString what
                = QCoreApplication::translate("castello::ClearSecrets", pattern.what);
            findings.append({Severity::Error,
                QStringLiteral("secret-in-clear"),
                {},
                {int(line) + 1, int(match.capturedStart()) + 1},
                QCoreApplication::translate(
                    "castello::ClearSecrets", "There seems to be %1 in plaintext here; remove it")
                    .arg(what),
                QCoreApplication::translate("castello::ClearSecrets",
                    "Castle files are committed to Git. Store secrets in the key store, and use "
                    "the name of the entry here. A secret that was committed must be replaced. In "
                    "a patch, use $(secret:patch-NAME)."),
                {}});
            break; // one finding a line says enough
        }
    }
    return findings;
}

QString withoutClearSecrets(QString text)
{
    static const QString mark = QStringLiteral("<redacted>");
    static const QRegularExpression key(QStringLiteral(
        R"((?s)-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY.*?(?:-----END [A-Z0-9 ]{0,60}-----|\z))"));
    // PEM as base64, JSON web tokens, join tokens, and what logs write behind a name.
    static const QRegularExpression value(QStringLiteral(
        R"(LS0tLS1CRUdJT[\w+/=]+|\beyJ[\w-]{8,}\.[\w.-]+|\b[a-z0-9]{6}\.[a-z0-9]{16}\b|(?i:(?:token|secret|password|key)(?:=|":)|authorization: \w+ |bearer )\K[^\s,]+)"));
    QStringList lines = text.replace(key, mark).replace(value, mark).split(u'\n');
    for (const Diagnostic &finding : findClearSecrets(text.toUtf8())) {
        QString &line = lines[finding.position.line - 1];
        const auto isClean = [&line] { return findClearSecrets(line.toUtf8()).isEmpty(); };
        line.truncate(finding.position.column - 1);
        line = isClean() ? line + mark : mark;
    }
    return lines.join(u'\n');
}

} // namespace castello
