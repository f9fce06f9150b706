// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imagecache.h"
#include "model/providers/proxmox/talosimage.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/labtransport.h"
#include "tests/support/proxmoxover.h"

#include <QTest>

namespace tst_imagecache {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestImageCache : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void listsOursAndSaysWhichIsNeeded();
    void removesOne();
    void namesTheRightThatIsMissing();
    void oneThatIsGoneIsNoError();

private:
    QList<CachedImage> listed();
    Result<void> remove(const CachedImage &image);

    std::unique_ptr<LabBench> m_bench;
    ProxmoxPointer m_cluster;
    lab::Storage *m_storage = nullptr;
};

void TestImageCache::init()
{
    m_bench = std::make_unique<LabBench>();
    m_storage = &m_bench->world.hosts[u"pve1"_s].storages[u"local"_s];
    Castle castle = CastleBuilder().castle();
    for (Group &group : castle.groups) {
        group.hosts = {{u"home"_s, u"pve1"_s}};
    }
    const auto wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return std::chrono::milliseconds {1}; },
        [](const HttpRequest &) { return Fate::Answered; },
        [](const HttpRequest &) {}});
    m_cluster = proxmoxOver(std::make_shared<const LabTransport>(wire),
        castle,
        std::make_shared<VirtualClock>(m_bench->scheduler))
                    ->cluster();
    const lab::Volume image = m_storage->volumes.value(u"import/guest.qcow2"_s);
    for (const QString &version : {u"v1.13.9"_s, u"v1.12.0"_s}) {
        m_storage->volumes.insert(
            u"import/"_s + ProxmoxImage(proxmoxSchematic(m_cluster->castle), version).fileName(),
            image);
    }
}

QList<CachedImage> TestImageCache::listed()
{
    const auto images = runInVirtualTime(m_bench->scheduler, listCachedImages(m_cluster, {}));
    return images && *images ? **images : QList<CachedImage>();
}

Result<void> TestImageCache::remove(const CachedImage &image)
{
    const auto removed
        = runInVirtualTime(m_bench->scheduler, removeCachedImage(m_cluster, image, {}));
    return removed.value_or(failure(ErrorCode::Timeout, u"waits for ever"_s));
}

void TestImageCache::listsOursAndSaysWhichIsNeeded()
{
    const QList<CachedImage> images = listed();
    QCOMPARE(images.size(), 2); // guest.qcow2 is not ours
    for (const CachedImage &image : images) {
        QCOMPARE(image.isNeeded, image.fileName.contains(u"v1.13.9"_s));
        QCOMPARE(image.storage, u"local"_s);
        QVERIFY(image.bytes > 0);
    }
}

void TestImageCache::removesOne()
{
    const CachedImage unused = listed().first();
    for (const lab::Identity &who :
        {lab::Identity {u"castello@pve"_s, u"app"_s}, lab::Identity {u"castello@pve"_s, {}}}) {
        m_bench->world.access.grant(who,
            u"/storage/local"_s,
            {u"Datastore.Allocate"_s, u"Datastore.AllocateTemplate"_s, u"Datastore.Audit"_s});
    }
    const auto removed = remove(unused);
    QVERIFY2(removed.has_value(), qPrintable(removed ? QString() : removed.error().toString()));
    QCOMPARE(listed().size(), 1);
    QVERIFY(!m_storage->volumes.contains(u"import/"_s + unused.fileName));
    QVERIFY(m_storage->volumes.contains(u"import/guest.qcow2"_s));
}

void TestImageCache::namesTheRightThatIsMissing()
{
    const auto removed = remove(listed().first());
    QVERIFY(!removed.has_value());
    QCOMPARE(removed.error().code, ErrorCode::PermissionDenied);
    QVERIFY(removed.error().toString().contains(u"Datastore.Allocate"_s));
    QCOMPARE(listed().size(), 2);
}

void TestImageCache::oneThatIsGoneIsNoError()
{
    const CachedImage image = listed().first();
    m_bench->world.access.grant({u"castello@pve"_s, {}},
        u"/storage/local"_s,
        {u"Datastore.Allocate"_s, u"Datastore.Audit"_s});
    m_bench->world.access.grant({u"castello@pve"_s, u"app"_s},
        u"/storage/local"_s,
        {u"Datastore.Allocate"_s, u"Datastore.Audit"_s});
    m_storage->volumes.remove(u"import/"_s + image.fileName);
    QVERIFY(remove(image).has_value());
}

QTEST_GUILESS_MAIN(TestImageCache)

} // namespace tst_imagecache

#include "tst_imagecache.moc"
