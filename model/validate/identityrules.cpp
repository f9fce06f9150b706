// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/validate/acmenames.h"
#include "model/validate/rules.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>
#include <QUrl>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kLongestLabel = 63; ///< RFC 1123
constexpr qsizetype kLongestOrdinal = 4; ///< `-500`

/// `ssh://git@host/path` for what git also accepts as `git@host:path`; empty for anything else.
QString sshFormOf(const QString &remote)
{
    static const QRegularExpression form(
        uR"(\A(?|([\w.-]+@[\w.-]+)|ssh://([\w.@-]+)):(?!//)/?(\S+)\z)"_s);
    const QRegularExpressionMatch match = form.match(remote);
    return match.hasMatch() ? u"ssh://%1/%2"_s.arg(match.captured(1), match.captured(2))
                            : QString();
}

/// Source: git-check-ref-format(1).
void checkBranch(const QString &key, const QString &branch, Findings &findings)
{
    static const QRegularExpression wrong(
        uR"([\x00-\x20\x7f~^:?*[\\]|\.\.|@\{|//|(?:\A|/)\.|\.lock(?:/|\z)|\A[-/]|[./]\z|\A@?\z)"_s);
    if (wrong.match(branch).hasMatch()) {
        findings.error("git-branch",
            {u"gitops"_s, key, u"branch"_s},
            Text::tr("“%1” is not a valid name of a Git branch").arg(branch),
            Text::tr("Write a branch name without spaces and without “..”, such as main."));
    }
}

void checkEntryName(const QString &entry, const QStringList &path, Findings &findings)
{
    if (isReservedEntry(entry)) {
        findings.error("credentials-reserved",
            path,
            Text::tr(
                "Key store entries such as “%1” are reserved for backups, alerts and applications")
                .arg(entry),
            Text::tr("Store the token under another name in the key store. If you did not write "
                     "this castle, do not trust it."));
    }
}

/// These names appear in commands, comments and paths.
void checkKeyName(const QString &section, const QString &key, Findings &findings)
{
    static const QRegularExpression wrong(uR"([\p{Cc}\p{Cf}\p{Zl}\p{Zp}/\\]|\A\.*\z)"_s);
    if (wrong.match(key).hasMatch()) {
        findings.error("name-form",
            {section, key},
            Text::tr(
                "The name of a provider or network cannot contain slashes or control characters"),
            Text::tr("Give the provider or network a name such as home or lan."));
    }
}

void checkRemote(const QString &key, const GitRepository &repository, Findings &findings)
{
    static const QRegularExpression form(uR"(\A(?:ssh|https)://[^\s/]+/\S+\z)"_s);
    checkBranch(key, repository.branch, findings);
    checkEntryName(repository.credentials, {u"gitops"_s, key, u"credentials"_s}, findings);
    const QUrl url(repository.remote);
    const bool hasSecret
        = !url.password().isEmpty() || (url.scheme() == u"https" && !url.userName().isEmpty());
    if (hasSecret) { // which would be written into Git with it
        findings.error("git-remote",
            {u"gitops"_s, key, u"remote"_s},
            Text::tr("This remote URL contains a password or token in plaintext"),
            Text::tr("Remove the password or token from the URL and revoke it. Store a new one "
                     "with “castello secret set NAME”, and set credentials to that name."));
        return;
    }
    if (form.match(repository.remote).hasMatch() && url.isValid()) {
        if (repository.remote.contains(kExampleGitHost)) {
            findings.warning("git-remote-example",
                {u"gitops"_s, key, u"remote"_s},
                Text::tr("This remote is an example; enter the address of your own repository"));
        }
        return;
    }
    const QString corrected = sshFormOf(repository.remote);
    std::optional<DocumentChange> fix;
    if (!corrected.isEmpty()) {
        fix = DocumentChange {Text::tr("Set the value to %1").arg(corrected),
            {{u"gitops.%1.remote"_s.arg(key), corrected}}};
    }
    findings.error("git-remote",
        {u"gitops"_s, key, u"remote"_s},
        corrected.isEmpty() ? Text::tr("Flux cannot use this remote; use an ssh:// or https:// URL")
                            : Text::tr("Flux needs the remote as a URL: use %1").arg(corrected),
        {},
        fix);
}

