// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/worktree.h"

#include "backends/async/pool.h"
#include "backends/git/gitobjects_p.h"
#include "backends/git/gitwire_p.h"
#include "model/base/text.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace castello {

using namespace git;
using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> folderFailure(const QString &folder)
{
    return failure(ErrorCode::Unexpected,
        Text::tr("the repository in %1 cannot be used; run “git status” in that folder to see why")
            .arg(folder),
        lastWords());
}

/// What two addresses of one repository have in common: `ssh://git@host/a/b`, `git@host:a/b.git`
/// and `https://host/a/b` are all `host/a/b`.
QString identityOf(QString url)
{
    static const QRegularExpression schemeAndUser(u"^([a-z+]+://)?([^@/]+@)?"_s);
    static const QRegularExpression port(u"^([^/:]+):(\\d+/)?"_s);
    url.remove(schemeAndUser);
    url.replace(port, u"\\1/"_s);
    return url.endsWith(".git"_L1) ? url.chopped(4) : url;
}

bool isCloneOf(git_repository *repository, const QString &url)
{
    git_strarray names {};
    git_remote_list(&names, repository);
    const bool isClone
        = std::ranges::any_of(std::span(names.strings, names.count), [&](char *name) {
              RemotePtr remote;
              return git_remote_lookup(remote.fill(), repository, name) == 0
                  && identityOf(QString::fromUtf8(git_remote_url(remote.get()))) == identityOf(url);
          });
    git_strarray_dispose(&names);
    return isClone;
}

/// The length of a history.
int commitsBefore(git_repository *repository, const git_commit *last)
{
    WalkPtr walk;
    int count = 0;
    git_oid id;
    if (git_revwalk_new(walk.fill(), repository) == 0
        && git_revwalk_push(walk.get(), git_commit_id(last)) == 0) {
        while (git_revwalk_next(&id, walk.get()) == 0) {
            ++count;
        }
    }
    return count;
}

/// The clone of the remote in which the folder lies; null when it lies in no repository. Errors:
/// Conflict when it lies in another one: a second one inside it would confuse both, unless the
/// folder is ours alone, as the lab's are.
Result<RepositoryPtr> findRepository(const WorkTree &tree)
{
    prepareLibrary();
    RepositoryPtr repository;
    const int code
        = git_repository_open_ext(repository.fill(), tree.folder.toUtf8().constData(), 0, nullptr);
    if (code == GIT_ENOTFOUND) {
        return RepositoryPtr();
    }
    if (code != 0) {
        return folderFailure(tree.folder);
    }
    if (isCloneOf(repository.get(), tree.remote.url)) {
        return repository;
    }
    const QDir root(QString::fromUtf8(git_repository_workdir(repository.get())));
    if (tree.remote.isFolder() && root.canonicalPath() != QDir(tree.folder).canonicalPath()) {
        return RepositoryPtr();
    }
    return failure(ErrorCode::Conflict,
        Text::tr("the castle file is in the repository %1, which is not a clone of %2; correct "
                 "gitops.infrastructure.remote, or move the castle's files")
            .arg(QDir::toNativeSeparators(root.path()), tree.remote.url));
}

/// One in the folder itself, whose first commit will be on the branch.
Result<RepositoryPtr> makeRepository(const WorkTree &tree)
{
    git_repository_init_options options = GIT_REPOSITORY_INIT_OPTIONS_INIT;
    options.flags = GIT_REPOSITORY_INIT_MKPATH;
    const QByteArray branch = tree.remote.branch.toUtf8();
    options.initial_head = branch.constData();
    const QByteArray url = tree.remote.url.toUtf8();
    options.origin_url = url.constData();
    RepositoryPtr repository;
    if (git_repository_init_ext(repository.fill(), tree.folder.toUtf8().constData(), &options)
        != 0) {
        return folderFailure(tree.folder);
    }
    return repository;
}

