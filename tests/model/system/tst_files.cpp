// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/system/environment.h"
#include "model/system/files.h"
#include "tests/support/files.h"
#include "tests/support/platform.h"

#include <QTemporaryDir>
#include <QTest>

#include <future>

using namespace Qt::StringLiterals;

namespace tst_files {

using namespace castello;
using namespace castello::test;

class TestFiles : public QObject
{
    Q_OBJECT
    std::optional<QTemporaryDir> m_folder;
    QString m_path;

    [[nodiscard]] qsizetype fileCount() const
    {
        return QDir(m_folder->path()).entryList(QDir::Files).size();
    }

private Q_SLOTS:
    void init()
    {
        m_path = m_folder.emplace().filePath(u"città 東京.yaml"_s);
        QVERIFY(writeFile(m_path, "old"));
    }

    void aPrivateFileReplacesAPublicOne()
    {
        QVERIFY(
            QFile::setPermissions(m_path, QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));
        QVERIFY(!isPrivateFile(m_path));
        QVERIFY(replaceFile(m_path, "a\nb\n", Readers::Owner));
        QVERIFY(isPrivateFile(m_path));
        QCOMPARE(contentOf(m_path), "a\nb\n");
        QCOMPARE(fileCount(), 1);
    }

    void aNewFileIsPrivateBeforeItHasContent()
    {
        QFile file(m_path + u".new"_s);
        QVERIFY(openPrivate(file, QIODevice::WriteOnly | QIODevice::NewOnly));
        QVERIFY(isPrivateFile(file.fileName()));
        QFile existing(m_path);
        QVERIFY(!openPrivate(existing, QIODevice::WriteOnly | QIODevice::NewOnly));
        QVERIFY(openPrivate(existing, QIODevice::Append));
        QVERIFY(existing.write("er") == 2 && flushToDisk(existing));
        QCOMPARE(contentOf(m_path), "older");
    }

    void aReaderIsNamedAsTheCause()
    {
        QFile reader(m_path);
        QVERIFY(reader.open(QIODevice::ReadOnly));
        if (kIsWindows) {
            for (const auto &result :
                {replaceFile(m_path, "new"), renameFile(m_path, m_path + u'2')}) {
                QVERIFY(!result);
                QVERIFY(writeFailure(result.error(), ErrorCode::Unexpected, u"make room"_s)
                        .error()
                        .message.contains(u"another program has it open"));
            }
            QCOMPARE(contentOf(m_path), "old");
            QCOMPARE(fileCount(), 1);
            reader.close();
        }
        QVERIFY(replaceFile(m_path, "new"));
        QCOMPARE(contentOf(m_path), "new");
    }

    void aBriefReaderDoesNotFailASave()
    {
        QFile reader(m_path);
        QVERIFY(reader.open(QIODevice::ReadOnly));
        auto saved = std::async(std::launch::async, [this] { return replaceFile(m_path, "new"); });
        // The reader closes the file when the save has ended, or has waited for a quarter of its
        // patience.
        saved.wait_for(std::chrono::milliseconds(500));
        reader.close();
        QVERIFY(saved.get());
        QCOMPARE(contentOf(m_path), "new");
    }

    void renamingReplacesNothing()
    {
        QVERIFY(writeFile(m_path + u'2', "other"));
        QVERIFY(!renameFile(m_path + u'2', m_path));
        QCOMPARE(contentOf(m_path), "old");
    }

    void aFailureNamesTheFile()
    {
        const QString path = m_folder->filePath(u"missing/file"_s);
        const auto written = replaceFile(path, "new", Readers::Owner);
        QVERIFY(!written);
        QCOMPARE(written.error().code, ErrorCode::PermissionDenied);
        QVERIFY(written.error().message.contains(QDir::toNativeSeparators(path)));
    }

    void theEnvironmentIsReadAsUtf8()
    {
        setVariable("CASTELLO_PASSPHRASE", u"città 東京"_s);
        QCOMPARE(environmentBytes("CASTELLO_PASSPHRASE"), "città 東京");
    }
};

QTEST_GUILESS_MAIN(TestFiles)

} // namespace tst_files

#include "tst_files.moc"
