// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/site.h"
#include "backends/engine/etcd/etcdbackups.h"
#include "backends/engine/etcd/partfile.h"
#include "tests/support/files.h"
#include "tests/support/filesizelimit.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_etcdbackups {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QUuid kCastle(u"0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s);

QDateTime at(const QString &text)
{
    return QDateTime::fromString(u"2026-12-"_s + text + u":00Z"_s, Qt::ISODate);
}

} // namespace

class TestEtcdBackups : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void keepsWhatMayBeNeeded_data();
    void keepsWhatMayBeNeeded();
    void deletesNothingOfOthers();
    void forgetsWhatNobodyWritesAnyMore();
    void namesAreFree();
    void aPartIsAllOrNothing();
    void aFullDiskLeavesNothing();

private:
    EtcdBackup add(const QDateTime &takenAt, const QUuid &castle = kCastle);
    [[nodiscard]] QStringList names() const
    {
        return QDir(etcdBackupFolder(m_site)).entryList(QDir::Files | QDir::Hidden);
    }
    std::unique_ptr<QTemporaryDir> m_folder;
    Site m_site;
};

void TestEtcdBackups::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_site.filesFolder = m_folder->path();
    m_site.castleId = kCastle;
    m_site.castle.name = u"lab"_s;
    QVERIFY(prepareEtcdBackupFolder(m_site));
}

EtcdBackup TestEtcdBackups::add(const QDateTime &takenAt, const QUuid &castle)
{
    EtcdBackup backup;
    backup.path = newEtcdBackupPath(m_site, takenAt);
    backup.castle = castle;
    backup.castleName = u"lab"_s;
    backup.takenAt = takenAt;
    backup.bytes = 1;
    const bool isWritten = writeFile(backup.path, "x") && describeEtcdBackup(backup).has_value();
    return isWritten ? backup : EtcdBackup();
}

void TestEtcdBackups::keepsWhatMayBeNeeded_data()
{
    QTest::addColumn<QStringList>("backups"); // `DAYTIME`, `DAYTIME RUN`
    QTest::addColumn<QStringList>("deleted");
    QTest::newRow("none") << QStringList() << QStringList();
    QTest::newRow("the last one of a day")
        << QStringList {u"23T18:00"_s, u"23T12:00"_s, u"22T09:00"_s, u"22T08:00"_s}
        << QStringList {u"23T12:00"_s, u"22T08:00"_s};
    QTest::newRow("seven days, also with gaps") << QStringList {u"23T01:00"_s,
        u"21T01:00"_s,
        u"20T01:00"_s,
        u"19T01:00"_s,
        u"10T01:00"_s,
        u"09T01:00"_s,
        u"08T01:00"_s,
        u"07T01:00"_s,
        u"06T01:00"_s} << QStringList {u"08T01:00"_s, u"07T01:00"_s, u"06T01:00"_s};
    QTest::newRow("the last one before each change") << QStringList {u"23T18:00"_s,
        u"23T12:10 23T12:00"_s,
        u"23T12:05 23T12:00"_s,
        u"23T08:10 23T08:00"_s} << QStringList {u"23T12:05"_s};
}

void TestEtcdBackups::keepsWhatMayBeNeeded()
{
    QFETCH(QStringList, backups);
    QList<EtcdBackup> there;
    for (int hour = 19; hour >= 10; --hour) { // the newest stay, also those of one day
        there.append(EtcdBackup());
        there.last().takenAt = at(u"24T%1:00"_s.arg(hour));
    }
    for (const QString &text : std::as_const(backups)) {
        EtcdBackup backup;
        backup.takenAt = at(text.section(u' ', 0, 0));
        if (text.contains(u' ')) {
            backup.run = at(text.section(u' ', 1));
        }
        there.append(backup);
    }
    QStringList deleted;
    for (const EtcdBackup &backup : superfluousEtcdBackups(there)) {
        deleted.append(backup.takenAt.toString(u"dd'T'HH:mm"_s));
    }
    QTEST(deleted, "deleted");
}