/// Some files of a work tree, and what its repository has of them.
class Keeping
{
public:
    /// Precondition: the repository is that of the tree. Errors: Conflict (another branch).
    [[nodiscard]] static Result<Keeping> open(
        const WorkTree &tree, RepositoryPtr repository, const QStringList &files);

    /// The files that differ from the last commit, or are not there yet.
    [[nodiscard]] QList<FileChange> changes() const;
    /// How many commits the remote lacks. Errors: Conflict (it has others).
    [[nodiscard]] Result<int> unpushed(const std::stop_token &stop) const;
    [[nodiscard]] Result<void> commit(const QString &message, const QDateTime &now);
    [[nodiscard]] Result<void> push(const std::stop_token &stop) const
    {
        return pushReference(
            m_repository.get(), branchName(m_tree.remote.branch), m_tree.remote, stop);
    }

private:
    explicit Keeping(const WorkTree &tree)
        : m_tree(tree)
    { }
    /// Why Git would not take the file as it is; empty = it would.
    [[nodiscard]] QString obstacleTo(const QByteArray &path) const;
    [[nodiscard]] TreePtr lastTree() const;
    /// What the next commit holds, as a tree.
    [[nodiscard]] bool writeTree(git_oid &id) const;

    WorkTree m_tree;
    RepositoryPtr m_repository;
    CommitPtr m_last; ///< null before the first
    QDir m_root;
    QByteArrayList m_paths; ///< of the files, from the root
    qsizetype m_prefix = 0; ///< length of the folder's own path in these
};

Result<Keeping> Keeping::open(
    const WorkTree &tree, RepositoryPtr repository, const QStringList &files)
{
    Keeping keeping(tree);
    keeping.m_repository = std::move(repository);
    git_repository *opened = keeping.m_repository.get();
    const QByteArray branch = branchName(tree.remote.branch);
    ReferencePtr head;
    if (git_reference_lookup(head.fill(), opened, "HEAD") != 0
        || git_reference_type(head.get()) != GIT_REFERENCE_SYMBOLIC
        || git_reference_symbolic_target(head.get()) != branch) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is not on the branch “%2”, where the castle's files are stored; check out "
                     "that branch, or correct gitops.infrastructure.branch")
                .arg(tree.folder, tree.remote.branch));
    }
    keeping.m_last = commitAt(opened, branch);
    keeping.m_root = QDir(QString::fromUtf8(git_repository_workdir(opened))).canonicalPath();
    const QString inside = keeping.m_root.relativeFilePath(QDir(tree.folder).canonicalPath());
    const QByteArray prefix = inside == u"." ? QByteArray() : inside.toUtf8() + '/';
    keeping.m_prefix = prefix.size();
    for (const QString &file : files) {
        keeping.m_paths.append(prefix + file.toUtf8());
        if (const QString obstacle = keeping.obstacleTo(keeping.m_paths.last());
            !obstacle.isEmpty()) {
            return failure(ErrorCode::Conflict, obstacle);
        }
    }
    return keeping;
}

TreePtr Keeping::lastTree() const
{
    TreePtr tree;
    if (m_last) {
        git_commit_tree(tree.fill(), m_last.get());
    }
    return tree;
}

QString Keeping::obstacleTo(const QByteArray &path) const
{
    const QString name = QString::fromUtf8(path);
    const TreePtr tree = lastTree();
    TreeEntryPtr entry;
    const bool isKept
        = tree && git_tree_entry_bypath(entry.fill(), tree.get(), path.constData()) == 0;
    int isIgnored = 0;
    git_ignore_path_is_ignored(&isIgnored, m_repository.get(), path.constData());
    if (isIgnored != 0 && !isKept) {
        return Text::tr(
            "Git is configured to ignore %1, but nobody else can access the cluster without that "
            "file; remove it from .gitignore, or remove gitops.infrastructure from the castle file")
            .arg(name);
    }
    const char *filter = nullptr;
    git_attr_get(&filter, m_repository.get(), 0, path.constData(), "filter");
    return git_attr_value(filter) != GIT_ATTR_VALUE_STRING
        ? QString()
        : Text::tr("Git is configured to apply a filter to %1 (.gitattributes, filter=%2), which "
                   "Castello does not support; remove gitops.infrastructure from the castle file, "
                   "and commit the castle's files yourself")
              .arg(name, QString::fromUtf8(filter));
}