void checkGitFolder(const QString &path, Findings &findings)
{
    const QString clean = QDir::cleanPath(path);
    if (!path.isEmpty()
        && (clean.startsWith(u'/') || clean == u"." || (clean + u'/').startsWith("../"_L1)
            || clean.split(u'/').contains(u".git", Qt::CaseInsensitive))) {
        findings.error("git-folder",
            {u"gitops"_s, u"workloads"_s, u"path"_s},
            Text::tr("“%1” is not a folder inside the repository").arg(path),
            Text::tr("Use a path relative to the repository root, such as clusters/home."));
    }
}

/// Only the form: bech32 with its checksum is for who encrypts. The text is not shown, because it
/// may be an identity that was pasted by mistake.
void checkRecipient(const QString &recipient, const QStringList &path, Findings &findings)
{
    static const QRegularExpression form(
        uR"(\A(age1[02-9ac-hj-np-z]{58}|age1pq1[02-9ac-hj-np-z]{1952}|ssh-(ed25519|rsa) AAAA[A-Za-z0-9+/=]{64,}( [^,\s]+)*)\z)"_s);
    if (!form.match(recipient).hasMatch()) {
        findings.error("age-recipient",
            path,
            Text::tr("This is not a valid age recipient (public key); paste a complete recipient "
                     "(age1…, age1pq1…), or an SSH public key (ssh-ed25519 …, ssh-rsa …) without "
                     "commas"));
    }
}

} // namespace

bool isDnsLabel(QStringView text)
{
    static const QRegularExpression form(uR"(\A[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\z)"_s);
    return text.size() <= kLongestLabel && form.matchView(text).hasMatch();
}

bool isDnsName(QStringView text)
{
    const QList<QStringView> labels = text.split(u'.');
    return text.size() <= 253 && std::ranges::all_of(labels, isDnsLabel);
}

void checkNames(const Castle &castle, Findings &findings)
{
    const QString rule = Text::tr("Use a name of lowercase letters, digits and dashes, starting "
                                  "and ending with a letter or digit.");
    if (!isDnsLabel(castle.name)) {
        findings.error("name-form",
            {u"metadata"_s, u"name"_s},
            Text::tr("“%1” cannot be the name of a castle").arg(castle.name),
            rule);
    }
    for (const Group &group : castle.groups) {
        if (!isDnsLabel(group.key) || group.key.size() + kLongestOrdinal > kLongestLabel) {
            findings.error("name-form",
                {u"groups"_s, group.key},
                Text::tr("“%1” cannot be the name of a group: the hostnames of its machines are "
                         "derived from this name")
                    .arg(group.key),
                rule);
        }
    }
    for (const QString &key : castle.providers.keys()) {
        checkKeyName(u"providers"_s, key, findings);
    }
    for (const QString &key : castle.networks.keys()) {
        checkKeyName(u"networks"_s, key, findings);
    }
    if (!isDnsName(castle.cluster.dnsDomain)) {
        findings.error("name-form",
            {u"cluster"_s, u"dnsDomain"_s},
            Text::tr("“%1” is not a domain").arg(castle.cluster.dnsDomain),
            rule);
    }
    if (!castle.cluster.endpoint.dns.isEmpty() && !isDnsName(castle.cluster.endpoint.dns)) {
        findings.error("name-form",
            {u"cluster"_s, u"endpoint"_s, u"dns"_s},
            Text::tr("“%1” is not a host name").arg(castle.cluster.endpoint.dns),
            rule);
    }
}

void checkHostnames(const Castle &castle, Findings &findings)
{
    QSet<QString> seen;
    for (const Group &group : castle.groups) {
        for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
            const QString &name = difference.hostname;
            if (name.isEmpty()) {
                continue;
            }
            const QStringList path {u"groups"_s,
                group.key,
                u"machines"_s,
                machineKey(group.key, ordinal),
                u"hostname"_s};
            const bool isKeyOfAnother = name != machineKey(group.key, ordinal)
                && std::ranges::any_of(castle.groups, [&name](const Group &other) {
                       const int place = name.section(u'-', -1).toInt();
                       return name == machineKey(other.key, place) && place >= 1
                           && place <= other.count
                           && other.overrides.value(place).hostname.isEmpty();
                   });
            if (!isDnsLabel(name)) {
                findings.error("name-form",
                    path,
                    Text::tr("“%1” cannot be a hostname").arg(name),
                    Text::tr("Use a name of lowercase letters, digits and dashes, starting and "
                             "ending with a letter or digit."));
            } else if (seen.contains(name) || isKeyOfAnother) {
                findings.error("hostname-duplicate",
                    path,
                    Text::tr("Another machine is called “%1”; give this one another hostname")
                        .arg(name));
            }
            seen.insert(name);
        }
    }
}

