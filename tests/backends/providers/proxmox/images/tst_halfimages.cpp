// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A deploy that begins while somebody else brings the same image: no VM gets the half that is
// there.
#include "backends/lab/core/factory/imagefactory.h"
#include "model/providers/proxmox/talosimage.h"
#include "tests/backends/providers/proxmox/vmstage.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_halfimages {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestHalfImages : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void nobodyStartsFromAHalf_data();
    void nobodyStartsFromAHalf();
};

namespace {

constexpr auto kForm = "multipart/form-data; boundary=XyZ";

/// What a browser or another castle sends to put an image onto a storage.
QByteArray formWith(const QString &fileName)
{
    return "--XyZ\r\nContent-Disposition: form-data; name=\"content\"\r\n\r\nimport\r\n"
           "--XyZ\r\nContent-Disposition: form-data; name=\"filename\"; filename=\""
        + fileName.toLatin1() + "\"\r\nContent-Type: application/octet-stream\r\n\r\n"
        + lab::imageFile(u"talos"_s) + "\r\n--XyZ--\r\n";
}

} // namespace

void TestHalfImages::nobodyStartsFromAHalf_data()
{
    QTest::addColumn<QString>("host");
    QTest::newRow("on the host that took the upload") << u"pve1"_s;
    QTest::newRow("on another one") << u"pve2"_s;
}

void TestHalfImages::nobodyStartsFromAHalf()
{
    QFETCH(QString, host);
    const Castle castle = stageCastle(1, 0, {host});
    const QString file = proxmoxImage(castle).fileName();
    const QTemporaryDir folder;
    LabBench bench;
    addHost(bench, u"pve2"_s);
    const auto site = openStage(bench,
        castle,
        folder.path(),
        {bench.scheduler,
            bench.api,
            [] { return std::chrono::milliseconds {5}; },
            [](const HttpRequest &) { return Fate::Answered; },
            [](const HttpRequest &) {}});
    const auto begun = bench.call(
        "POST", "/nodes/" + host.toLatin1() + "/storage/local/upload", formWith(file), kForm);
    QCOMPARE(begun.status, 200);
    while (bench.world.findVolume(host, u"local:import/"_s + file) == nullptr
        && bench.scheduler.runNext()) { }

    const auto deployed = runOnStage(bench, site, Plan::Purpose::Deploy);
    QVERIFY(deployed.has_value());
    QVERIFY2(deployed->isComplete(), qPrintable(deployed->words.join(u'\n')));
    QCOMPARE(bench.world.vms.size(), 1u);
    const lab::Vm &vm = bench.world.vms.begin()->second;
    const lab::Volume *disk = bench.world.findVolume(vm.host, vm.drive(u"scsi0"_s).head);
    QVERIFY(disk != nullptr);
    QCOMPARE(disk->image, u"talos"_s);
}

QTEST_GUILESS_MAIN(TestHalfImages)

} // namespace tst_halfimages

#include "tst_halfimages.moc"