void TestEtcdBackups::deletesNothingOfOthers()
{
    const EtcdBackup old = add(at(u"23T08:00"_s));
    const EtcdBackup other = add(at(u"23T09:00"_s), QUuid::createUuid());
    const EtcdBackup recent = add(at(u"23T10:00"_s));
    const QString folder = etcdBackupFolder(m_site);
    QVERIFY(writeFile(folder + u"/lab-20200101T000000Z.snapshot.age"_s, "without a description"));
    QVERIFY(writeFile(folder + u"/notes.snapshot.json"_s, "{}"));
    QCOMPARE(etcdBackups(m_site), (QList<EtcdBackup> {recent, old}));
    QCOMPARE(pruneEtcdBackups(m_site), QStringList()); // so few may all be of use
    for (int hour = 10; hour < 20; ++hour) {
        (void)add(at(u"24T%1:00"_s.arg(hour)));
    }
    const QStringList before = names();
    QCOMPARE(pruneEtcdBackups(m_site), QStringList {QFileInfo(old.path).fileName()});
    QCOMPARE(names().size(), before.size() - 2);
    QVERIFY(QFileInfo::exists(other.path));
    QCOMPARE(pruneEtcdBackups(m_site), QStringList());
}

void TestEtcdBackups::forgetsWhatNobodyWritesAnyMore()
{
    const QString folder = etcdBackupFolder(m_site);
    const auto write = [&folder](const QString &name, int hoursAgo) {
        QFile file(folder + u'/' + name);
        return file.open(QIODevice::WriteOnly)
            && file.setFileTime(QDateTime::currentDateTime().addSecs(-3600 * hoursAgo - 60),
                QFileDevice::FileModificationTime);
    };
    QVERIFY(write(u"lab-20261223T080000Z.snapshot.age.part"_s, 1));
    QVERIFY(write(u"lab-20261223T090000Z.snapshot.age.part"_s, 0));
    QVERIFY(write(u"lab-of-mine.part"_s, 1));
    QCOMPARE(pruneEtcdBackups(m_site), QStringList {u"lab-20261223T080000Z.snapshot.age.part"_s});
    QCOMPARE(names().size(), 3);
}

void TestEtcdBackups::namesAreFree()
{
    const auto now = at(u"23T08:00"_s);
    QVERIFY(add(now).path.endsWith(u"/backups/etcd/lab-20261223T080000Z.snapshot.age"_s));
    QVERIFY(add(now).path.endsWith(u"/lab-20261223T080001Z.snapshot.age"_s));
    QVERIFY(contentOf(etcdBackupFolder(m_site) + u"/.gitignore"_s).endsWith("\n*\n"));
    QVERIFY(writeFile(etcdBackupFolder(m_site) + u"/.gitignore"_s, "mine"));
    QVERIFY(prepareEtcdBackupFolder(m_site));
    QCOMPARE(contentOf(etcdBackupFolder(m_site) + u"/.gitignore"_s), "mine"_ba);
}

void TestEtcdBackups::aPartIsAllOrNothing()
{
    const QString path = m_folder->filePath(u"long"_s);
    {
        PartFile given;
        QVERIFY(given.open(path));
        QVERIFY(given.write("half"));
        QCOMPARE(PartFile().open(path).error().code, ErrorCode::Conflict);
    }
    QVERIFY(!QFileInfo::exists(path) && !QFileInfo::exists(path + u".part"_s));
    {
        PartFile whole;
        QVERIFY(whole.open(path));
        QVERIFY(whole.write("whole") && whole.flush() && whole.appear());
    }
    QCOMPARE(contentOf(path), "whole"_ba);
    QVERIFY(!QFileInfo::exists(path + u".part"_s));
    const auto nowhere = PartFile().open(m_folder->filePath(u"no/folder/long"_s));
    QCOMPARE(nowhere.error().code, ErrorCode::PermissionDenied);
}

void TestEtcdBackups::aFullDiskLeavesNothing()
{
    CASTELLO_REQUIRE_FILE_SIZE_LIMIT();
    const QString path = m_folder->filePath(u"long"_s);
    const FileSizeLimit limit(100'000);
    {
        PartFile file;
        QVERIFY(file.open(path));
        Result<void> written;
        for (int i = 0; written && i < 10; ++i) {
            written = file.write(QByteArray(65536, 'x'));
        }
        QVERIFY(!written);
        QVERIFY(written.error().message.contains(path));
    }
    QVERIFY(!QFileInfo::exists(path) && !QFileInfo::exists(path + u".part"_s));
    {
        const FileSizeLimit full(0);
        PartFile file;
        QVERIFY(file.open(path));
        QVERIFY(!file.write("stays in the buffer") || !file.flush());
    }
    QVERIFY(!QFileInfo::exists(path + u".part"_s));
}

QTEST_GUILESS_MAIN(TestEtcdBackups)

} // namespace tst_etcdbackups

#include "tst_etcdbackups.moc"