QList<FileChange> Keeping::changes() const
{
    const TreePtr tree = lastTree();
    QList<FileChange> changes;
    for (const QByteArray &path : m_paths) {
        TreeEntryPtr entry;
        git_oid now;
        const bool isKept
            = tree && git_tree_entry_bypath(entry.fill(), tree.get(), path.constData()) == 0;
        const bool isThere
            = git_repository_hashfile(
                  &now, m_repository.get(), path.constData(), GIT_OBJECT_BLOB, nullptr)
            == 0;
        const QString name = QString::fromUtf8(path.sliced(m_prefix));
        if (!isThere && m_tree.dropsMissing) {
            changes += isKept ? QList<FileChange> {{name, FileChange::Kind::Deleted}}
                              : QList<FileChange>();
        } else if (!isKept) {
            changes.append({name, FileChange::Kind::Added});
        } else if (isThere && git_oid_equal(&now, git_tree_entry_id(entry.get())) == 0) {
            changes.append({name, FileChange::Kind::Changed});
        }
    }
    return changes;
}

Result<int> Keeping::unpushed(const std::stop_token &stop) const
{
    const auto tip = askTip(m_tree.remote, stop);
    if (!tip) {
        return std::unexpected(tip.error());
    }
    if (!*tip) { // the branch is new there, and gets everything
        return m_last ? commitsBefore(m_repository.get(), m_last.get()) : 0;
    }
    size_t ahead = 0;
    size_t behind = 0;
    const bool isKnown = m_last
        && git_graph_ahead_behind(
               &ahead, &behind, m_repository.get(), git_commit_id(m_last.get()), &**tip)
            == 0;
    if (!isKnown || behind > 0) {
        return failure(ErrorCode::Conflict,
            Text::tr("the repository %1 has commits that the clone in %2 lacks; run git pull in "
                     "that folder, and try again")
                .arg(m_tree.remote.url, m_tree.folder));
    }
    return int(ahead);
}

bool Keeping::writeTree(git_oid &id) const
{
    IndexPtr index; // of its own, so that nothing that a person has staged comes along
    const TreePtr before = lastTree();
    if (git_index_new(index.fill()) != 0
        || (before && git_index_read_tree(index.get(), before.get()) != 0)) {
        return false;
    }
    for (const QByteArray &path : m_paths) {
        git_index_entry entry {};
        entry.mode = GIT_FILEMODE_BLOB;
        entry.path = path.constData();
        if (!QFile::exists(m_root.filePath(QString::fromUtf8(path)))) {
            if (m_tree.dropsMissing) {
                git_index_remove_bypath(index.get(), path.constData());
            }
            continue;
        }
        if (git_blob_create_from_workdir(&entry.id, m_repository.get(), path.constData()) != 0
            || git_index_add(index.get(), &entry) != 0) {
            return false;
        }
    }
    return git_index_write_tree_to(&id, index.get(), m_repository.get()) == 0;
}

