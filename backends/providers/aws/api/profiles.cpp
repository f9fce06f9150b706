// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/profiles.h"

#include "model/base/text.h"

#include <QMap>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

#ifdef Q_OS_WIN
constexpr bool kBackslashEscapes = false;
#else
constexpr bool kBackslashEscapes = true;
#endif

/// By key in lower case; the values lie in the file's Secret.
using ProfileSection = QMap<QByteArray, QByteArrayView>;

enum class ProfileFile { Credentials, Config };

bool isHeadOf(QByteArrayView head, const QString &profile, ProfileFile file)
{
    const QString text = QString::fromUtf8(head);
    if (file == ProfileFile::Credentials || text == u"default") {
        return text == profile;
    }
    return splitWords(text) == QStringList {u"profile"_s, profile};
}

std::optional<ProfileSection> sectionOf(
    QByteArrayView text, const QString &profile, ProfileFile file)
{
    std::optional<ProfileSection> section;
    bool isInside = false;
    std::optional<qsizetype> keyIndent; // lines that are indented further belong to that key
    text = text.startsWith("\xef\xbb\xbf") ? text.sliced(3) : text;
    while (!text.isEmpty()) {
        const qsizetype end = text.contains('\n') ? text.indexOf('\n') + 1 : text.size();
        const QByteArrayView line = text.first(end).trimmed();
        const qsizetype indent = line.isEmpty() ? 0 : line.data() - text.data();
        text = text.sliced(end);
        if (line.isEmpty() || line.startsWith('#') || line.startsWith(';')
            || (keyIndent && indent > *keyIndent)) {
            continue;
        }
        if (line.startsWith('[')) {
            const qsizetype close = line.indexOf(']');
            isInside = close > 0 && isHeadOf(line.sliced(1, close - 1), profile, file);
            keyIndent.reset();
            if (isInside && !section) {
                section.emplace();
            }
            continue;
        }
        keyIndent = indent;
        const qsizetype sign = std::ranges::find_if(line, [](char c) {
            return c == '=' || c == ':';
        }) - line.begin();
        if (isInside && sign < line.size()) {
            section->insert(line.first(sign).trimmed().toByteArray().toLower(),
                line.sliced(sign + 1).trimmed());
        }
    }
    return section;
}

Result<Profile> plainKeysOf(const ProfileSection &section, const QString &name)
{
    const AccessKeys keys {section.value("aws_access_key_id").toByteArray(),
        Secret(section.value("aws_secret_access_key").toByteArray()),
        Secret(section.value("aws_session_token").toByteArray())};
    if (!keys.isPlausible()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The keys of the AWS profile “%1” are incomplete or invalid; enter them again "
                     "with: aws configure")
                .arg(name));
    }
    return keys;
}

Result<Profile> commandOf(QByteArrayView line, const QString &name)
{
    const auto words = splitWords(QString::fromUtf8(line));
    if (!words || words->isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The credential_process of the AWS profile “%1” is empty or has an unclosed "
                     "quote; correct it.")
                .arg(name));
    }
    return KeyCommand {*words};
}

NeedsAwsCli::Login loginOf(const ProfileSection &section)
{
    using enum NeedsAwsCli::Login;
    if (section.contains("mfa_serial")) {
        return Mfa;
    }
    if (section.contains("sso_session") || section.contains("sso_start_url")) {
        return SingleSignOn;
    }
    return section.contains("login_session") ? Console : Other;
}

} // namespace

Result<Profile> findProfile(const ProfileFiles &files, const QString &name)
{
    const auto own = sectionOf(files.credentials.reveal(), name, ProfileFile::Credentials);
    const auto config = sectionOf(files.config.reveal(), name, ProfileFile::Config);
    if (!own && !config) {
        return failure(ErrorCode::NotFound,
            Text::tr("There is no AWS profile “%1”; create it with “aws configure”, or set the "
                     "provider's credentials to an entry in the key store.")
                .arg(name));
    }
    ProfileSection all = config.value_or(ProfileSection());
    all.insert(own.value_or(ProfileSection()));
    // Keys beside a role are those that assume it, and may be of another account.
    if (all.contains("role_arn") || all.contains("sso_account_id")) {
        return NeedsAwsCli {loginOf(all)};
    }
    if (own && own->contains("aws_access_key_id")) {
        return plainKeysOf(*own, name);
    }
    if (all.contains("credential_process")) {
        return commandOf(all.value("credential_process"), name);
    }
    if (config && config->contains("aws_access_key_id")) {
        return plainKeysOf(*config, name);
    }
    return NeedsAwsCli {loginOf(all)};
}

std::optional<QStringList> splitWords(QStringView command)
{
    QStringList words;
    bool isInWord = false;
    QChar quote;
    for (qsizetype i = 0; i < command.size(); ++i) {
        const QChar c = command[i];
        if (quote.isNull() && c.isSpace()) {
            isInWord = false;
            continue;
        }
        if (!std::exchange(isInWord, true)) {
            words.append(QString());
        }
        const QChar next = i + 1 < command.size() ? command[i + 1] : QChar();
        const bool canBeEscaped
            = quote.isNull() ? !next.isNull() : quote == u'"' && (next == u'"' || next == u'\\');
        if (kBackslashEscapes && c == u'\\' && canBeEscaped) {
            words.last() += command[++i];
        } else if (quote.isNull() && (c == u'"' || c == u'\'')) {
            quote = c;
        } else if (!quote.isNull() && c == quote) {
            quote = QChar();
        } else {
            words.last() += c;
        }
    }
    return quote.isNull() ? std::optional(words) : std::nullopt;
}

} // namespace castello::aws
