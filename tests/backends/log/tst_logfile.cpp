// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/log/calllog.h"
#include "backends/log/logfile.h"
#include "tests/support/files.h"
#include "tests/support/platform.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace tst_logfile {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

CASTELLO_LOG_CATEGORY(logServer, "server")

} // namespace

class TestLogFile : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(!logServer().isInfoEnabled()); }

    void init()
    {
        m_file = m_folder.filePath(QString::fromLatin1(QTest::currentTestFunction()) + u"/a.log"_s);
        startLog(m_file, false);
        setLoggedCastle(u"home"_s);
    }

    void aCallIsOneLineWithoutItsQuery()
    {
        QVERIFY(!QFile::exists(m_file));
        CallLog(logServer, u"GET"_s, u"host/a%20b?signature=canary"_s).finish(u"200"_s);
        CallLog(nullptr, u"GET"_s, u"silent"_s).finish(u"200"_s);
        static const QRegularExpression line(
            uR"(\A[-0-9]+T[0-9:.]+Z \d+ home server: GET host/a%20b -> 200 \(\d+ ms\)\n\z)"_s);
        const QString written = QString::fromUtf8(test::contentOf(m_file));
        QVERIFY2(written.contains(line), qPrintable(written));
        QVERIFY(test::isPrivateFile(m_file));
    }

    void aServerCannotForgeALineOrLeakAToken()
    {
        qCInfo(logServer).noquote() << u"refused\n\x1b[2Jnext token=canary"_s;
        const QByteArray written = test::contentOf(m_file);
        QCOMPARE(written.count('\n'), 1);
        QVERIFY2(written.endsWith("server: refused  [2Jnext token=<redacted>\n"), written);
    }

    void readsTheLastLinesOfOneCastle()
    {
        for (int i = 0; i < 6; ++i) {
            setLoggedCastle(i % 2 == 0 ? u"home"_s : u"other"_s);
            qCInfo(logServer) << i;
        }
        const QStringList lines = readLog(m_file, u"home"_s, 2);
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines.at(0).endsWith(u": 2") && lines.at(1).endsWith(u": 4"));
        QCOMPARE(readLog(m_file, u"none"_s, 2), QStringList());
    }

    void keepsTwoFilesOfLimitedSize()
    {
        const QString filler = u"- "_s.repeated(900);
        const qsizetype count = 3 * kLargestLogFile / filler.size();
        for (qsizetype i = 1; i <= count; ++i) {
            qCInfo(logServer).noquote() << filler << i;
        }
        const QFileInfoList files = QFileInfo(m_file).dir().entryInfoList(QDir::Files);
        QCOMPARE(files.size(), 2);
        for (const QFileInfo &file : files) {
            QCOMPARE_LT(file.size(), kLargestLogFile + 2 * filler.size());
        }
        const QStringList lines = readLog(m_file, u"home"_s, count);
        QCOMPARE_GT(lines.size(), count / 4);
        for (qsizetype i = 0; i < lines.size(); ++i) {
            QCOMPARE(lines.at(i).section(u' ', -1).toInt(), count - lines.size() + i + 1);
        }
    }

    void aFileThatCannotBeWrittenStopsNothing()
    {
        qCInfo(logServer) << "kept";
        startLog(m_file + u"/below-a-file.log"_s, false);
        qCInfo(logServer) << "lost";
        QCOMPARE(readLog(m_file, u"home"_s, 9).size(), 1);
    }

private:
    QTemporaryDir m_folder;
    QString m_file;
};

QTEST_GUILESS_MAIN(TestLogFile)

} // namespace tst_logfile

#include "tst_logfile.moc"