Result<void> Keeping::commit(const QString &message, const QDateTime &now)
{
    git_repository *repository = m_repository.get();
    git_oid id;
    if (!writeTree(id)) {
        return folderFailure(m_tree.folder);
    }
    if (m_last && git_oid_equal(&id, git_commit_tree_id(m_last.get())) != 0) {
        return {}; // what differs is not there yet
    }
    // First the person's index, which another program may hold: without the files in it their next
    // commit would take them away again.
    IndexPtr index;
    bool isStaged = git_repository_index(index.fill(), repository) == 0;
    for (const QByteArray &path : m_paths) {
        const bool isThere = QFile::exists(m_root.filePath(QString::fromUtf8(path)));
        const auto stage = isThere ? git_index_add_bypath : git_index_remove_bypath;
        isStaged = isStaged
            && (!(isThere || m_tree.dropsMissing) || stage(index.get(), path.constData()) == 0);
    }
    const SignaturePtr author = signatureOf(repository, now);
    const git_commit *parent = m_last.get();
    TreePtr tree;
    if (!isStaged || git_index_write(index.get()) != 0
        || git_tree_lookup(tree.fill(), repository, &id) != 0
        || git_commit_create(&id,
               repository,
               "HEAD",
               author.get(),
               author.get(),
               nullptr,
               message.toUtf8().constData(),
               tree.get(),
               parent != nullptr ? 1 : 0,
               &parent)
            != 0) {
        return folderFailure(m_tree.folder);
    }
    return {};
}

/// Into a remote that has a history of its own no other can be pushed.
Result<void> requireEmpty(const WorkTree &tree, const std::stop_token &stop)
{
    const auto tip = askTip(tree.remote, stop);
    if (!tip) {
        return std::unexpected(tip.error());
    }
    return *tip
        ? Result<void>(failure(ErrorCode::Conflict,
              Text::tr("the repository %1 already contains files, and the folder %2 is not a clone "
                       "of it; clone the repository, and move the castle's files into the clone")
                  .arg(tree.remote.url, tree.folder)))
        : Result<void>();
}

Result<KeptFiles> compareNow(
    const WorkTree &tree, const QStringList &files, const std::stop_token &stop)
{
    auto repository = findRepository(tree);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    if (!*repository) {
        KeptFiles all;
        for (const QString &file : files) {
            all.changes.append({file, FileChange::Kind::Added});
        }
        return requireEmpty(tree, stop).transform([&all] { return all; });
    }
    const auto keeping = Keeping::open(tree, *std::move(repository), files);
    if (!keeping) {
        return std::unexpected(keeping.error());
    }
    return keeping->unpushed(stop).transform(
        [&keeping](int commits) { return KeptFiles {keeping->changes(), commits}; });
}

Result<void> keepNow(const WorkTree &tree,
    const QStringList &files,
    const QString &message,
    const QDateTime &now,
    const std::stop_token &stop)
{
    auto repository = findRepository(tree);
    if (repository && !*repository) {
        const auto isEmpty = requireEmpty(tree, stop);
        repository = isEmpty ? makeRepository(tree) : std::unexpected(isEmpty.error());
    }
    if (!repository) {
        return std::unexpected(repository.error());
    }
    auto keeping = Keeping::open(tree, *std::move(repository), files);
    if (!keeping) {
        return std::unexpected(keeping.error());
    }
    const auto commits = keeping->unpushed(stop); // before anything is changed
    if (!commits) {
        return std::unexpected(commits.error());
    }
    const bool hasChanges = !keeping->changes().isEmpty();
    if (stop.stop_requested()) { // nobody waits for it any more
        return failure(ErrorCode::Cancelled, u"cancelled"_s);
    }
    if (hasChanges) {
        if (const auto committed = keeping->commit(message, now); !committed) {
            return committed;
        }
    }
    return hasChanges || *commits > 0 ? keeping->push(stop) : Result<void>();
}

} // namespace

// As fetchBranch.

Async<KeptFiles> compareWithKept(WorkTree tree, QStringList files, std::stop_token stop)
{
    if (tree.remote.isFolder()) {
        co_return compareNow(tree, files, stop);
    }
    auto compared = co_await runInPool([=] { return compareNow(tree, files, stop); }, stop);
    co_return compared;
}

Async<void> keepFiles(
    WorkTree tree, QStringList files, QString message, QDateTime now, std::stop_token stop)
{
    if (tree.remote.isFolder()) {
        co_return keepNow(tree, files, message, now, stop);
    }
    auto kept = co_await runInPool([=] { return keepNow(tree, files, message, now, stop); }, stop);
    co_return kept;
}

} // namespace castello
