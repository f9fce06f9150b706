// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/age.h"
#include "backends/secrets/age/ageformat.h"
#include "tests/support/shared.h"

#include <QCryptographicHash>
#include <QTest>

#include <algorithm>

namespace tst_agetestkit {

using namespace castello;
using namespace Qt::StringLiterals;

/// Other people's vectors for age, each a file with one virtue or one fault.
/// Source: C2SP/CCTV age/, README.md describes the form.
namespace {

struct Vector
{
    QMultiMap<QByteArray, QByteArray> fields;
    QByteArray file;
};

Vector readVector(const QString &path)
{
    Vector vector;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return vector;
    }
    for (QByteArray line = file.readLine().chopped(1); !line.isEmpty();
        line = file.readLine().chopped(1)) {
        const qsizetype colon = line.indexOf(": ");
        vector.fields.insert(line.first(colon), line.sliced(colon + 2));
    }
    vector.file = file.readAll();
    if (vector.fields.value("compressed") == "zlib") {
        vector.file = qUncompress(QByteArray(4, '\0') + vector.file); // Qt puts the size before it
    }
    return vector;
}

Result<Secret> decrypt(const Vector &vector)
{
    // Ours takes what does not look armored for binary; the kit says what it is meant to be.
    if (vector.fields.value("armored") == "yes") {
        if (auto binary = age::decodeArmor(vector.file); !binary) {
            return std::unexpected(std::move(binary).error());
        }
    }
    if (const QByteArray passphrase = vector.fields.value("passphrase"); !passphrase.isEmpty()) {
        return decryptWithPassphrase(vector.file, Secret(passphrase));
    }
    QList<AgeIdentity> identities;
    for (const QByteArray &text : vector.fields.values("identity")) {
        identities.append(*AgeIdentity::parse(Secret(text)));
    }
    return decryptAge(vector.file, identities);
}

/// In the kit's words.
QString outcome(const Result<Secret> &decrypted)
{
    if (decrypted) {
        return u"success"_s;
    }
    const Error &error = decrypted.error();
    if (error.code == ErrorCode::PermissionDenied) {
        return u"no match"_s;
    }
    return error.detail == u"MAC" ? u"HMAC failure"_s : error.detail + u" failure"_s;
}

/// The whole kit where somebody fetched it, see ./dev conformance; else what the shared folder has.
QString kitFolder()
{
    const QString fetched = qEnvironmentVariable("CASTELLO_AGE_TESTKIT");
    return fetched.isEmpty() ? test::sharedPath(u"gitops/age-testkit/testdata"_s)
                             : fetched + u"/testdata"_s;
}

} // namespace

class TestAgeTestkit : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void behavesAsExpected_data();
    void behavesAsExpected();
};

void TestAgeTestkit::behavesAsExpected_data()
{
    QTest::addColumn<QString>("path");
    QTest::newRow("the folder") << QString();
    const QDir folder(kitFolder());
    for (const QFileInfo &info : folder.entryInfoList(QDir::Files)) {
        QTest::newRow(info.fileName().toLatin1().constData()) << info.filePath();
    }
}

void TestAgeTestkit::behavesAsExpected()
{
    const QString folder = kitFolder();
    if (!QFileInfo::exists(folder)) {
        QSKIP("needs gitops/age-testkit below CASTELLO_SHARED, or ./dev conformance");
    }
    QFETCH(QString, path);
    if (path.isEmpty()) {
        QVERIFY(QDir(folder).count() > 100);
        return;
    }
    const Vector vector = readVector(path);
    QVERIFY(vector.fields.contains("expect"));

    const auto decrypted = decrypt(vector);
    QCOMPARE(outcome(decrypted), QString::fromLatin1(vector.fields.value("expect")));
    if (decrypted) {
        QCOMPARE(QCryptographicHash::hash(decrypted->reveal(), QCryptographicHash::Sha256).toHex(),
            vector.fields.value("payload"));
    }
}

QTEST_GUILESS_MAIN(TestAgeTestkit)

} // namespace tst_agetestkit

#include "tst_agetestkit.moc"
