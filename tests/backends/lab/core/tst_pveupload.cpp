// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/multipart.h"
#include "tests/backends/lab/core/labbench.h"

#include <QCryptographicHash>
#include <QTest>

namespace tst_pveupload {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using castello::test::LabBench;

/// Files that a client sends along, byte for byte as the server's own parser takes them.
class TestPveUpload : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsFieldsAndFile();
    void dropsWhatComesOutOfOrder();
    void refuses_data();
    void refuses();
    void storesTheImage();
    void showsTheHalfThatIsCopied();
    void whatABrokenOffCopyLeaves_data();
    void whatABrokenOffCopyLeaves();
    void wrongChecksumEndsTheTask();
    void needsTheRight();
};

namespace {

constexpr auto kType = "multipart/form-data; boundary=XyZ";

QByteArray field(const QByteArray &name, const QByteArray &value)
{
    return "--XyZ\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value
        + "\r\n";
}

QByteArray file(const QByteArray &content, const QByteArray &name = "filename")
{
    return "--XyZ\r\nContent-Disposition: form-data; name=\"" + name
        + "\"; filename=\"talos.raw\"\r\nContent-Type: application/octet-stream\r\n\r\n" + content
        + "\r\n";
}

const QByteArray kEnd = "--XyZ--\r\n";

} // namespace

void TestPveUpload::readsFieldsAndFile()
{
    const QByteArray content("\0\r\nwith --XyY and\r\n\r\nlines\xff", 28);
    const auto form
        = decodeUpload(field("content", " import ") + field("checksum-algorithm", "sha256")
                + field("checksum", "abc") + file(content) + kEnd,
            multipartBoundary(kType));
    QVERIFY(form.has_value());
    QCOMPARE(form->file, content);
    QCOMPARE(form->fields,
        (Parameters {{u"content"_s, u"import"_s},
            {u"checksum-algorithm"_s, u"sha256"_s},
            {u"checksum"_s, u"abc"_s},
            {u"filename"_s, u"talos.raw"_s}}));
}

void TestPveUpload::dropsWhatComesOutOfOrder()
{
    const auto form = decodeUpload(field("checksum", "abc") + field("content", "import")
            + field("other", "x") + file("y") + field("checksum-algorithm", "md5") + kEnd,
        "XyZ");
    QVERIFY(form.has_value());
    QCOMPARE(form->fields.keys(), (QStringList {u"content"_s, u"filename"_s}));
}

void TestPveUpload::refuses_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("error");
    const QByteArray failed = "upload failed";
    QTest::newRow("nothing") << QByteArray() << failed;
    QTest::newRow("no file") << field("content", "import") + kEnd << failed;
    QTest::newRow("cut short") << field("content", "import") + file("abc").chopped(2) << failed;
    QTest::newRow("another boundary")
        << (field("content", "import") + file("abc") + kEnd).replace("XyZ", "ZyX") << failed;
    QTest::newRow("headers in lower case")
        << (file("abc") + kEnd).replace("Content-Disposition", "content-disposition") << failed;
    QTest::newRow("type before disposition")
        << "--XyZ\r\nContent-Type: text/plain\r\nContent-Disposition: form-data; "
           "name=\"filename\"; filename=\"a.raw\"\r\n\r\nabc\r\n"
            + kEnd
        << failed;
    QTest::newRow("another field")
        << file("abc", "file") + kEnd << QByteArray("wrong field name 'file' for file upload");
}

void TestPveUpload::refuses()
{
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, error);
    const auto form = decodeUpload(body, "XyZ");
    QVERIFY(!form.has_value());
    QVERIFY2(form.error().startsWith(error), form.error().constData());
}

void TestPveUpload::storesTheImage()
{
    LabBench bench;
    const QByteArray content(4096, 'x');
    const QByteArray sum = QCryptographicHash::hash(content, QCryptographicHash::Sha512).toHex();
    const ApiResponse begun = bench.call("POST",
        "/nodes/pve1/storage/local/upload",
        field("content", "import") + field("checksum-algorithm", "sha512") + field("checksum", sum)
            + file(content) + kEnd,
        kType);
    QVERIFY(begun.closesConnection);
    QCOMPARE(bench.outcome(begun), u"OK"_s);
    const Volume *volume = bench.world.findVolume(u"pve1"_s, u"local:import/talos.raw"_s);
    QVERIFY(volume != nullptr);
    QCOMPARE(volume->size, 4096);
    QCOMPARE(volume->format, u"raw"_s);
}

