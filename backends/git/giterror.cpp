// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/giterror_p.h"
#include "backends/git/gitlogin_p.h"
#include "backends/git/gitobjects_p.h"
#include "model/base/text.h"

namespace castello::git {

using namespace Qt::StringLiterals;

namespace {

/// The wording of libgit2's HTTP transport. A bare number may be part of a host name, a port or a
/// commit ID. Source: libgit2 1.9, transports/http.c.
bool hasHttpStatus(const QString &words, QLatin1StringView status)
{
    return words.contains(u"status code: "_s + status);
}

/// Servers tell a repository that is not there, or that one may not see, in words only.
bool isMissing(int code, const QString &words)
{
    return code == GIT_ENOTFOUND || words.contains("not found"_L1, Qt::CaseInsensitive)
        || hasHttpStatus(words, "404"_L1)
        || words.contains("does not appear to be a git repository"_L1);
}

/// Not every refusal comes with a code: a token that may only read, a key that may not push.
bool isRefused(int code, const QString &words)
{
    return code == GIT_EAUTH || hasHttpStatus(words, "403"_L1)
        || words.contains("denied"_L1, Qt::CaseInsensitive)
        || words.contains("authenticat"_L1, Qt::CaseInsensitive);
}

bool isMoved(int code, const QString &words)
{
    return code == GIT_ENONFASTFORWARD || words.contains("fast-forward"_L1)
        || words.contains("fast forward"_L1) || words.contains("failed to update ref"_L1);
}

} // namespace

QString lastWords()
{
    const git_error *error = git_error_last();
    return error != nullptr && error->klass != GIT_ERROR_NONE
        ? QString::fromUtf8(error->message).trimmed()
        : QString();
}

std::unexpected<Error> copyFailure(const QString &folder)
{
    return failure(ErrorCode::Unexpected,
        Text::tr("the copy of the repository in %1 cannot be used; delete that folder, and check "
                 "that the disk has free space")
            .arg(folder),
        lastWords());
}

std::unexpected<Error> remoteFailure(int code, const GitRemote &remote, const Login &login)
{
    const QString words = login.refusal().isEmpty() ? lastWords() : login.refusal();
    if (login.isCancelled()) {
        return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    const bool isSsh = remote.url.startsWith("ssh://"_L1);
    if (isRefused(code, words)) {
        return failure(ErrorCode::PermissionDenied,
            isSsh
                ? Text::tr("%1 denied access; load an authorized key into the ssh-agent (ssh-add), "
                           "or register your key on the Git server")
                      .arg(remote.url)
                : Text::tr("%1 denied access; save an authorized token in the key store, and set "
                           "the repository's credentials to the name of that entry")
                      .arg(remote.url),
            words);
    }
    if (code == GIT_ECERTIFICATE) {
        return failure(ErrorCode::PermissionDenied,
            (isSsh ? Text::tr("this computer does not know the SSH host key for %1; connect to the "
                              "server once with ssh, verify the fingerprint, and try again")
                   : Text::tr("this computer does not trust the certificate of %1; if your server "
                              "uses its own CA, add that CA to the system's trust store"))
                .arg(remote.url),
            words);
    }
    if (isMoved(code, words)) {
        return failure(ErrorCode::Conflict,
            Text::tr("somebody changed the repository %1 meanwhile; try again").arg(remote.url),
            words);
    }
    if (isMissing(code, words) || remote.isFolder()) {
        return failure(ErrorCode::NotFound,
            Text::tr("the repository %1 does not exist, or Castello has no access to it; create it "
                     "as an empty repository, or correct gitops in the castle file")
                .arg(remote.url),
            words);
    }
    if (!login.refusal().isEmpty()) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 rejected the push; check the protection rules of the branch %2")
                .arg(remote.url, remote.branch),
            words);
    }
    return failure(ErrorCode::Unreachable,
        Text::tr("%1 cannot be reached; check the address and this computer's network")
            .arg(remote.url),
        words);
}

} // namespace castello::git
