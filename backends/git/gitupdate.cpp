// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitupdate.h"

#include "backends/async/pool.h"
#include "backends/git/gitobjects_p.h"
#include "model/generate/flux/manifestmerge.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace castello {

using namespace git;
using namespace Qt::StringLiterals;

namespace {

/// The end of a message by which a commit of generated files is told. It names the files too: who
/// amends, squashes or picks such a commit keeps the message, and has other files in it.
QByteArray trailer(const QUuid &castle, const git_oid &tree)
{
    return "\nCastello-Castle: " + castle.toByteArray(QUuid::WithoutBraces)
        + "\nCastello-Files: " + git_oid_tostr_s(&tree) + '\n';
}

/// The last commit that holds nothing but what we had made of the castle; null = none.
CommitPtr lastGenerated(git_repository *repository, const QUuid &castle, const git_commit *tip)
{
    WalkPtr walk;
    if (git_revwalk_new(walk.fill(), repository) != 0
        || git_revwalk_sorting(walk.get(), GIT_SORT_TOPOLOGICAL) != 0
        || git_revwalk_push(walk.get(), git_commit_id(tip)) != 0) {
        return {};
    }
    git_oid id;
    while (git_revwalk_next(&id, walk.get()) == 0) {
        CommitPtr found;
        if (git_commit_lookup(found.fill(), repository, &id) == 0
            && QByteArrayView(git_commit_message_raw(found.get()))
                .contains(trailer(castle, *git_commit_tree_id(found.get())))) {
            return found;
        }
    }
    return {};
}

/// A path that Git could not merge, and the user's file there, if there is one.
struct Unmerged
{
    QByteArray path;
    std::optional<git_index_entry> person;
};

QList<Unmerged> unmergedIn(git_index *index)
{
    QList<Unmerged> found;
    ConflictsPtr conflicts;
    git_index_conflict_iterator_new(conflicts.fill(), index);
    const git_index_entry *before = nullptr;
    const git_index_entry *person = nullptr;
    const git_index_entry *we = nullptr;
    while (git_index_conflict_next(&before, &person, &we, conflicts.get()) == 0) {
        const git_index_entry *any = person != nullptr ? person : we != nullptr ? we : before;
        found.append({any->path, person != nullptr ? std::optional(*person) : std::nullopt});
    }
    return found;
}

/// Nothing if the index has no merged file of that path.
std::optional<QByteArray> mergedFileIn(
    git_repository *repository, git_index *index, const QString &path)
{
    const git_index_entry *entry = git_index_get_bypath(index, path.toUtf8().constData(), 0);
    BlobPtr blob;
    if (entry == nullptr || git_blob_lookup(blob.fill(), repository, &entry->id) != 0) {
        return std::nullopt;
    }
    return QByteArray(static_cast<const char *>(git_blob_rawcontent(blob.get())),
        qsizetype(git_blob_rawsize(blob.get())));
}

using FilesByPath = QMap<QString, QByteArray>;

std::optional<QByteArray> contentAt(const FilesByPath &files, const QString &path)
{
    return files.contains(path) ? std::optional(files.value(path)) : std::nullopt;
}

void setContent(FilesByPath &files, const QString &path, const std::optional<QByteArray> &content)
{
    if (content) {
        files.insert(path, *content);
    } else {
        files.remove(path);
    }
}

/// What an update works on. Its functions return false when libgit2 fails: the copy is then
/// damaged, or the disk is full.
class Updating
{
public:
    Updating(git_repository *repository, const GeneratedTree &tree, const QDateTime &now)
        : m_repository(repository)
        , m_wanted(tree)
        , m_author(signatureOf(repository, now))
    { }

    bool run(const QString &branch, GitUpdate &update);

private:
    bool putFile(git_index *index, const QString &name, const QByteArray &content);
    bool writeFiles(git_oid &tree, const FilesByPath &files);
    bool commit(git_oid &made,
        const QByteArray &message,
        const git_oid &tree,
        std::array<const git_commit *, 2> parents);
    /// Merges the user's changes since `last`, which may be null, with `files`. Afterwards `files`
    /// is the base of the next merge.
    bool merge(git_oid &merged,
        const git_commit *last,
        const git_commit *tip,
        FilesByPath &files,
        GitUpdate &update);
    bool mergeFile(
        git_index *index, const FileVersions &file, FilesByPath &files, GitUpdate &update);
    bool compare(const git_commit *before, const git_oid &after, QList<FileChange> &changes);