void TestPveUpload::showsTheHalfThatIsCopied()
{
    LabBench bench;
    bench.world.hosts[u"pve2"_s] = bench.world.hosts[u"pve1"_s];
    bench.world.hosts[u"pve2"_s].name = u"pve2"_s;
    const auto sizes = [&bench] {
        QList<int> found;
        const auto listed
            = bench.data(bench.call("GET", "/nodes/pve2/storage/local/content?content=import"));
        for (const QJsonValue &volume : listed.toArray()) {
            if (volume[u"volid"].toString() == "local:import/talos.raw"_L1) {
                found << volume[u"size"].toInt();
            }
        }
        return found;
    };
    const ApiResponse begun = bench.call("POST",
        "/nodes/pve2/storage/local/upload",
        field("content", "import") + file(QByteArray(4096, 'x')) + kEnd,
        kType);
    const Task *task = bench.world.tasks.find(bench.data(begun).toString());
    QVERIFY(task != nullptr);
    QCOMPARE(task->host, u"pve1"_s); // which took the file, and tells it to nobody else
    while (sizes().isEmpty() && bench.scheduler.runNext()) { }
    QVERIFY(task->isRunning());
    QCOMPARE(sizes(), QList<int> {2048});
    QCOMPARE(bench.outcome(begun), u"OK"_s);
    QCOMPARE(sizes(), QList<int> {4096});
}

void TestPveUpload::whatABrokenOffCopyLeaves_data()
{
    QTest::addColumn<bool>("isCutOff"); ///< like a host that loses its power
    QTest::newRow("the worker clears up") << false;
    QTest::newRow("nobody clears up") << true;
}

void TestPveUpload::whatABrokenOffCopyLeaves()
{
    QFETCH(bool, isCutOff);
    LabBench bench;
    const ApiResponse begun = bench.call("POST",
        "/nodes/pve1/storage/local/upload",
        field("content", "import") + file(QByteArray(4096, 'x')) + kEnd,
        kType);
    const auto copy
        = [&bench] { return bench.world.findVolume(u"pve1"_s, u"local:import/talos.raw"_s); };
    while (copy() == nullptr && bench.scheduler.runNext()) { }
    bench.world.tasks.kill(bench.data(begun).toString(), isCutOff);
    QCOMPARE(copy() != nullptr, isCutOff);
}

void TestPveUpload::wrongChecksumEndsTheTask()
{
    LabBench bench;
    const ApiResponse begun = bench.call("POST",
        "/nodes/pve1/storage/local/upload",
        field("content", "import") + field("checksum-algorithm", "md5") + field("checksum", "00")
            + file("abc") + kEnd,
        kType);
    QVERIFY(bench.outcome(begun).startsWith(u"checksum mismatch: got '900150983cd24fb0"));
    QVERIFY(bench.world.findVolume(u"pve1"_s, u"local:import/talos.raw"_s) == nullptr);
}

void TestPveUpload::needsTheRight()
{
    LabBench bench;
    bench.authorization = "PVEAPIToken=castello@pve!none=secret";
    const auto before = bench.scheduler.now();
    const ApiResponse refused = bench.call("POST",
        "/nodes/pve1/storage/local/upload",
        field("content", "import") + file("abc") + kEnd,
        kType);
    QCOMPARE(refused.status, 403);
    QCOMPARE(
        refused.reason, "Permission check failed (/storage/local, Datastore.AllocateTemplate)");
    QVERIFY(refused.body.isEmpty());
    QVERIFY(bench.scheduler.now() - before >= std::chrono::seconds(3));
}

QTEST_GUILESS_MAIN(TestPveUpload)

} // namespace tst_pveupload

#include "tst_pveupload.moc"
