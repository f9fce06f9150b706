// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/gitupdate.h"

#include "backends/async/pool.h"
#include "backends/git/gitobjects_p.h"
#include "model/yaml/yamlreader.h"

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

/// One file in three versions; nothing = it is not there.
struct Conflict
{
    QByteArray path;
    std::optional<git_index_entry> before;
    std::optional<git_index_entry> person;
    std::optional<git_index_entry> we;
};

QList<Conflict> conflictsIn(git_index *index)
{
    QList<Conflict> found;
    ConflictsPtr conflicts;
    git_index_conflict_iterator_new(conflicts.fill(), index);
    const git_index_entry *before = nullptr;
    const git_index_entry *person = nullptr;
    const git_index_entry *we = nullptr;
    while (git_index_conflict_next(&before, &person, &we, conflicts.get()) == 0) {
        const auto entry = [](const git_index_entry *file) {
            return file != nullptr ? std::optional(*file) : std::nullopt;
        };
        const git_index_entry *any = person != nullptr ? person : we != nullptr ? we : before;
        found.append({any->path, entry(before), entry(person), entry(we)});
    }
    return found;
}

QByteArrayList linesOf(git_repository *repository, const git_oid &file)
{
    BlobPtr blob;
    return git_blob_lookup(blob.fill(), repository, &file) == 0
        ? QByteArray(static_cast<const char *>(git_blob_rawcontent(blob.get())),
              qsizetype(git_blob_rawsize(blob.get())))
              .split('\n')
        : QByteArrayList();
}

/// Whether all that was changed are versions of images, which Flux writes and no person: such lines
/// are marked.
bool hasOnlyOtherVersions(git_repository *repository, const git_oid &before, const git_oid &now)
{
    return std::ranges::equal(linesOf(repository, before),
        linesOf(repository, now),
        [](const QByteArray &one, const QByteArray &other) {
            const QByteArrayView marker = "\"$imagepolicy\"";
            return one == other || (one.contains(marker) && other.contains(marker));
        });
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
    /// On top of those of `base`, which may be null.
    bool writeFiles(git_oid &tree, const git_commit *base, const QMap<QString, QByteArray> &files);
    bool commit(git_oid &made,
        const QByteArray &message,
        const git_oid &tree,
        std::array<const git_commit *, 2> parents);
    /// A person's changes since `base`, and ours on top.
    bool merge(git_oid &merged,
        const git_commit *base,
        const git_tree *theirs,
        const git_tree *ours,
        QStringList &keptByHand);
    bool undoBrokenMerges(git_index *index, const git_tree *theirs, QStringList &keptByHand);
    bool compare(const git_commit *before, const git_oid &after, QList<FileChange> &changes);

    git_repository *m_repository;
    const GeneratedTree &m_wanted;
    SignaturePtr m_author;
};

