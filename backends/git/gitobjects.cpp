// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitobjects_p.h"

#include <QDir>
#include <QFile>

namespace castello::git {

namespace {

/// Whoever talks to a server waits for it no longer than this, in milliseconds.
constexpr int kPatience = 30'000;

/// libgit2 knows only where the system that it was built for keeps its authorities, and the
/// portable archive takes Debian's to others.
void findSystemAuthorities()
{
    if (QFile::exists(QStringLiteral("/etc/ssl/certs/ca-certificates.crt"))) {
        return;
    }
    for (const char *bundle :
        {"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/ca-bundle.pem"}) {
        if (QFile::exists(QString::fromLatin1(bundle))) {
            git_libgit2_opts(GIT_OPT_SET_SSL_CERT_LOCATIONS, bundle, nullptr);
            return;
        }
    }
}

} // namespace

// Once, and for as long as the program lives.
void prepareLibrary()
{
    static const bool isReady = [] {
        git_libgit2_init();
        findSystemAuthorities();
        git_libgit2_opts(GIT_OPT_SET_SERVER_CONNECT_TIMEOUT, kPatience);
        git_libgit2_opts(GIT_OPT_SET_SERVER_TIMEOUT, kPatience);
        return true;
    }();
    Q_UNUSED(isReady)
}

Result<RepositoryPtr> openCopy(const QString &folder)
{
    prepareLibrary();
    const QByteArray path = QDir::toNativeSeparators(folder).toUtf8();
    RepositoryPtr repository;
    if (git_repository_open_bare(repository.fill(), path.constData()) == 0) {
        return repository;
    }
    git_repository_init_options options = GIT_REPOSITORY_INIT_OPTIONS_INIT;
    options.flags = GIT_REPOSITORY_INIT_BARE | GIT_REPOSITORY_INIT_MKPATH;
    if (git_repository_init_ext(repository.fill(), path.constData(), &options) != 0) {
        return copyFailure(folder);
    }
    return repository;
}

QByteArray trackingName(const QString &branch)
{
    return "refs/remotes/origin/" + branch.toUtf8();
}

CommitPtr branchTip(git_repository *repository, const QString &branch)
{
    return commitAt(repository, trackingName(branch));
}

CommitPtr commitAt(git_repository *repository, const QByteArray &reference)
{
    git_oid id;
    CommitPtr commit;
    if (git_reference_name_to_id(&id, repository, reference.constData()) == 0) {
        (void)git_commit_lookup(commit.fill(), repository, &id);
    }
    return commit;
}

SignaturePtr signatureOf(git_repository *repository, const QDateTime &now)
{
    SignaturePtr author;
    git_signature_default(author.fill(), repository);
    const git_time_t time = now.toSecsSinceEpoch();
    if (author) {
        author->when.time = time;
    } else {
        git_signature_new(author.fill(), "Castello", "castello@localhost", time, 0);
    }
    return author;
}

/// What an entry of a tree holds; nothing for one that is no file.
static std::optional<QByteArray> contentOf(git_repository *repository, const git_tree_entry *entry)
{
    BlobPtr blob;
    return git_blob_lookup(blob.fill(), repository, git_tree_entry_id(entry)) == 0
        ? std::optional(QByteArray(static_cast<const char *>(git_blob_rawcontent(blob.get())),
              qsizetype(git_blob_rawsize(blob.get()))))
        : std::nullopt;
}

std::optional<QByteArray> fileIn(const git_commit *commit, const QString &path)
{
    TreePtr tree;
    TreeEntryPtr entry;
    const bool isThere = git_commit_tree(tree.fill(), commit) == 0
        && git_tree_entry_bypath(entry.fill(), tree.get(), path.toUtf8().constData()) == 0;
    return isThere ? contentOf(git_commit_owner(commit), entry.get()) : std::nullopt;
}

QMap<QString, QByteArray> filesIn(const git_commit *commit)
{
    struct Walk
    {
        git_repository *repository;
        QMap<QString, QByteArray> found;
    };
    const auto take = [](const char *folder, const git_tree_entry *entry, void *payload) {
        auto *walk = static_cast<Walk *>(payload);
        if (const auto content = contentOf(walk->repository, entry)) {
            walk->found.insert(
                QString::fromUtf8(folder) + QString::fromUtf8(git_tree_entry_name(entry)),
                *content);
        }
        return 0;
    };
    TreePtr tree;
    Walk walk {git_commit_owner(commit), {}};
    if (git_commit_tree(tree.fill(), commit) == 0) {
        git_tree_walk(tree.get(), GIT_TREEWALK_PRE, take, &walk);
    }
    return walk.found;
}

} // namespace castello::git
