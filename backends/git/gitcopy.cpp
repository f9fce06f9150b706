// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitcopy.h"

#include "backends/async/pool.h"
#include "backends/git/giterror_p.h"
#include "backends/git/gitlogin_p.h"
#include "backends/git/gitobjects_p.h"
#include "backends/git/gitwire_p.h"

namespace castello {

using namespace git;

namespace {

Result<QString> fetchNow(const GitCopy &copy, const std::stop_token &stop)
{
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    const auto tip = askTip(copy.remote, stop);
    if (!tip) {
        return std::unexpected(tip.error());
    }
    const QByteArray ours = trackingName(copy.remote.branch);
    if (!*tip) {
        (void)git_reference_remove(repository->get(), ours.constData());
        return QString();
    }
    git_oid known;
    if (git_reference_name_to_id(&known, repository->get(), ours.constData()) != 0
        || git_oid_equal(&known, &**tip) == 0) {
        RemotePtr remote;
        if (git_remote_create_anonymous(
                remote.fill(), repository->get(), copy.remote.url.toUtf8().constData())
            != 0) {
            return copyFailure(copy.folder);
        }
        Login login(copy.remote, stop);
        git_fetch_options options = GIT_FETCH_OPTIONS_INIT;
        options.callbacks = login.callbacks();
        options.follow_redirects = login.redirects();
        options.proxy_opts.type = GIT_PROXY_AUTO;
        options.download_tags = GIT_REMOTE_DOWNLOAD_TAGS_NONE;
        const OneText refspec('+' + branchName(copy.remote.branch) + ':' + ours);
        const int fetched = callRemote("fetch", copy.remote, [&] {
            return git_remote_fetch(remote.get(), &refspec.list, &options, nullptr);
        });
        if (fetched != 0) {
            return remoteFailure(fetched, copy.remote, login);
        }
    }
    return QString::fromLatin1(git_oid_tostr_s(&**tip));
}

Result<void> pushNow(const GitCopy &copy, const QString &commit, const std::stop_token &stop)
{
    const auto repository = openCopy(copy.folder);
    git_oid id;
    if (!repository || git_oid_fromstr(&id, commit.toLatin1().constData()) != 0) {
        return repository ? copyFailure(copy.folder) : std::unexpected(repository.error());
    }
    const QByteArray ours = "refs/castello/push";
    if (git_reference_create(nullptr, repository->get(), ours.constData(), &id, 1, nullptr) != 0) {
        return copyFailure(copy.folder);
    }
    return pushReference(repository->get(), ours, copy.remote, stop);
}

} // namespace

// A folder answers at once; everybody else is waited for in a thread, which notices a stop only
// when the server says something: who waits for it is let go at once.

Async<QString> fetchBranch(GitCopy copy, std::stop_token stop)
{
    if (copy.remote.isFolder()) {
        co_return fetchNow(copy, stop);
    }
    auto fetched = co_await runInPool([=] { return fetchNow(copy, stop); }, stop);
    co_return fetched;
}

Async<void> pushBranch(GitCopy copy, QString commit, std::stop_token stop)
{
    if (copy.remote.isFolder()) {
        co_return pushNow(copy, commit, stop);
    }
    auto pushed = co_await runInPool([=] { return pushNow(copy, commit, stop); }, stop);
    co_return pushed;
}

Result<std::optional<QByteArray>> readBranchFile(const GitCopy &copy, const QString &path)
{
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    const CommitPtr tip = branchTip(repository->get(), copy.remote.branch);
    return tip ? fileIn(tip.get(), path) : std::optional<QByteArray>();
}

Result<QMap<QString, QByteArray>> readBranchFiles(const GitCopy &copy)
{
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    const CommitPtr tip = branchTip(repository->get(), copy.remote.branch);
    return tip ? filesIn(tip.get()) : QMap<QString, QByteArray>();
}

Result<QMap<QString, QByteArray>> readCommitFiles(const GitCopy &copy, const QString &commit)
{
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    git_oid id;
    CommitPtr found;
    if (git_oid_fromstr(&id, commit.toLatin1().constData()) != 0
        || git_commit_lookup(found.fill(), repository->get(), &id) != 0) {
        return copyFailure(copy.folder);
    }
    return filesIn(found.get());
}

} // namespace castello
