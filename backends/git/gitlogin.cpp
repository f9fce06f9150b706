// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitlogin_p.h"

#include <QDir>
#include <QFile>

#include <utility>

namespace castello::git {

using namespace Qt::StringLiterals;

namespace {

/// Whether a key can be used as it lies there. One with a passphrase would end the conversation; it
/// is the agent's affair.
bool isOpenKey(const QString &path)
{
    constexpr qint64 kHeader = 100; // nothing secret stands there
    QFile file(path);
    const QByteArray begin = file.open(QIODevice::ReadOnly) ? file.read(kHeader) : QByteArray();
    // "openssh-key-v1", and "none" for the cipher. Source: OpenSSH PROTOCOL.key.
    return begin.startsWith("-----BEGIN OPENSSH ")
        ? begin.contains("\nb3BlbnNzaC1rZXktdjEAAAAABG5vbmU")
        : begin.startsWith("-----BEGIN ") && !begin.contains("ENCRYPTED");
}

/// Those that the ssh program offers by itself.
QStringList usualKeyFiles()
{
    QStringList found;
    for (const QString &name : {u"id_ed25519"_s, u"id_ecdsa"_s, u"id_rsa"_s}) {
        const QString path = QDir::home().filePath(u".ssh/"_s + name);
        if (isOpenKey(path)) {
            found << path;
        }
    }
    return found;
}

/// Asking one that is not there would end the conversation.
bool hasAgent()
{
#ifdef Q_OS_WIN
    return true;
#else
    return qEnvironmentVariableIsSet("SSH_AUTH_SOCK");
#endif
}

} // namespace

Login::Login(const GitRemote &remote, std::stop_token stop)
    : m_remote(remote)
    , m_stop(std::move(stop))
    , m_keyFiles(usualKeyFiles())
{ }

git_remote_callbacks Login::callbacks()
{
    git_remote_callbacks callbacks = GIT_REMOTE_CALLBACKS_INIT;
    callbacks.payload = this;
    callbacks.credentials
        = [](git_credential **credential,
              const char *,
              const char *user,
              unsigned int allowed,
              void *self) { return static_cast<Login *>(self)->offer(credential, user, allowed); };
    // Not zero ends the conversation.
    callbacks.transfer_progress = [](const git_indexer_progress *, void *self) {
        return int(static_cast<Login *>(self)->isCancelled());
    };
    callbacks.push_transfer_progress = [](unsigned int, unsigned int, size_t, void *self) {
        return int(static_cast<Login *>(self)->isCancelled());
    };
    callbacks.push_update_reference = [](const char *, const char *status, void *self) {
        if (status != nullptr) {
            static_cast<Login *>(self)->m_refusal = QString::fromUtf8(status);
        }
        return 0;
    };
    return callbacks;
}

int Login::offer(git_credential **credential, const char *user, unsigned int allowed)
{
    const QByteArray name = user != nullptr ? user : "git";
    if (isCancelled()) {
        return GIT_EUSER;
    }
    if ((allowed & GIT_CREDENTIAL_USERNAME) != 0) {
        return git_credential_username_new(credential, name.constData());
    }
    if ((allowed & GIT_CREDENTIAL_SSH_KEY) != 0) {
        return offerKey(credential, name);
    }
    if ((allowed & GIT_CREDENTIAL_USERPASS_PLAINTEXT) != 0 && !m_remote.token.isEmpty()
        && !std::exchange(m_hasOffered, true)) {
        return git_credential_userpass_plaintext_new(
            credential, name.constData(), m_remote.token.reveal().toByteArray().constData());
    }
    return GIT_EAUTH;
}

int Login::offerKey(git_credential **credential, const QByteArray &user)
{
    if (!m_remote.sshKey.isEmpty()) {
        return std::exchange(m_hasOffered, true)
            ? GIT_EAUTH
            : git_credential_ssh_key_memory_new(credential,
                  user.constData(),
                  nullptr,
                  m_remote.sshKey.reveal().toByteArray().constData(),
                  "");
    }
    if (!std::exchange(m_hasOffered, true) && hasAgent()) {
        return git_credential_ssh_key_from_agent(credential, user.constData());
    }
    if (m_keyFiles.isEmpty()) {
        return GIT_EAUTH;
    }
    const QByteArray file = QFile::encodeName(m_keyFiles.takeFirst());
    return git_credential_ssh_key_new(credential, user.constData(), nullptr, file.constData(), "");
}

} // namespace castello::git
