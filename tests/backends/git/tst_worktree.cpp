// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Some files of a person's folder are kept; everything else there is left alone.
#include "backends/git/worktree.h"
#include "tests/backends/git/person.h"
#include "tests/support/await.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_worktree {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestWorkTree : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void keepsAFolderThatGitDoesNotKnow();
    void keepsFilesInAClone();
    void leavesAloneWhatIsStaged();
    void staysOutOfOtherRepositories();
    void saysThatThereIsMore();
    void saysThatAnotherBranchIsCheckedOut();
    void saysThatAFileIsIgnored();

private:
    KeptFiles compare(const QStringList &files)
    {
        const auto kept = await(compareWithKept(m_tree, files, {}));
        if (!kept) {
            qFatal("%s", qPrintable(kept.error().toString()));
        }
        return *kept;
    }
    Result<void> keep(const QStringList &files)
    {
        return await(keepFiles(
            m_tree, files, u"Keep tazlab\n"_s, QDateTime::fromSecsSinceEpoch(1'795'368'000), {}));
    }
    void cloneInto(const QString &folder)
    {
        QProcess::execute(u"git"_s, {u"clone"_s, u"-q"_s, m_remote, folder});
        // Under Wine, Git is a Linux program, and has recorded the Linux path of the remote.
        QString config = QString::fromUtf8(contentOf(folder + u"/.git/config"_s));
        config.replace(QRegularExpression(u"url = .*"_s), u"url = "_s + m_remote);
        QVERIFY(writeFile(folder + u"/.git/config"_s, config.toUtf8()));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_remote;
    WorkTree m_tree;
};

const QStringList kFiles {u"a.castle.yaml"_s, u"secrets.sops.yaml"_s};

void TestWorkTree::init()
{
    m_folder = std::make_unique<QTemporaryDir>(quickFolder());
    m_remote = m_folder->filePath(u"remote.git"_s);
    QProcess::execute(u"git"_s, {u"init"_s, u"-q"_s, u"--bare"_s, u"-b"_s, u"main"_s, m_remote});
    m_tree = {m_folder->filePath(u"castle"_s), {m_remote, u"main"_s, {}}};
    QVERIFY(QDir().mkpath(m_tree.folder));
    QVERIFY(writeFile(m_tree.folder + u"/a.castle.yaml"_s, "a: 1\n"));
    QVERIFY(writeFile(m_tree.folder + u"/notes.txt"_s, "mine\n"));
}

void TestWorkTree::keepsAFolderThatGitDoesNotKnow()
{
    QCOMPARE(compare(kFiles).changes.size(), 2); // the secrets are to come
    QVERIFY(!QFile::exists(m_tree.folder + u"/.git"_s)); // a look changes nothing
    QVERIFY(writeFile(m_tree.folder + u"/secrets.sops.yaml"_s, "s: ENC\n"));
    QVERIFY(keep(kFiles));
    QVERIFY(!compare(kFiles).isNeeded());
    QVERIFY(keep(kFiles + QStringList {u"later.sops.yaml"_s})); // what is to come makes no commit
    Person anna(m_remote);
    QCOMPARE(anna.run({u"rev-list"_s, u"--count"_s, u"HEAD"_s}), "1\n");
    QCOMPARE(anna.run({u"ls-files"_s}), "a.castle.yaml\nsecrets.sops.yaml\n");
    QVERIFY(writeFile(m_tree.folder + u"/a.castle.yaml"_s, "a: 2\n"));
    QCOMPARE(compare(kFiles).changes,
        (QList<FileChange> {{u"a.castle.yaml"_s, FileChange::Kind::Changed}}));
}

void TestWorkTree::keepsFilesInAClone()
{
    Person anna(m_remote);
    anna.change({{u"README.md"_s, "Ours.\n"}, {u"castles/a.castle.yaml"_s, "a: 0\n"}});
    const QString clone = m_folder->filePath(u"clone"_s);
    cloneInto(clone);
    m_tree.folder = clone + u"/castles"_s;
    QVERIFY(!compare({kFiles.first()}).isNeeded());
    QVERIFY(writeFile(m_tree.folder + u"/a.castle.yaml"_s, "a: 1\n"));
    QVERIFY(keep({kFiles.first()}));
    QVERIFY(!compare({kFiles.first()}).isNeeded());
    QProcess status;
    status.setWorkingDirectory(clone);
    status.start(u"git"_s, {u"status"_s, u"--porcelain"_s});
    QVERIFY(status.waitForFinished());
    QCOMPARE(status.readAllStandardOutput(), QByteArray());
    anna.run({u"pull"_s, u"-q"_s, u"origin"_s, u"main"_s});
    QCOMPARE(anna.run({u"show"_s, u"HEAD:castles/a.castle.yaml"_s}), "a: 1\n");
    QCOMPARE(anna.run({u"show"_s, u"HEAD:README.md"_s}), "Ours.\n");
}

void TestWorkTree::leavesAloneWhatIsStaged()
{
    QVERIFY(keep({kFiles.first()}));
    QProcess::execute(u"git"_s, {u"-C"_s, m_tree.folder, u"add"_s, u"notes.txt"_s});
    QVERIFY(writeFile(m_tree.folder + u"/a.castle.yaml"_s, "a: 2\n"));
    QVERIFY(keep({kFiles.first()}));
    QCOMPARE(Person(m_remote).run({u"ls-files"_s}), "a.castle.yaml\n");
    QProcess staged;
    staged.start(u"git"_s, {u"-C"_s, m_tree.folder, u"diff"_s, u"--cached"_s, u"--name-only"_s});
    QVERIFY(staged.waitForFinished());
    QCOMPARE(staged.readAllStandardOutput(), "notes.txt\n");
}

void TestWorkTree::staysOutOfOtherRepositories()
{
    const QString home = m_folder->path(); // whose files a person keeps in Git as well
    QProcess::execute(u"git"_s, {u"init"_s, u"-q"_s, u"-b"_s, u"main"_s, home});
    QVERIFY(keep({kFiles.first()}));
    QVERIFY(QFile::exists(m_tree.folder + u"/.git"_s));
    QCOMPARE(Person(m_remote).run({u"ls-files"_s}), "a.castle.yaml\n");
    m_tree.folder = home;
    const auto kept = keep({kFiles.first()});
    QVERIFY(!kept);
    QCOMPARE(kept.error().code, ErrorCode::Conflict);
    QVERIFY2(kept.error().message.contains(u"not a clone"), qPrintable(kept.error().message));
}

void TestWorkTree::saysThatThereIsMore()
{
    Person anna(m_remote);
    anna.change({{u"README.md"_s, "Ours.\n"}});
    auto kept = keep(kFiles); // no clone of it
    QVERIFY(!kept);
    QCOMPARE(kept.error().code, ErrorCode::Conflict);
    QVERIFY2(kept.error().message.contains(u"clone"), qPrintable(kept.error().message));
    QVERIFY(!QFile::exists(m_tree.folder + u"/.git"_s));

    m_tree.folder = m_folder->filePath(u"clone"_s);
    cloneInto(m_tree.folder);
    anna.change({{u"README.md"_s, "Ours, too.\n"}});
    QVERIFY(writeFile(m_tree.folder + u"/a.castle.yaml"_s, "a: 1\n"));
    kept = keep(kFiles);
    QVERIFY(!kept);
    QCOMPARE(kept.error().code, ErrorCode::Conflict);
    QVERIFY2(kept.error().message.contains(u"git pull"), qPrintable(kept.error().message));
}

void TestWorkTree::saysThatAnotherBranchIsCheckedOut()
{
    QVERIFY(keep({kFiles.first()}));
    QProcess::execute(u"git"_s, {u"-C"_s, m_tree.folder, u"switch"_s, u"-q"_s, u"-c"_s, u"try"_s});
    const auto kept = keep({kFiles.first()});
    QVERIFY(!kept);
    QCOMPARE(kept.error().code, ErrorCode::Conflict);
    QVERIFY2(kept.error().message.contains(u"main"), qPrintable(kept.error().message));
}

void TestWorkTree::saysThatAFileIsIgnored()
{
    QVERIFY(keep({kFiles.first()}));
    QVERIFY(writeFile(m_tree.folder + u"/.gitignore"_s, "*.sops.yaml\n"));
    QVERIFY(writeFile(m_tree.folder + u"/secrets.sops.yaml"_s, "s: ENC\n"));
    const auto kept = keep(kFiles);
    QVERIFY(!kept);
    QVERIFY2(kept.error().message.contains(kFiles.last()), qPrintable(kept.error().message));
    QVERIFY(writeFile(m_tree.folder + u"/.gitignore"_s, "*.yaml\n"));
    QVERIFY(keep({kFiles.first()})); // Git knew it before
}

QTEST_GUILESS_MAIN(TestWorkTree)

} // namespace tst_worktree

#include "tst_worktree.moc"
