// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/age.h"
#include "backends/secrets/age/agelongfile.h"
#include "tests/support/files.h"

#include <QBuffer>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_agelongfile {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

QByteArray counted(qsizetype size)
{
    QByteArray bytes(size, '\0');
    for (qsizetype i = 0; i < size; ++i) {
        bytes[i] = char(i % 251);
    }
    return bytes;
}

/// Written in pieces of that size.
QByteArray written(QByteArrayView plaintext, qsizetype piece, const AgeRecipient &recipient)
{
    AgeWriter writer = AgeWriter::create({recipient}).value();
    QByteArray file;
    for (; !plaintext.isEmpty(); plaintext = plaintext.sliced(std::min(piece, plaintext.size()))) {
        file += writer.add(plaintext.first(std::min(piece, plaintext.size()))).value();
    }
    return file + writer.finish().value();
}

Result<QByteArray> read(QByteArray file, const AgeIdentity &identity)
{
    QBuffer buffer(&file);
    buffer.open(QIODevice::ReadOnly);
    auto reader = AgeReader::open(&buffer, {identity});
    if (!reader) {
        return std::unexpected(reader.error());
    }
    QByteArray plaintext;
    for (auto piece = reader->next();; piece = reader->next()) {
        if (!piece) {
            return std::unexpected(piece.error());
        }
        if (piece->isEmpty()) {
            return plaintext;
        }
        plaintext += piece->reveal();
    }
}

} // namespace

class TestAgeLongFile : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void comesBack_data();
    void comesBack();
    void theAgeProgramOpensIt();
    void isClosedToStrangers();
    void refusesWhatIsDamaged();

private:
    AgeIdentity m_identity = *AgeIdentity::create();
};

void TestAgeLongFile::comesBack_data()
{
    QTest::addColumn<qsizetype>("size");
    for (const qsizetype size : {0, 1, 65535, 65536, 65537, 131072, 300'000}) {
        QTest::addRow("%lld bytes", qint64(size)) << size;
    }
}

void TestAgeLongFile::comesBack()
{
    QFETCH(qsizetype, size);
    const QByteArray plaintext = counted(size);
    for (const qsizetype piece : {1000, 65536, 200'000}) {
        const QByteArray file = written(plaintext, piece, m_identity.recipient());
        QCOMPARE(read(file, m_identity), Result<QByteArray>(plaintext));
        const auto whole = decryptAge(file, {m_identity}); // as a file that is read at once
        QVERIFY2(whole, whole ? "" : qPrintable(whole.error().toString()));
        QVERIFY(whole->reveal() == plaintext);
    }
}

void TestAgeLongFile::theAgeProgramOpensIt()
{
    const QString program = QStandardPaths::findExecutable(u"age"_s);
    if (program.isEmpty()) {
        QSKIP("is not installed: ./dev brings age");
    }
    const QTemporaryDir folder;
    const QString keys = folder.filePath(u"keys.txt"_s);
    const QString file = folder.filePath(u"long.age"_s);
    const QByteArray plaintext = counted(300'000);
    QVERIFY(test::writeFile(keys, m_identity.toText().reveal().toByteArray()));
    QVERIFY(test::writeFile(file, written(plaintext, 1024, m_identity.recipient())));
    QProcess age;
    age.start(program, {u"-d"_s, u"-i"_s, keys, file});
    QVERIFY(age.waitForFinished());
    QVERIFY2(age.exitCode() == 0, age.readAllStandardError().constData());
    QVERIFY(age.readAllStandardOutput() == plaintext);
}

void TestAgeLongFile::isClosedToStrangers()
{
    const QByteArray file = written("secret", 6, m_identity.recipient());
    QVERIFY(!file.contains("secret"));
    QCOMPARE(read(file, *AgeIdentity::create()).error().code, ErrorCode::PermissionDenied);
    QCOMPARE(AgeWriter::create({}).error().code, ErrorCode::InvalidInput);
}

void TestAgeLongFile::refusesWhatIsDamaged()
{
    const QByteArray file = written(counted(150'000), 4096, m_identity.recipient());
    const auto refuses = [this](const QByteArray &damaged) {
        const auto opened = read(damaged, m_identity);
        return !opened && opened.error().code == ErrorCode::InvalidInput;
    };
    QVERIFY(refuses({}));
    QVERIFY(refuses("no age file"));
    QVERIFY(refuses(file.chopped(1)));
    QVERIFY(refuses(file.first(file.size() - 150'000 % 65536 - 16))); // without its last chunk
    QVERIFY(refuses(file + 'x'));
    for (const qsizetype place : {file.indexOf("--- ") + 10, file.size() / 2, file.size() - 1}) {
        QByteArray changed = file;
        changed[place] = char(changed[place] ^ 1);
        QVERIFY2(refuses(changed), qPrintable(QString::number(place)));
    }
}

QTEST_GUILESS_MAIN(TestAgeLongFile)

} // namespace tst_agelongfile

#include "tst_agelongfile.moc"
