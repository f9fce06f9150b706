// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/giterror_p.h"
#include "backends/git/gitlogin_p.h"
#include "backends/git/gitobjects_p.h"
#include "model/base/text.h"

namespace castello::git {

using namespace Qt::StringLiterals;

namespace {

/// Servers tell a repository that is not there, or that one may not see, in words only.
bool isMissing(int code, const QString &words)
{
    return code == GIT_ENOTFOUND || words.contains("not found"_L1, Qt::CaseInsensitive)
        || words.contains("404"_L1) || words.contains("does not appear to be a git repository"_L1);
}

/// Not every refusal comes with a code: a token that may only read, a key that may not push.
bool isRefused(int code, const QString &words)
{
    return code == GIT_EAUTH || words.contains("403"_L1)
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
        Text::tr(
            "the copy of the repository in %1 cannot be used; delete that folder, and see that "
            "there is room on the disk")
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
                ? Text::tr("%1 does not let us in; load a key that may into the ssh-agent "
                           "(ssh-add), or register yours there")
                      .arg(remote.url)
                : Text::tr("%1 does not let us in; keep a token that may with “castello secret set "
                           "NAME”, and name it in the castle as the repository's credentials")
                      .arg(remote.url),
            words);
    }
    if (code == GIT_ECERTIFICATE) {
        return failure(ErrorCode::PermissionDenied,
            (isSsh ? Text::tr(
                         "this computer does not know the server of %1; connect to it once with "
                         "ssh, compare the fingerprint, and try again")
                   : Text::tr("this computer does not trust the certificate of %1; if it is your "
                              "server's own, add its authority to those of the system"))
                .arg(remote.url),
            words);
    }
    if (isMoved(code, words)) {
        return failure(ErrorCode::Conflict,
            Text::tr("somebody changed %1 meanwhile; try again").arg(remote.url),
            words);
    }
    if (isMissing(code, words) || remote.isFolder()) {
        return failure(ErrorCode::NotFound,
            Text::tr("there is no repository %1, or we may not see it; make an empty one there, or "
                     "correct gitops in the castle")
                .arg(remote.url),
            words);
    }
    if (!login.refusal().isEmpty()) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 does not take the change; see what protects the branch %2 there")
                .arg(remote.url, remote.branch),
            words);
    }
    return failure(ErrorCode::Unreachable,
        Text::tr("%1 cannot be reached; check the address and this computer's network")
            .arg(remote.url),
        words);
}

} // namespace castello::git
