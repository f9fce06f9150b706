// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/steps/vmsteps.h"
#include "model/providers/proxmox/talosimage.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/labtransport.h"
#include "tests/support/proxmoxover.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_imagesteps {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

/// Leads to the lab's Image Factory without a wire.
class FactoryTransport : public HttpTransport
{
public:
    explicit FactoryTransport(lab::ImageFactory *factory)
        : m_factory(factory)
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return {u"factory.test"_s, 443}; }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token) const override
    {
        return answer(m_factory, std::move(request));
    }

private:
    static Async<HttpResponse> answer(lab::ImageFactory *factory, HttpRequest request)
    {
        const lab::ApiResponse found = factory->handle(
            {request.method, request.target, {}, {}, request.body.value_or(QByteArray())});
        HttpResponse response {found.status, QString::fromUtf8(found.reason), {}, found.body};
        if (request.download && response.isSuccess()) {
            QFile file(request.download->path);
            if (!file.open(QIODevice::WriteOnly) || file.write(found.body) < 0) {
                co_return failure(ErrorCode::InvalidInput, u"cannot be written"_s);
            }
            response.body.clear();
        }
        co_return response;
    }

    lab::ImageFactory *m_factory;
};

/// Keeps what a step says and notes.
class Notebook : public StepNotes
{
public:
    void report(const QString &condition) override { said << condition; }
    void relay(const QStringList &lines) override { said << lines; }
    void warn(const QString &warning) override { said << warning; }
    Result<void> record(const QString &, const QString &) override { return {}; }
    std::optional<QString> recorded(const QString &) const override { return std::nullopt; }

    QStringList said;
};

} // namespace

/// How the image comes onto a host's storage, on the lab's core in virtual time.
class TestImageSteps : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void theHostFetchesIt_data();
    void theHostFetchesIt();
    void aLostAnswerIsLookedFor_data();
    void aLostAnswerIsLookedFor();
    void whatNeverArrivedIsSentByTheNextRun();
    void somebodyElsesDownloadIsWaitedFor();
    void somebodyElsesUploadIsWaitedFor();
    void whatIsCopiedByHandIsWaitedFor();
    void whatABrokenOffCopyLeftIsReplaced();
    void withoutTheRightWeSendIt();
    void withoutInternetWeSendIt();
    void whatTheCastleSaysGoes();

private:
    Result<QString> run();
    [[nodiscard]] int sent(const QByteArray &call) const
    {
        return int(std::ranges::count_if(
            m_sent, [&](const QByteArray &target) { return target.endsWith(call); }));
    }
    void withhold() { m_bench->world.access.withhold(u"/nodes"_s, u"Sys.AccessNetwork"_s); }
    [[nodiscard]] QString fileName() const
    {
        return proxmoxImage(m_cluster->castle, m_step.image).fileName();
    }
    /// Name of the image that lies there; empty when there is none, or half of one.
    [[nodiscard]] QString imageThere() const
    {
        const QString folder = m_step.image == ImagePath::Iso ? u"iso/"_s : u"import/"_s;
        const auto *volume
            = m_bench->world.findVolume(m_step.host->host, u"local:"_s + folder + fileName());
        return volume == nullptr ? QString() : volume->image;
    }
    /// Somebody else sends the image to the step's host; returns once the first half is listed.
    lab::ApiResponse beginUpload();

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LabBench> m_bench;
    lab::ImageFactory m_factory;
    ProxmoxPointer m_cluster;
    StepOrder m_step;
    Notebook m_notebook;
    QList<QByteArray> m_sent; ///< targets of changes
    std::function<Fate(const HttpRequest &)> m_fate;
};

