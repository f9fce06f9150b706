// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/age.h"
#include "tests/support/files.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_realage {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// Other people's implementations open what Castello encrypted, and the other way round.
class TestRealAge : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void opensOurs_data() { addPrograms(); }
    void opensOurs();
    void isOpenedByUs_data() { addPrograms(); }
    void isOpenedByUs();

private:
    /// With age's own arguments.
    static void addPrograms();
    QByteArray run(const QStringList &arguments, const QByteArray &input) const;

    AgeIdentity m_identity = *AgeIdentity::create();
    AgeIdentity m_other = *AgeIdentity::create();
    QTemporaryDir m_folder;
    QString m_program; ///< of the row
};

namespace {

constexpr qsizetype kSizes[] {0, 32, 65536, 200000}; // a chunk of the format is 65536 bytes

/// No two chunks of it are the same.
QByteArray textOf(qsizetype size)
{
    return QByteArray("castle ").repeated(size / 7 + 1).first(size);
}

} // namespace

void TestRealAge::addPrograms()
{
    QTest::addColumn<QString>("program");
    QTest::newRow("the program") << QStandardPaths::findExecutable(u"age"_s);
    QTest::newRow("the library for the web") << qEnvironmentVariable("CASTELLO_AGE_FOR_THE_WEB");
}

void TestRealAge::init()
{
    QFETCH(QString, program);
    if (program.isEmpty()) {
        QSKIP("is not installed: ./dev brings age, and ./dev conformance the library");
    }
    m_program = program;
}

QByteArray TestRealAge::run(const QStringList &arguments, const QByteArray &input) const
{
    QProcess process;
    process.start(m_program, arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished() || process.exitCode() != 0) {
        return "failed: " + process.readAllStandardError();
    }
    return process.readAllStandardOutput();
}

void TestRealAge::opensOurs()
{
    const QString keys = m_folder.filePath(u"keys.txt"_s);
    QVERIFY(writeFile(keys, m_identity.toText().reveal().toByteArray()));
    const QString file = m_folder.filePath(u"ours.age"_s);
    for (const qsizetype size : kSizes) {
        const QByteArray text = textOf(size);
        QVERIFY(writeFile(file, *encryptAge(text, {m_other.recipient(), m_identity.recipient()})));
        QCOMPARE(run({u"-d"_s, u"-i"_s, keys, file}, {}), text);
    }
}

void TestRealAge::isOpenedByUs()
{
    const QStringList recipients {
        u"-r"_s, m_other.recipient().toString(), u"-r"_s, m_identity.recipient().toString()};
    for (const QStringList &form : {QStringList(), QStringList {u"-a"_s}}) {
        for (const qsizetype size : kSizes) {
            const QByteArray text = textOf(size);
            const auto opened = decryptAge(run(recipients + form, text), {m_identity});
            QVERIFY2(opened, opened ? "" : qPrintable(opened.error().toString()));
            QCOMPARE(opened->reveal(), QByteArrayView(text));
        }
    }
}

QTEST_GUILESS_MAIN(TestRealAge)

} // namespace tst_realage

#include "tst_realage.moc"