bool Updating::writeFiles(
    git_oid &tree, const git_commit *base, const QMap<QString, QByteArray> &files)
{
    IndexPtr index;
    TreePtr below;
    if (git_index_new(index.fill()) != 0
        || (base != nullptr
            && (git_commit_tree(below.fill(), base) != 0
                || git_index_read_tree(index.get(), below.get()) != 0))) {
        return false;
    }
    for (const auto &[name, content] : files.asKeyValueRange()) {
        const QByteArray path = name.toUtf8();
        git_index_entry entry {};
        entry.mode = GIT_FILEMODE_BLOB;
        entry.path = path.constData();
        if (git_blob_create_from_buffer(
                &entry.id, m_repository, content.constData(), size_t(content.size()))
                != 0
            || git_index_add(index.get(), &entry) != 0) {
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

bool Updating::merge(git_oid &merged,
    const git_commit *base,
    const git_tree *theirs,
    const git_tree *ours,
    QStringList &keptByHand)
{
    TreePtr ancestor;
    git_oid agreed;
    if (!writeFiles(agreed, base, m_wanted.agreed)
        || git_tree_lookup(ancestor.fill(), m_repository, &agreed) != 0) {
        return false;
    }
    git_merge_options options = GIT_MERGE_OPTIONS_INIT;
    options.flags = 0; // a file that moved is a deleted one and a new one
    IndexPtr index;
    if (git_merge_trees(index.fill(), m_repository, ancestor.get(), theirs, ours, &options) != 0) {
        return false;
    }
    // Where both changed the same lines, or one deleted what the other changed, the person's file
    // stays whole: half of each would be a file that nobody wrote.
    for (const Conflict &conflict : conflictsIn(index.get())) {
        const bool isOurs = conflict.before && conflict.person
            && hasOnlyOtherVersions(m_repository, conflict.before->id, conflict.person->id);
        if (!isOurs) {
            keptByHand << QString::fromUtf8(conflict.path);
        }
        git_index_conflict_remove(index.get(), conflict.path.constData());
        if (auto kept = isOurs ? conflict.we : conflict.person) {
            kept->path = conflict.path.constData();
            kept->flags = 0;
            if (git_index_add(index.get(), &*kept) != 0) {
                return false;
            }
        }
    }
    return undoBrokenMerges(index.get(), theirs, keptByHand)
        && git_index_write_tree_to(&merged, index.get(), m_repository) == 0;
}

/// Lines that do not touch may still not go together: a key that both added stands twice.
bool Updating::undoBrokenMerges(git_index *index, const git_tree *theirs, QStringList &keptByHand)
{
    const auto isYaml = [](const QByteArray &text) {
        return readYamlDocuments(text, YamlDialect::OfOthers).has_value();
    };
    for (const GeneratedFile &file : m_wanted.files) {
        const QByteArray path = file.path.toUtf8();
        const git_index_entry *merged = git_index_get_bypath(index, path.constData(), 0);
        TreeEntryPtr person;
        if (merged == nullptr
            || git_tree_entry_bypath(person.fill(), theirs, path.constData()) != 0) {
            continue;
        }
        git_index_entry kept = *merged;
        kept.id = *git_tree_entry_id(person.get());
        kept.path = path.constData();
        const QByteArray text = linesOf(m_repository, merged->id).join('\n');
        if (text != file.content && !isYaml(text)
            && isYaml(linesOf(m_repository, kept.id).join('\n'))) {
            keptByHand << file.path;
            if (git_index_add(index, &kept) != 0) {
                return false;
            }
        }
    }
    return true;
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
    QMap<QString, QByteArray> files;
    for (const GeneratedFile &file : m_wanted.files) {
        files.insert(file.path, file.content);
    }
    git_oid ours;
    if (!writeFiles(ours, nullptr, files)) {
        return false;
    }
    const CommitPtr last
        = tip ? lastGenerated(m_repository, m_wanted.castle, tip.get()) : CommitPtr();
    if (last && git_oid_equal(git_commit_tree_id(last.get()), &ours) != 0) {
        return true; // they are there; what a person did to them since is the person's affair
    }
    const QByteArray name = m_wanted.castleName.toUtf8();
    git_oid generated;
    if (!commit(generated,
            "Generate " + name + '\n' + trailer(m_wanted.castle, ours),
            ours,
            {last.get(), nullptr})) {
        return false;
    }
    git_oid result = generated;
    git_oid content = ours;
    if (tip) {
        TreePtr theirs;
        TreePtr made;
        CommitPtr generatedCommit;
        if (git_commit_tree(theirs.fill(), tip.get()) != 0
            || git_tree_lookup(made.fill(), m_repository, &ours) != 0
            || git_commit_lookup(generatedCommit.fill(), m_repository, &generated) != 0
            || !merge(content, last.get(), theirs.get(), made.get(), update.keptByHand)
            || !commit(
                result, "Update " + name + '\n', content, {tip.get(), generatedCommit.get()})) {
            return false;
        }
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