void TestImageSteps::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_bench = std::make_unique<LabBench>();
    m_bench->world.imageOf = [this](const QString &url) { return m_factory.imageOf(url); };
    m_sent.clear();
    m_notebook.said.clear();
    m_fate = [](const HttpRequest &) { return Fate::Answered; };
    const auto wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return std::chrono::milliseconds {5}; },
        [this](const HttpRequest &request) {
            if (!request.isRead()) {
                m_sent << request.target;
            }
            return request.isRead() ? Fate::Answered : m_fate(request);
        },
        [](const HttpRequest &) {}});
    m_cluster = proxmoxOver(std::make_shared<const LabTransport>(wire),
        CastleBuilder().castle(),
        std::make_shared<VirtualClock>(m_bench->scheduler),
        u"home"_s,
        ImageFactory(QUrl(u"https://factory.test"_s),
            std::make_shared<const FactoryTransport>(&m_factory),
            std::make_shared<const DirectAddressMap>()),
        m_folder->filePath(u"images"_s))
                    ->cluster();
    m_step = {};
    m_step.kind = StepKind::EnsureImage;
    m_step.host = HostRef {u"home"_s, u"pve1"_s};
}

Result<QString> TestImageSteps::run()
{
    return runInVirtualTime(
        m_bench->scheduler, proxmox::ensureImage(m_cluster, m_step, &m_notebook, {}))
        .value_or(failure(ErrorCode::Timeout, u"waits for ever"_s));
}

void TestImageSteps::theHostFetchesIt_data()
{
    QTest::addColumn<ImagePath>("way");
    QTest::addColumn<QString>("ending");
    QTest::newRow("a disk") << ImagePath::Import << u"nocloud-amd64.qcow2"_s;
    QTest::newRow("an ISO") << ImagePath::Iso << u"nocloud-amd64.iso"_s;
}

void TestImageSteps::theHostFetchesIt()
{
    QFETCH(ImagePath, way);
    QFETCH(QString, ending);
    m_step.image = way;
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QVERIFY2(imageThere().endsWith(ending), qPrintable(imageThere()));
    QVERIFY(run().has_value()); // and finds it there
    QCOMPARE(sent("/download-url"), 1);
    QCOMPARE(m_sent.size(), 1);
}

void TestImageSteps::aLostAnswerIsLookedFor_data()
{
    QTest::addColumn<QByteArray>("call");
    QTest::newRow("a download") << "/download-url"_ba;
    QTest::newRow("an upload") << "/upload"_ba;
}

void TestImageSteps::aLostAnswerIsLookedFor()
{
    QFETCH(QByteArray, call);
    if (call == "/upload") {
        withhold();
    }
    m_fate = [](const HttpRequest &) { return Fate::AnswerLost; };
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QVERIFY(!imageThere().isEmpty());
    QCOMPARE(sent(call), 1);
}

void TestImageSteps::whatNeverArrivedIsSentByTheNextRun()
{
    m_fate = [](const HttpRequest &) { return Fate::RequestLost; };
    const auto lost = run();
    QVERIFY(!lost.has_value());
    QCOMPARE(lost.error().code, ErrorCode::UnknownOutcome);
    QCOMPARE(sent("/download-url"), 1);
    m_fate = [](const HttpRequest &) { return Fate::Answered; };
    QVERIFY(run().has_value());
    QCOMPARE(sent("/download-url"), 2);
}

void TestImageSteps::somebodyElsesDownloadIsWaitedFor()
{
    const Schematic schematic = proxmoxSchematic(m_cluster->castle);
    const QString version = m_cluster->castle.versions.talos;
    QCOMPARE(
        m_factory.handle({"POST", "/schematics", {}, {}, canonicalText(schematic)}).status, 201);
    const QByteArray url = QUrl::toPercentEncoding(
        u"https://factory.test"_s + ProxmoxImage(schematic, version).factoryPath());
    const auto begun = m_bench->call("POST",
        "/nodes/pve1/storage/local/download-url",
        "content=import&filename=" + ProxmoxImage(schematic, version).fileName().toLatin1()
            + "&url=" + url);
    QCOMPARE(begun.status, 200);
    QVERIFY(run().has_value());
    QCOMPARE(m_sent.size(), 0);
}