void checkGroupIds(const Castle &castle, Findings &findings)
{
    QSet<QString> seen;
    for (const Group &group : castle.groups) {
        if (seen.contains(group.id)) {
            findings.error("group-id-duplicate",
                {u"groups"_s, group.key},
                Text::tr("Another group has the id “%1” already; machines would be mixed up")
                    .arg(group.id),
                Text::tr("Of the two machine groups with the same id, give the one that was never "
                         "deployed another id."));
        }
        seen.insert(group.id);
    }
}

void checkGitRemotes(const Castle &castle, Findings &findings)
{
    if (castle.gitops.infrastructure) {
        checkRemote(u"infrastructure"_s, *castle.gitops.infrastructure, findings);
        const QString obstacle
            = castle.gitops.infrastructure->hasTofu ? obstacleToTofu(castle) : QString();
        if (!obstacle.isEmpty()) {
            findings.warning("tofu-unwritten",
                {u"gitops"_s, u"infrastructure"_s, u"tofu"_s},
                obstacle,
                Text::tr("Deploys still work, but they do not write the OpenTofu project."));
        }
    }
    if (castle.gitops.workloads) {
        checkRemote(u"workloads"_s, *castle.gitops.workloads, findings);
        checkGitFolder(castle.gitops.workloads->path, findings);
    }
}

void checkEmail(const Castle &castle, Findings &findings)
{
    static const QRegularExpression form(uR"(\A[^@\s]+@[^@\s]+\.[^@\s]+\z)"_s);
    const auto &certManager = castle.components.certManager;
    if (!certManager) {
        return;
    }
    const QStringList path {u"components"_s, u"certManager"_s, u"email"_s};
    const QString domain = certManager->email.section(u'@', -1);
    const AcmeRefusal refusal = acmeRefusalOf(domain);
    if (!form.match(certManager->email).hasMatch()) {
        findings.error("certificate-email",
            path,
            Text::tr("“%1” is not an e-mail address").arg(certManager->email),
            Text::tr("Use an address at which Let’s Encrypt can contact you."));
    } else if (refusal == AcmeRefusal::NotPublic) {
        findings.warning("certificate-email",
            path,
            Text::tr("Let’s Encrypt refuses e-mail addresses at %1, because it is not a public "
                     "domain; use another address")
                .arg(domain));
    } else if (refusal == AcmeRefusal::Example) {
        findings.placeholder(castle,
            "certificate-email",
            path,
            Text::tr("This e-mail address is an example, which is fine in the lab. Let’s Encrypt "
                     "refuses it; use your own before a real deploy"));
    }
}

void checkChallenge(const Castle &castle, Findings &findings)
{
    const auto &settings = castle.components.certManager;
    if (settings) {
        checkEntryName(settings->dnsCredentials,
            {u"components"_s, u"certManager"_s, u"dnsCredentials"_s},
            findings);
    }
    if (settings && settings->challenge != AcmeChallenge::Http
        && settings->dnsCredentials.isEmpty()) {
        findings.error("certificate-challenge",
            {u"components"_s, u"certManager"_s, u"dnsCredentials"_s},
            Text::tr("The DNS challenge needs an API token for your DNS provider, and none is set"),
            Text::tr("Store a token that can edit the zone with “castello secret set NAME”, and "
                     "enter that name here."));
    }
}

void checkRecipients(const Castle &castle, Findings &findings)
{
    const QStringList &operators = castle.secrets.operators;
    for (qsizetype i = 0; i < operators.size(); ++i) {
        checkRecipient(
            operators.at(i), {u"secrets"_s, u"operators"_s, QString::number(i)}, findings);
    }
    if (!castle.secrets.cluster.isEmpty()) {
        checkRecipient(castle.secrets.cluster, {u"secrets"_s, u"cluster"_s}, findings);
    }
}

} // namespace castello
