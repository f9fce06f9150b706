// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// How many requests a server has at a time, against a slow lab in virtual time.
#include "backends/lab/core/faults/faultreader.h"
#include "backends/providers/proxmox/api/proxmoxwire.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/await.h"
#include "tests/support/labtransport.h"

#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_proxmoxwire {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Counts what is on its way.
class CountingTransport : public LabTransport
{
public:
    struct Count
    {
        int now = 0;
        int most = 0;
    };

    CountingTransport(std::shared_ptr<Wire> wire, std::shared_ptr<Count> count)
        : LabTransport(std::move(wire))
        , m_count(std::move(count))
    { }

    [[nodiscard]] Async<HttpResponse> send(HttpRequest request,
        std::chrono::milliseconds deadline,
        std::stop_token stop) const override
    {
        return counted(m_count, LabTransport::send(std::move(request), deadline, std::move(stop)));
    }

private:
    static Async<HttpResponse> counted(std::shared_ptr<Count> count, Async<HttpResponse> sent)
    {
        count->most = std::max(count->most, ++count->now);
        auto response = co_await std::move(sent);
        --count->now;
        co_return response;
    }

    std::shared_ptr<Count> m_count;
};

} // namespace

class TestProxmoxWire : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aServerHasFourRequestsAtATime();
    void whoWaitsCanBeCancelled();

private:
    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<CountingTransport::Count> m_count;
    QList<QByteArray> m_arrived;
    std::optional<ProxmoxWire> m_wire;
};

void TestProxmoxWire::init()
{
    m_bench = std::make_unique<LabBench>();
    m_bench->world.faults = lab::FaultScript(*lab::readScenario(
        R"({"faults": [{"request": "* /**", "fault": "slow", "seconds": 20, "times": 0}]})", {}));
    m_count = std::make_shared<CountingTransport::Count>();
    m_arrived.clear();
    const auto wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return 5ms; },
        [](const HttpRequest &) { return Fate::Answered; },
        [this](const HttpRequest &request) { m_arrived.append(request.target); }});
    ProxmoxConnection connection;
    connection.credentials = Secret("castello@pve!app=secret");
    m_wire = *ProxmoxWire::create(
        connection, std::make_shared<const CountingTransport>(wire, m_count));
}

void TestProxmoxWire::aServerHasFourRequestsAtATime()
{
    constexpr int kRequests = 11;
    const ProxmoxWire copy = *m_wire; // the same server
    std::vector<Async<QJsonValue>> asked;
    QList<QByteArray> expected;
    for (int i = 0; i < kRequests; ++i) {
        const QString vmid = QString::number(400 + i);
        const bool isRead = i % 3 != 0;
        const QStringList path = isRead
            ? QStringList {u"cluster"_s, u"nextid"_s}
            : QStringList {u"nodes"_s, u"pve1"_s, u"qemu"_s, vmid, u"status"_s, u"stop"_s};
        asked.push_back(isRead ? m_wire->read(path, {{u"vmid"_s, vmid}}, {})
                               : copy.change("POST", path, {}, {}));
        expected.append("/api2/json/" + path.join(u'/').toLatin1()
            + (isRead ? "?vmid=" + vmid.toLatin1() : QByteArray()));
    }
    for (Async<QJsonValue> &answer : asked) {
        const auto ended = runInVirtualTime(m_bench->scheduler, std::move(answer));
        QVERIFY(ended);
        // Nobody's deadline of 30 s passed, though the last one waited for 40 s.
        QVERIFY(
            codeOf(*ended) != ErrorCode::Timeout && codeOf(*ended) != ErrorCode::UnknownOutcome);
    }
    QCOMPARE(m_count->most, 4);
    QCOMPARE(m_arrived, expected);
}

void TestProxmoxWire::whoWaitsCanBeCancelled()
{
    std::vector<Async<QJsonValue>> asked;
    for (int i = 0; i < 4; ++i) {
        asked.push_back(m_wire->read({u"version"_s}, {}, {}));
    }
    std::stop_source source;
    auto waiting
        = m_wire->change("POST", {u"pools"_s}, {{u"poolid"_s, u"x"_s}}, source.get_token());
    source.request_stop();
    const auto ended = runInVirtualTime(m_bench->scheduler, std::move(waiting));
    QVERIFY(ended);
    QCOMPARE(codeOf(*ended), ErrorCode::Cancelled);
    for (Async<QJsonValue> &answer : asked) {
        const auto read = runInVirtualTime(m_bench->scheduler, std::move(answer));
        QVERIFY(read && read->has_value());
    }
    QVERIFY(!m_arrived.contains("/api2/json/pools"));
}

QTEST_GUILESS_MAIN(TestProxmoxWire)

} // namespace tst_proxmoxwire

#include "tst_proxmoxwire.moc"
