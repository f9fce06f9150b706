// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/githost.h"

#include "backends/lab/client/labpaths.h"

#include <git2.h>

#include <memory>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

template <auto Free>
struct Deleter
{
    template <class T>
    void operator()(T *object) const
    {
        Free(object);
    }
};
using Repository = std::unique_ptr<git_repository, Deleter<git_repository_free>>;
using Commit = std::unique_ptr<git_commit, Deleter<git_commit_free>>;
using Tree = std::unique_ptr<git_tree, Deleter<git_tree_free>>;
using Blob = std::unique_ptr<git_blob, Deleter<git_blob_free>>;
using Signature = std::unique_ptr<git_signature, Deleter<git_signature_free>>;

Repository open(const QString &folder, const QString &remote)
{
    Repository repository;
    git_repository_open_bare(
        std::out_ptr(repository), labRepositoryPath(folder, remote).toUtf8().constData());
    return repository;
}

/// What a walk over a tree collects.
struct Files
{
    git_repository *repository;
    QMap<QString, QByteArray> found;
};

int collect(const char *folder, const git_tree_entry *entry, void *payload)
{
    auto *files = static_cast<Files *>(payload);
    Blob blob;
    if (git_tree_entry_type(entry) == GIT_OBJECT_BLOB
        && git_blob_lookup(std::out_ptr(blob), files->repository, git_tree_entry_id(entry)) == 0) {
        files->found.insert(
            QString::fromUtf8(folder) + QString::fromUtf8(git_tree_entry_name(entry)),
            QByteArray(static_cast<const char *>(git_blob_rawcontent(blob.get())),
                qsizetype(git_blob_rawsize(blob.get()))));
    }
    return 0;
}

} // namespace

GitHost::GitHost(QString folder)
    : m_folder(std::move(folder))
{
    git_libgit2_init(); // for as long as the program lives
}

QString GitHost::addRepository(const QString &remote) const
{
    if (m_folder.isEmpty() || open(m_folder, remote)) {
        return {};
    }
    git_repository_init_options options = GIT_REPOSITORY_INIT_OPTIONS_INIT;
    options.flags = GIT_REPOSITORY_INIT_BARE | GIT_REPOSITORY_INIT_MKPATH;
    Repository made;
    const QByteArray path = labRepositoryPath(m_folder, remote).toUtf8();
    return git_repository_init_ext(std::out_ptr(made), path.constData(), &options) == 0
        ? QString()
        : u"the repository %1 cannot be made"_s.arg(QString::fromUtf8(path));
}

std::expected<QString, QString> GitHost::tip(const QString &url, const QString &branch) const
{
    const Repository repository = open(m_folder, url);
    if (!repository) {
        return std::unexpected(
            u"failed to checkout and determine revision: unable to clone: repository not found"_s);
    }
    if (refusesKeys) {
        return std::unexpected(u"failed to checkout and determine revision: unable to clone '%1': "
                               "ssh: handshake failed: ssh: unable to authenticate"_s.arg(url));
    }
    git_oid id;
    const QByteArray name = "refs/heads/" + branch.toUtf8();
    if (git_reference_name_to_id(&id, repository.get(), name.constData()) != 0) {
        return std::unexpected(
            u"failed to checkout and determine revision: couldn't find remote ref \"%1\""_s.arg(
                QString::fromUtf8(name)));
    }
    return QString::fromLatin1(git_oid_tostr_s(&id));
}

QMap<QString, QByteArray> GitHost::files(const QString &url, const QString &commit) const
{
    const Repository repository = open(m_folder, url);
    git_oid id;
    Commit found;
    Tree tree;
    if (!repository || git_oid_fromstr(&id, commit.toLatin1().constData()) != 0
        || git_commit_lookup(std::out_ptr(found), repository.get(), &id) != 0) {
        return {};
    }
    git_commit_tree(std::out_ptr(tree), found.get());
    Files files {repository.get(), {}};
    git_tree_walk(tree.get(), GIT_TREEWALK_PRE, collect, &files);
    return files.found;
}

bool GitHost::commit(const QString &url,
    const QString &branch,
    const QMap<QString, QByteArray> &changed,
    qint64 secondsSinceEpoch) const
{
    const Repository repository = open(m_folder, url);
    const QByteArray name = "refs/heads/" + branch.toUtf8();
    git_oid id;
    Commit parent;
    Tree tree;
    if (!repository || git_reference_name_to_id(&id, repository.get(), name.constData()) != 0
        || git_commit_lookup(std::out_ptr(parent), repository.get(), &id) != 0
        || git_commit_tree(std::out_ptr(tree), parent.get()) != 0) {
        return false;
    }
    for (const auto &[file, content] : changed.asKeyValueRange()) {
        const QByteArray path = file.toUtf8();
        git_tree_update update {GIT_TREE_UPDATE_UPSERT, {}, GIT_FILEMODE_BLOB, path.constData()};
        if (git_blob_create_from_buffer(
                &update.id, repository.get(), content.constData(), size_t(content.size()))
                != 0
            || git_tree_create_updated(&id, repository.get(), tree.get(), 1, &update) != 0
            || git_tree_lookup(std::out_ptr(tree), repository.get(), &id) != 0) {
            return false;
        }
    }
    Signature author;
    const git_commit *first = parent.get();
    return git_signature_new(std::out_ptr(author), "Flux", "flux@lab.invalid", secondsSinceEpoch, 0)
        == 0
        && git_commit_create(&id,
               repository.get(),
               name.constData(),
               author.get(),
               author.get(),
               nullptr,
               "Update from image update automation\n",
               tree.get(),
               1,
               &first)
        == 0;
}

} // namespace castello::lab
