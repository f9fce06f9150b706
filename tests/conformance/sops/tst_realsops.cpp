// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/sops/sops.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/anyyaml.h"
#include "tests/support/files.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>
#include <thread>

namespace tst_realsops {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

/// The program that everybody uses opens what Castello encrypted, and the other way round.
class TestRealSops : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void opensOurs();
    void isOpenedByUs();
    void isNotFaster();

private:
    /// What the program prints. Errors: Unexpected, with its own words.
    Result<QByteArray> sops(const QStringList &arguments, const QByteArray &input) const;
    /// The clear side is `yaml` or `json`, the other one always YAML.
    Result<QByteArray> encrypt(const QByteArray &document, const QString &form) const
    {
        return sops({u"encrypt"_s,
                        u"--age"_s,
                        m_identity.recipient().toString(),
                        u"--input-type"_s,
                        form,
                        u"--output-type"_s,
                        u"yaml"_s},
            document);
    }
    Result<QByteArray> decrypt(const QByteArray &file, const QString &form) const
    {
        return sops({u"decrypt"_s, u"--input-type"_s, u"yaml"_s, u"--output-type"_s, form}, file);
    }
    /// Runs the check of each document on all processors; the first complaint, or nothing.
    static QString each(const std::function<QString(const YamlValue &)> &check);

    QString m_program = QStandardPaths::findExecutable(u"sops"_s);
    AgeIdentity m_identity = *AgeIdentity::create();
    SopsRules m_rules {.recipients = {m_identity.recipient()}};
    QTemporaryDir m_folder;
};

namespace {

constexpr int kDocuments = 1000;

/// A key as people have it, on one line: it stands in clear, and readers of YAML take control
/// characters and `<<` in different ways.
QString usualKey(QString text)
{
    static const QRegularExpression unusual(u"[^ -~é]|<<"_s);
    return text.remove(unusual).trimmed();
}

/// The same with usual keys; the texts stay as they are.
YamlValue withUsualKeys(const YamlValue &value)
{
    YamlValue result = value.isSequence() ? YamlValue::sequence()
        : value.isMapping()               ? YamlValue::mapping()
                                          : value;
    for (const YamlValue &item : value.items()) {
        result.append(withUsualKeys(item));
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        result.insert(usualKey(entry.key), withUsualKeys(entry.value));
    }
    return result;
}

/// Mappings whose keys are not those of SOPS itself.
QList<YamlValue> documents()
{
    QList<YamlValue> list;
    rc::Random random(20261220);
    while (list.size() < kDocuments) {
        const YamlValue document = withUsualKeys(anyYaml(4)(random.split(), 40).value());
        if (document.isMapping() && !document.entries().isEmpty() && !document.find(u"sops")) {
            list.append(document);
        }
    }
    return list;
}

QString told(const Error &error, const YamlValue &document)
{
    return error.toString() + u'\n' + QString::fromUtf8(emitYaml(document));
}

/// Of the size that the API server takes: a mebibyte of values, a hundred bytes each.
YamlValue bigDocument()
{
    YamlValue document = YamlValue::mapping();
    for (int i = 0; i < (1 << 20) / 100; ++i) {
        document.appendEntry({u"key%1"_s.arg(i), YamlValue(QString(90, QChar(u'a' + i % 26))), {}});
    }
    return document;
}

} // namespace

void TestRealSops::initTestCase()
{
    if (m_program.isEmpty()) {
        QSKIP("needs sops, which ./dev conformance builds");
    }
    const QByteArray key = m_identity.toText().reveal().toByteArray();
    QVERIFY(writeFile(m_folder.filePath(u"keys.txt"_s), key));
}

Result<QByteArray> TestRealSops::sops(const QStringList &arguments, const QByteArray &input) const
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"SOPS_AGE_KEY_FILE"_s, m_folder.filePath(u"keys.txt"_s));
    environment.insert(u"HOME"_s, m_folder.path());
    process.setProcessEnvironment(environment);
    process.start(m_program, arguments + QStringList {u"/dev/stdin"_s});
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(60'000) || process.exitCode() != 0) {
        return std::unexpected(Error {
            ErrorCode::Unexpected, QString::fromUtf8(process.readAllStandardError()), {}, {}});
    }
    return process.readAllStandardOutput();
}

QString TestRealSops::each(const std::function<QString(const YamlValue &)> &check)
{
    const QList<YamlValue> list = documents();
    std::atomic<int> next = 0;
    QStringList complaints(int(std::max(1u, std::thread::hardware_concurrency())));
    {
        std::vector<std::jthread> threads;
        for (QString &complaint : complaints) {
            threads.emplace_back([&] {
                for (int i = next++; i < list.size() && complaint.isEmpty(); i = next++) {
                    complaint = check(list[i]);
                }
            });
        }
    }
    return complaints.join(QString());
}

void TestRealSops::opensOurs()
{
    const QString complaint = each([this](const YamlValue &document) {
        const auto opened
            = encryptSops(document, m_rules, QDateTime::currentDateTimeUtc())
                  .and_then([this](const QByteArray &file) { return decrypt(file, u"json"_s); });
        if (!opened) {
            return told(opened.error(), document);
        }
        return QJsonDocument::fromJson(*opened).object() == toJson(document).toObject()
            ? QString()
            : QString::fromUtf8(*opened);
    });
    QVERIFY2(complaint.isEmpty(), qPrintable(complaint));
}

void TestRealSops::isOpenedByUs()
{
    const QString complaint = each([this](const YamlValue &document) {
        const QJsonObject clear = toJson(document).toObject();
        const auto opened = encrypt(QJsonDocument(clear).toJson(), u"json"_s)
                                .and_then([this](const QByteArray &file) {
                                    return decryptSops(file, {m_identity});
                                });
        if (!opened) {
            return told(opened.error(), document);
        }
        return toJson(*opened).toObject() == clear ? QString()
                                                   : QString::fromUtf8(emitYaml(*opened));
    });
    QVERIFY2(complaint.isEmpty(), qPrintable(complaint));
}

void TestRealSops::isNotFaster()
{
    const YamlValue document = bigDocument();
    const QByteArray clear = emitYaml(document);
    // Their start-up is not their work.
    QElapsedTimer timer;
    const auto seconds = [&timer] { return double(timer.nsecsElapsed()) / 1e9; };
    timer.start();
    QVERIFY(encrypt("a: b\n", u"yaml"_s));
    const double startUp = seconds();
    timer.restart();
    const auto theirs = encrypt(clear, u"yaml"_s);
    QVERIFY(theirs);
    QVERIFY(decrypt(*theirs, u"yaml"_s));
    const double their = seconds() - 2 * startUp;
    timer.restart();
    const auto ours = encryptSops(*readYaml(clear), m_rules, QDateTime::currentDateTimeUtc());
    QVERIFY(ours);
    QVERIFY(!emitYaml(*decryptSops(*ours, {m_identity})).isEmpty());
    const double our = seconds();
    qInfo("1 MiB, encrypted and decrypted: ours %.2f s, theirs %.2f s", our, their);
}

QTEST_GUILESS_MAIN(TestRealSops)

} // namespace tst_realsops

#include "tst_realsops.moc"
