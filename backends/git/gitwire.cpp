// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/giterror_p.h"
#include "backends/git/gitlogin_p.h"
#include "backends/git/gitobjects_p.h"
#include "backends/git/gitwire_p.h"
#include "backends/log/calllog.h"

#include <span>

namespace castello::git {

namespace {

CASTELLO_LOG_CATEGORY(logGit, "git")

/// The commit that the connected remote has the branch at; nothing when there is no such branch.
std::optional<git_oid> advertised(git_remote *remote, const QByteArray &name)
{
    const git_remote_head **heads = nullptr;
    size_t count = 0;
    if (git_remote_ls(&heads, &count, remote) == 0) {
        for (const git_remote_head *head : std::span(heads, count)) {
            if (name == head->name) {
                return head->oid;
            }
        }
    }
    return std::nullopt;
}

} // namespace

int callRemote(const char *operation, const GitRemote &remote, const std::function<int()> &call)
{
    const CallLog log(logGit, QString::fromLatin1(operation), remote.branch);
    const int code = call();
    log.finish(code == 0 ? QStringLiteral("ok") : QStringLiteral("libgit2 error %1").arg(code));
    return code;
}

QByteArray branchName(const QString &branch)
{
    return "refs/heads/" + branch.toUtf8();
}

Result<std::optional<git_oid>> askTip(
    const GitRemote &remote, const std::stop_token &stop, git_direction direction)
{
    prepareLibrary();
    Login login(remote, stop);
    RemotePtr connection;
    git_remote_connect_options options = GIT_REMOTE_CONNECT_OPTIONS_INIT;
    options.callbacks = login.callbacks();
    options.follow_redirects = login.redirects();
    options.proxy_opts.type = GIT_PROXY_AUTO;
    int code = git_remote_create_detached(connection.fill(), remote.url.toUtf8().constData());
    if (code == 0) {
        code = callRemote("ls-remote", remote, [&] {
            return git_remote_connect_ext(connection.get(), direction, &options);
        });
    }
    if (code != 0) {
        return remoteFailure(code, remote, login);
    }
    return advertised(connection.get(), branchName(remote.branch));
}

Result<void> pushReference(git_repository *repository,
    const QByteArray &reference,
    const GitRemote &remote,
    const std::stop_token &stop)
{
    Login login(remote, stop);
    RemotePtr connection;
    git_push_options options = GIT_PUSH_OPTIONS_INIT;
    options.callbacks = login.callbacks();
    options.follow_redirects = login.redirects();
    options.proxy_opts.type = GIT_PROXY_AUTO;
    const OneText refspec(reference + ':' + branchName(remote.branch));
    int code = git_remote_create_anonymous(
        connection.fill(), repository, remote.url.toUtf8().constData());
    if (code == 0) {
        code = callRemote("push", remote, [&] {
            return git_remote_push(connection.get(), &refspec.list, &options);
        });
    }
    return code != 0 || !login.refusal().isEmpty() ? remoteFailure(code, remote, login)
                                                   : Result<void>();
}

} // namespace castello::git