    git_repository *m_repository;
    const GeneratedTree &m_wanted;
    SignaturePtr m_author;
};

bool Updating::putFile(git_index *index, const QString &name, const QByteArray &content)
{
    const QByteArray path = name.toUtf8();
    git_index_entry entry {};
    entry.mode = GIT_FILEMODE_BLOB;
    entry.path = path.constData();
    return git_blob_create_from_buffer(
               &entry.id, m_repository, content.constData(), size_t(content.size()))
        == 0
        && git_index_add(index, &entry) == 0;
}

bool Updating::writeFiles(git_oid &tree, const FilesByPath &files)
{
    IndexPtr index;
    if (git_index_new(index.fill()) != 0) {
        return false;
    }
    for (const auto &[name, content] : files.asKeyValueRange()) {
        if (!putFile(index.get(), name, content)) {
            return false;
        }
    }
    return git_index_write_tree_to(&tree, index.get(), m_repository) == 0;
}

bool Updating::commit(git_oid &made,
    const QByteArray &message,
    const git_oid &tree,
    std::array<const git_commit *, 2> parents)
{
    TreePtr content;
    const auto end = std::ranges::remove(parents, nullptr).begin();
    return git_tree_lookup(content.fill(), m_repository, &tree) == 0
        && git_commit_create(&made,
               m_repository,
               nullptr,
               m_author.get(),
               m_author.get(),
               nullptr,
               message.constData(),
               content.get(),
               size_t(end - parents.begin()),
               parents.data())
        == 0;
}

bool Updating::mergeFile(
    git_index *index, const FileVersions &file, FilesByPath &files, GitUpdate &update)
{
    const bool isDefault = m_wanted.defaults.contains(file.path);
    const FileMerge merged = mergeManifests(file, isDefault ? ConflictSide::Git : m_wanted.winner);
    if (!isDefault) {
        update.conflicts += merged.conflicts;
    } else if (!merged.conflicts.isEmpty()) {
        update.keptByHand << file.path;
    }
    setContent(files, file.path, merged.nextBase);
    git_index_remove_bypath(index, file.path.toUtf8().constData()); // also its unmerged versions
    return !merged.content || putFile(index, file.path, *merged.content);
}

bool Updating::merge(git_oid &merged,
    const git_commit *last,
    const git_commit *tip,
    FilesByPath &files,
    GitUpdate &update)
{
    FilesByPath base = last != nullptr ? filesIn(last) : FilesByPath();
    base.insert(m_wanted.agreed);
    const auto treeOf = [this](const FilesByPath &content, TreePtr &tree) {
        git_oid id;
        return writeFiles(id, content) && git_tree_lookup(tree.fill(), m_repository, &id) == 0;
    };
    git_merge_options options = GIT_MERGE_OPTIONS_INIT;
    options.flags = 0; // a file that moved is a deleted one and a new one
    TreePtr ancestor;
    TreePtr theirs;
    TreePtr ours;
    IndexPtr index;
    if (!treeOf(base, ancestor) || !treeOf(files, ours) || git_commit_tree(theirs.fill(), tip) != 0
        || git_merge_trees(
               index.fill(), m_repository, ancestor.get(), theirs.get(), ours.get(), &options)
            != 0) {
        return false;
    }
    QStringList paths = base.keys() + files.keys();
    paths.removeDuplicates();
    for (const QString &path : std::as_const(paths)) {
        FileVersions file {path, contentAt(base, path), {}, contentAt(files, path)};
        if (file.base == file.generated) {
            continue;
        }
        file.inGit = fileIn(tip, path);
        file.mergedLines = mergedFileIn(m_repository, index.get(), path);
        if (file.inGit != file.base && file.inGit != file.generated
            && !mergeFile(index.get(), file, files, update)) {
            return false;
        }
    }
    // What is left has a file on one side and a folder on the other. No side can be chosen here.
    for (Unmerged &left : unmergedIn(index.get())) {
        const QString path = QString::fromUtf8(left.path);
        update.conflicts.append({path});
        setContent(files, path, contentAt(base, path));
        git_index_conflict_remove(index.get(), left.path.constData());
        if (left.person) {
            left.person->path = left.path.constData();
            left.person->flags = 0;
            if (git_index_add(index.get(), &*left.person) != 0) {
                return false;
            }
        }
    }
    return git_index_write_tree_to(&merged, index.get(), m_repository) == 0;
}

bool Updating::compare(const git_commit *before, const git_oid &after, QList<FileChange> &changes)
{
    TreePtr old;
    TreePtr made;
    DiffPtr diff;
    if ((before != nullptr && git_commit_tree(old.fill(), before) != 0)
        || git_tree_lookup(made.fill(), m_repository, &after) != 0
        || git_diff_tree_to_tree(diff.fill(), m_repository, old.get(), made.get(), nullptr) != 0) {
        return false;
    }
    for (size_t i = 0; i < git_diff_num_deltas(diff.get()); ++i) {
        const git_diff_delta *delta = git_diff_get_delta(diff.get(), i);
        const auto kind = delta->status == GIT_DELTA_ADDED ? FileChange::Kind::Added
            : delta->status == GIT_DELTA_DELETED           ? FileChange::Kind::Deleted
                                                           : FileChange::Kind::Changed;
        changes.append({QString::fromUtf8(delta->new_file.path), kind});
    }
    return true;
}

bool Updating::run(const QString &branch, GitUpdate &update)
{
    const CommitPtr tip = branchTip(m_repository, branch);
    if (tip) {
        update.before = update.after
            = QString::fromLatin1(git_oid_tostr_s(git_commit_id(tip.get())));
    }
    FilesByPath files;
    for (const GeneratedFile &file : m_wanted.files) {
        files.insert(file.path, file.content);
    }
    git_oid ours;
    if (!writeFiles(ours, files)) {
        return false;
    }
    const CommitPtr last
        = tip ? lastGenerated(m_repository, m_wanted.castle, tip.get()) : CommitPtr();
    const auto isRecorded
        = [&] { return last && git_oid_equal(git_commit_tree_id(last.get()), &ours) != 0; };
    if (isRecorded()) {
        return true; // they are there; what a person did to them since is the person's affair
    }
    git_oid content = ours;
    if (tip && !(merge(content, last.get(), tip.get(), files, update) && writeFiles(ours, files))) {
        return false;
    }
    if (isRecorded() && git_oid_equal(git_commit_tree_id(tip.get()), &content) != 0) {
        return true; // only unresolved conflicts are left
    }
    const QByteArray name = m_wanted.castleName.toUtf8();
    git_oid result;
    if (!commit(result,
            "Generate " + name + '\n' + trailer(m_wanted.castle, ours),
            ours,
            {last.get(), nullptr})) {
        return false;
    }
    CommitPtr generated;
    if (tip
        && (git_commit_lookup(generated.fill(), m_repository, &result) != 0
            || !commit(result, "Update " + name + '\n', content, {tip.get(), generated.get()}))) {
        return false;
    }
    update.after = QString::fromLatin1(git_oid_tostr_s(&result));
    return compare(tip.get(), content, update.changes);
}

Result<GitUpdate> prepareNow(const GitCopy &copy, const GeneratedTree &tree, const QDateTime &now)
{
    const auto secret
        = std::ranges::find(tree.files, Sensitivity::Secret, &GeneratedFile::sensitivity);
    if (secret != tree.files.cend()) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::Git", "%1 holds secrets and must be encrypted before it goes into Git")
                .arg(secret->path));
    }
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    GitUpdate update;
    if (!Updating(repository->get(), tree, now).run(copy.remote.branch, update)) {
        return copyFailure(copy.folder);
    }
    return update;
}

Result<QMap<QString, QByteArray>> readGeneratedNow(const GitCopy &copy, const QUuid &castle)
{
    const auto repository = openCopy(copy.folder);
    if (!repository) {
        return std::unexpected(repository.error());
    }
    const CommitPtr tip = branchTip(repository->get(), copy.remote.branch);
    const CommitPtr last = tip ? lastGenerated(repository->get(), castle, tip.get()) : CommitPtr();
    return last ? filesIn(last.get()) : QMap<QString, QByteArray>();
}

} // namespace

Async<GitUpdate> prepareUpdate(GitCopy copy, GeneratedTree tree, QDateTime now)
{
    if (copy.remote.isFolder()) { // as fetchBranch
        co_return prepareNow(copy, tree, now);
    }
    auto update = co_await runInPool([=] { return prepareNow(copy, tree, now); });
    co_return update;
}

Async<QMap<QString, QByteArray>> readGeneratedFiles(GitCopy copy, QUuid castle)
{
    if (copy.remote.isFolder()) { // as fetchBranch
        co_return readGeneratedNow(copy, castle);
    }
    auto files = co_await runInPool([=] { return readGeneratedNow(copy, castle); });
    co_return files;
}

} // namespace castello