lab::ApiResponse TestImageSteps::beginUpload()
{
    const QByteArray form
        = "--XyZ\r\nContent-Disposition: form-data; name=\"content\"\r\n\r\nimport\r\n"
          "--XyZ\r\nContent-Disposition: form-data; name=\"filename\"; filename=\""
        + fileName().toLatin1() + "\"\r\nContent-Type: application/octet-stream\r\n\r\n"
        + lab::imageFile(u"theirs"_s) + "\r\n--XyZ--\r\n";
    const auto begun = m_bench->call("POST",
        "/nodes/" + m_step.host->host.toLatin1() + "/storage/local/upload",
        form,
        "multipart/form-data; boundary=XyZ");
    while (m_bench->world.findVolume(m_step.host->host, u"local:import/"_s + fileName()) == nullptr
        && m_bench->scheduler.runNext()) { }
    return begun;
}

void TestImageSteps::somebodyElsesUploadIsWaitedFor()
{
    m_bench->world.hosts[u"pve2"_s] = m_bench->world.hosts[u"pve1"_s];
    m_bench->world.hosts[u"pve2"_s].name = u"pve2"_s;
    m_step.host->host = u"pve2"_s; // the task runs on pve1, which took the file
    beginUpload();
    QVERIFY(imageThere().isEmpty());
    QVERIFY(run().has_value());
    QCOMPARE(imageThere(), u"theirs"_s);
    QCOMPARE(m_sent.size(), 0);
}

void TestImageSteps::whatIsCopiedByHandIsWaitedFor()
{
    // With scp, or by a task that the token may not see.
    for (int part = 1; part <= 10; ++part) {
        m_bench->scheduler.after(std::chrono::seconds(3 * part), [this, part] {
            lab::Volume &copy = m_bench->world.hosts[u"pve1"_s]
                                    .storages[u"local"_s]
                                    .volumes[u"import/"_s + fileName()];
            copy.content = u"import"_s;
            copy.fileSize = part * 100;
            copy.created = m_bench->world.nowSeconds();
            copy.image = part == 10 ? u"theirs"_s : QString();
        });
    }
    m_bench->scheduler.advance(std::chrono::seconds(7));
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QCOMPARE(imageThere(), u"theirs"_s);
    QCOMPARE(m_sent.size(), 0);
}

void TestImageSteps::whatABrokenOffCopyLeftIsReplaced()
{
    QVERIFY(QDir().mkpath(m_cluster->images->path)); // what an earlier run of ours was sending
    QVERIFY(writeFile(m_cluster->images->path + u'/' + fileName(), lab::imageFile(u"ours"_s)));
    const auto begun = beginUpload();
    m_bench->world.tasks.kill(LabBench::data(begun).toString(), true);
    m_bench->scheduler.advance(std::chrono::minutes(5));
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QCOMPARE(imageThere(), u"ours"_s);
    QCOMPARE(sent("/upload"), 1);
}

void TestImageSteps::withoutTheRightWeSendIt()
{
    withhold();
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QVERIFY2(imageThere().endsWith("nocloud-amd64.qcow2"_L1), qPrintable(imageThere()));
    QCOMPARE(sent("/upload"), 1);
    QCOMPARE(m_sent.size(), 1);
    QVERIFY2(m_notebook.said.contains(u"uploading the image to home/pve1: 100 %"_s),
        qPrintable(m_notebook.said.join(u'\n')));
}

void TestImageSteps::withoutInternetWeSendIt()
{
    m_bench->world.imageOf = [](const QString &) { return QString(); };
    const auto done = run();
    QVERIFY2(done.has_value(), qPrintable(done ? QString() : done.error().toString()));
    QVERIFY(!imageThere().isEmpty());
    QCOMPARE(sent("/download-url"), 1);
    QCOMPARE(sent("/upload"), 1);
}

void TestImageSteps::whatTheCastleSaysGoes()
{
    m_cluster->settings.imageTransfer = ImageTransfer::Upload;
    QVERIFY(run().has_value());
    QCOMPARE(m_sent.size(), 1);
    QCOMPARE(sent("/upload"), 1);

    init();
    m_cluster->settings.imageTransfer = ImageTransfer::Download;
    withhold();
    const auto refused = run();
    QVERIFY(!refused.has_value());
    QCOMPARE(refused.error().code, ErrorCode::PermissionDenied);
    QCOMPARE(sent("/upload"), 0);
}

QTEST_GUILESS_MAIN(TestImageSteps)

} // namespace tst_imagesteps

#include "tst_imagesteps.moc"
