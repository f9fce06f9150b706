// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a person did to a repository survives everything that Castello brings there.
#include "backends/git/gitupdate.h"
#include "tests/backends/git/person.h"
#include "tests/support/await.h"

#include <QTest>

namespace tst_gitupdate {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

using Files = QMap<QString, QByteArray>;

class TestGitUpdate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void beginsAnEmptyRepository();
    void bringsNothingTwice();
    void keepsWhatAPersonAdded();
    void keepsWhatAPersonChanged();
    void saysWhatItDidNotChange();
    void versionsThatFluxWroteAreNobodysWork();
    void keepsWhatWasPutIntoOurCommit();
    void keepsWhatAPersonDeleted();
    void takesAwayWhatIsNoLongerGenerated();
    void keepsAFolderInThePlaceOfAFile();
    void keepsCastlesApart();
    void noticesARival();
    void saysThatThereIsNoRepository();
    void refusesSecrets();

private:
    [[nodiscard]] GeneratedTree tree(const Files &files, const QUuid &castle = kCastle) const;
    /// As a run does it. Returns what was brought.
    GitUpdate bring(const Files &files, const QUuid &castle = kCastle);
    [[nodiscard]] QByteArray contentOf(const QString &path) const;

    static inline const QUuid kCastle {u"0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s};
    std::unique_ptr<QTemporaryDir> m_folder;
    GitCopy m_copy;
};

GeneratedTree TestGitUpdate::tree(const Files &files, const QUuid &castle) const
{
    GeneratedTree tree {castle, u"tazlab"_s, {}};
    for (const auto &[path, content] : files.asKeyValueRange()) {
        tree.files.append({path, content, Sensitivity::Public});
    }
    return tree;
}

GitUpdate TestGitUpdate::bring(const Files &files, const QUuid &castle)
{
    const auto fetched = await(fetchBranch(m_copy, {}));
    if (!fetched) {
        qFatal("%s", qPrintable(fetched.error().toString()));
    }
    const auto update = await(prepareUpdate(
        m_copy, tree(files, castle), QDateTime::fromSecsSinceEpoch(1'795'368'000, QTimeZone::UTC)));
    if (!update) {
        qFatal("%s", qPrintable(update.error().toString()));
    }
    if (update->isNeeded()) {
        const auto pushed = await(pushBranch(m_copy, update->after, {}));
        if (!pushed) {
            qFatal("%s", qPrintable(pushed.error().toString()));
        }
    }
    return *update;
}

QByteArray TestGitUpdate::contentOf(const QString &path) const
{
    (void)await(fetchBranch(m_copy, {}));
    return readBranchFile(m_copy, path).value_or(std::nullopt).value_or(QByteArray());
}

void TestGitUpdate::init()
{
    m_folder = std::make_unique<QTemporaryDir>(quickFolder());
    m_copy = {m_folder->filePath(u"copy"_s), {m_folder->filePath(u"remote.git"_s), u"main"_s, {}}};
    QProcess::execute(
        u"git"_s, {u"init"_s, u"-q"_s, u"--bare"_s, u"-b"_s, u"main"_s, m_copy.remote.url});
}

void TestGitUpdate::beginsAnEmptyRepository()
{
    const GitUpdate update = bring({{u"a.yaml"_s, "a: 1\n"}, {u"apps/b.yaml"_s, "b: 1\n"}});
    QVERIFY(update.before.isEmpty());
    QCOMPARE(update.changes,
        (QList<FileChange> {
            {u"a.yaml"_s, FileChange::Kind::Added}, {u"apps/b.yaml"_s, FileChange::Kind::Added}}));
    QCOMPARE(contentOf(u"apps/b.yaml"_s), "b: 1\n");
}

void TestGitUpdate::bringsNothingTwice()
{
    const Files files {{u"a.yaml"_s, "a: 1\n"}};
    const GitUpdate first = bring(files);
    const GitUpdate second = bring(files);
    QVERIFY(!second.isNeeded());
    QCOMPARE(second.before, first.after);
}

void TestGitUpdate::keepsWhatAPersonAdded()
{
    Person anna(m_copy.remote.url);
    anna.change({{u"README.md"_s, "Mine.\n"}});
    bring({{u"a.yaml"_s, "a: 1\n"}});
    anna.change({{u"apps/blog.yaml"_s, "blog: 1\n"}});
    const GitUpdate update = bring({{u"a.yaml"_s, "a: 2\n"}});
    QCOMPARE(update.changes, (QList<FileChange> {{u"a.yaml"_s, FileChange::Kind::Changed}}));
    QCOMPARE(contentOf(u"README.md"_s), "Mine.\n");
    QCOMPARE(contentOf(u"apps/blog.yaml"_s), "blog: 1\n");
}

void TestGitUpdate::keepsWhatAPersonChanged()
{
    const QByteArray lines = "a: 1\nb: 1\nc: 1\nd: 1\ne: 1\nf: 1\n";
    bring({{u"a.yaml"_s, lines}});
    Person anna(m_copy.remote.url);
    anna.change({{u"a.yaml"_s, QByteArray(lines).replace("a: 1", "a: 7")}});
    QVERIFY(!bring({{u"a.yaml"_s, lines}}).isNeeded()); // nothing of ours is to be brought

    const GitUpdate update = bring({{u"a.yaml"_s, QByteArray(lines).replace("f: 1", "f: 2")}});
    QCOMPARE(update.conflicts, {});
    QCOMPARE(contentOf(u"a.yaml"_s), "a: 7\nb: 1\nc: 1\nd: 1\ne: 1\nf: 2\n");
}

void TestGitUpdate::saysWhatItDidNotChange()
{
    bring({{u"a.yaml"_s, "a: 1\n"}, {u"b.yaml"_s, "b: 1\n"}});
    Person anna(m_copy.remote.url);
    anna.change({{u"a.yaml"_s, "a: 7\n"}});
    const Files wanted {{u"a.yaml"_s, "a: 2\n"}, {u"b.yaml"_s, "b: 2\n"}};
    const GitUpdate update = bring(wanted);
    QCOMPARE(update.conflicts, (QList<GitConflict> {{u"a.yaml"_s, {}, u"a"_s}}));
    QCOMPARE(update.changes, (QList<FileChange> {{u"b.yaml"_s, FileChange::Kind::Changed}}));
    QCOMPARE(contentOf(u"a.yaml"_s), "a: 7\n");
    const GitUpdate again = bring(wanted);
    QVERIFY(!again.isNeeded());
    QCOMPARE(again.conflicts, update.conflicts);

    anna.change({{u"a.yaml"_s, "a: 2\n"}});
    QCOMPARE(bring(wanted).conflicts, {});
}

void TestGitUpdate::versionsThatFluxWroteAreNobodysWork()
{
    const QByteArray marker = " # {\"$imagepolicy\": \"flux-system:blog\"}\n";
    bring({{u"a.yaml"_s, "image: blog:1" + marker}});
    Person flux(m_copy.remote.url);
    flux.change({{u"a.yaml"_s, "image: blog:2" + marker}});
    QVERIFY(!bring({{u"a.yaml"_s, "image: blog:1" + marker}}).isNeeded()); // it follows
    const GitUpdate pinned = bring({{u"a.yaml"_s, "image: blog:7\n"}});
    QCOMPARE(pinned.conflicts, {});
    QCOMPARE(contentOf(u"a.yaml"_s), "image: blog:7\n");
}

void TestGitUpdate::keepsWhatWasPutIntoOurCommit()
{
    bring({{u"a.yaml"_s, "a: 1\n"}});
    Person(m_copy.remote.url).amend({{u"README.md"_s, "Mine.\n"}}); // and the message stays ours
    QCOMPARE(bring({{u"a.yaml"_s, "a: 2\n"}}).conflicts, (QList<GitConflict> {{u"a.yaml"_s}}));
    QCOMPARE(contentOf(u"README.md"_s), "Mine.\n");
    QVERIFY(!bring({{u"a.yaml"_s, "a: 2\n"}}).isNeeded());
    bring({{u"a.yaml"_s, "a: 3\n"}});
    QCOMPARE(contentOf(u"README.md"_s), "Mine.\n");
}

void TestGitUpdate::keepsWhatAPersonDeleted()
{
    bring({{u"a.yaml"_s, "a: 1\n"}, {u"b.yaml"_s, "b: 1\n"}});
    Person anna(m_copy.remote.url);
    anna.change({{u"a.yaml"_s, {}}});
    const GitUpdate update = bring({{u"a.yaml"_s, "a: 2\n"}, {u"b.yaml"_s, "b: 2\n"}});
    QCOMPARE(update.conflicts, (QList<GitConflict> {{u"a.yaml"_s}}));
    QCOMPARE(contentOf(u"a.yaml"_s), QByteArray());
    QCOMPARE(contentOf(u"b.yaml"_s), "b: 2\n");
}

void TestGitUpdate::takesAwayWhatIsNoLongerGenerated()
{
    bring({{u"a.yaml"_s, "a: 1\n"}, {u"b.yaml"_s, "b: 1\n"}, {u"c.yaml"_s, "c: 1\n"}});
    Person anna(m_copy.remote.url);
    anna.change({{u"c.yaml"_s, "c: 7\n"}});
    const GitUpdate update = bring({{u"a.yaml"_s, "a: 1\n"}});
    QCOMPARE(update.changes, (QList<FileChange> {{u"b.yaml"_s, FileChange::Kind::Deleted}}));
    QCOMPARE(update.conflicts, (QList<GitConflict> {{u"c.yaml"_s}}));
    QCOMPARE(contentOf(u"c.yaml"_s), "c: 7\n");
}

void TestGitUpdate::keepsAFolderInThePlaceOfAFile()
{
    bring({{u"a.yaml"_s, "a: 1\n"}});
    Person(m_copy.remote.url).change({{u"b.yaml/notes"_s, "Mine.\n"}});
    const GitUpdate update = bring({{u"a.yaml"_s, "a: 1\n"}, {u"b.yaml"_s, "b: 1\n"}});
    QCOMPARE(update.conflicts, (QList<GitConflict> {{u"b.yaml"_s}}));
    QCOMPARE(contentOf(u"b.yaml/notes"_s), "Mine.\n");
}

void TestGitUpdate::keepsCastlesApart()
{
    const QUuid other(u"1b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s);
    bring({{u"clusters/a.yaml"_s, "a: 1\n"}, {u"shared.yaml"_s, "s: 1\n"}});
    bring({{u"clusters/b.yaml"_s, "b: 1\n"}, {u"shared.yaml"_s, "s: 1\n"}}, other);
    bring({{u"clusters/a.yaml"_s, "a: 2\n"}, {u"shared.yaml"_s, "s: 1\n"}});
    QCOMPARE(contentOf(u"clusters/a.yaml"_s), "a: 2\n");
    QCOMPARE(contentOf(u"clusters/b.yaml"_s), "b: 1\n");
}

void TestGitUpdate::noticesARival()
{
    bring({{u"a.yaml"_s, "a: 1\n"}});
    Person anna(m_copy.remote.url);
    const auto update = await(prepareUpdate(m_copy, tree({{u"a.yaml"_s, "a: 2\n"}}), {}));
    QVERIFY(update);
    anna.change({{u"b.yaml"_s, "b: 1\n"}});
    const auto pushed = await(pushBranch(m_copy, update->after, {}));
    QVERIFY(!pushed);
    QCOMPARE(pushed.error().code, ErrorCode::Conflict);
    QCOMPARE(contentOf(u"b.yaml"_s), "b: 1\n");
}

void TestGitUpdate::saysThatThereIsNoRepository()
{
    m_copy.remote.url = m_folder->filePath(u"nowhere.git"_s);
    const auto fetched = await(fetchBranch(m_copy, {}));
    QVERIFY(!fetched);
    QCOMPARE(fetched.error().code, ErrorCode::NotFound);
    QVERIFY(fetched.error().message.contains(m_copy.remote.url));
}

void TestGitUpdate::refusesSecrets()
{
    GeneratedTree secret = tree({{u"a.yaml"_s, "a: 1\n"}});
    secret.files.first().sensitivity = Sensitivity::Secret;
    const auto update = await(prepareUpdate(m_copy, secret, {}));
    QVERIFY(!update);
    QCOMPARE(update.error().code, ErrorCode::InvalidInput);
}

QTEST_GUILESS_MAIN(TestGitUpdate)

} // namespace tst_gitupdate

#include "tst_gitupdate.moc"
