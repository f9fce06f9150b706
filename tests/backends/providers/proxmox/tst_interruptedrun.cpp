// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What an interrupted run left open is looked for where it was begun.
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/run/journal.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/proxmoxover.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_interruptedrun {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// As the engine does before it looks.
Async<QStringList> settle(SitePointer site, Plan::Purpose purpose)
{
    QStringList notes;
    for (const auto &provider : site->providers) {
        CASTELLO_CO_TRY(
            said, provider->settle(Journal::readOpenFacts(site->stateFolder), purpose, {}));
        notes += said;
    }
    co_return notes;
}

} // namespace

class TestInterrupted : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void asksTheProviderOfTheTask();
    void findsAVmThatWasMovedSince();
    void aShutdownHoldsUpNoDestruction();
};

void TestInterrupted::asksTheProviderOfTheTask()
{
    LabBench bench;
    QTemporaryDir folder;
    QStringList asked; ///< providers
    const auto wireOf = [&](const QString &provider) {
        return LabTransport::Wire {bench.scheduler,
            bench.api,
            [] { return 5ms; },
            [](const HttpRequest &) { return Fate::Answered; },
            [&asked, provider](const HttpRequest &) { asked.append(provider); }};
    };
    Castle castle = stageCastle(1, 0);
    castle.providers[u"away"_s] = castle.providers.value(u"home"_s); // its host is pve1, too
    const auto site = openStage(bench, castle, folder.path(), wireOf(u"home"_s));
    site->providers.insert(u"away"_s,
        proxmoxOver(std::make_shared<const LabTransport>(
                        std::make_shared<LabTransport::Wire>(wireOf(u"away"_s))),
            castle,
            site->clock,
            u"away"_s));
    const auto journal = takeJournal(*site);
    QVERIFY(journal.has_value());
    const proxmox::TaskFact fact {u"away"_s,
        Upid::parse(u"UPID:pve1:0000AF12:00ABCDEF:6B000001:qmstart:420:castello@pve!app:"_s)
            .value()};
    QVERIFY((*journal)->recordFact(u"start-vm/worker-1"_s, proxmox::kTaskFact, fact.toString()));
    const auto notes = runInVirtualTime(bench.scheduler, settle(site, Plan::Purpose::Deploy));
    QVERIFY(notes && *notes);
    QVERIFY(!asked.isEmpty());
    QVERIFY2(!asked.contains(u"home"_s), qPrintable(asked.join(u' ')));
}

/// Its create call was sent to one host, and it is on another by now.
void TestInterrupted::findsAVmThatWasMovedSince()
{
    LabBench bench;
    QTemporaryDir folder;
    addHost(bench, u"pve2"_s);
    QCOMPARE(
        bench.outcome(bench.call("POST", "/nodes/pve2/qemu", LabBench::machine(420))), u"OK"_s);
    const auto site = openStage(bench,
        stageCastle(1, 1),
        folder.path(),
        {bench.scheduler,
            bench.api,
            [] { return 5ms; },
            [](const HttpRequest &) { return Fate::Answered; },
            [](const HttpRequest &) {}});
    const auto journal = takeJournal(*site);
    QVERIFY(journal.has_value());
    QVERIFY(
        (*journal)->recordFact(u"create-vm/worker-1"_s, proxmox::kCreateFact, u"home/pve1/420"_s));
    const auto begun = bench.scheduler.now();
    const auto notes = runInVirtualTime(bench.scheduler, settle(site, Plan::Purpose::Deploy));
    QVERIFY(notes && *notes);
    QVERIFY(bench.scheduler.now() - begun < 10s); // nothing is to be waited for
}

/// Talos may take minutes to end in order; the plug can be pulled meanwhile.
void TestInterrupted::aShutdownHoldsUpNoDestruction()
{
    LabBench bench;
    QTemporaryDir folder;
    int asked = 0;
    const auto site = openStage(bench,
        stageCastle(1, 0),
        folder.path(),
        {bench.scheduler,
            bench.api,
            [] { return 5ms; },
            [](const HttpRequest &) { return Fate::Answered; },
            [&asked](const HttpRequest &) { ++asked; }});
    const auto journal = takeJournal(*site);
    QVERIFY(journal.has_value());
    const proxmox::TaskFact fact {u"home"_s,
        Upid::parse(u"UPID:pve1:0000AF12:00ABCDEF:6B000001:qmshutdown:420:castello@pve!app:"_s)
            .value()};
    QVERIFY(
        (*journal)->recordFact(u"shut-down-vm/worker-1"_s, proxmox::kTaskFact, fact.toString()));
    QVERIFY(runInVirtualTime(bench.scheduler, settle(site, Plan::Purpose::Destroy))->has_value());
    QCOMPARE(asked, 0);
    QVERIFY(runInVirtualTime(bench.scheduler, settle(site, Plan::Purpose::Deploy))->has_value());
    QVERIFY(asked > 0);
}

QTEST_GUILESS_MAIN(TestInterrupted)

} // namespace tst_interruptedrun

#include "tst_interruptedrun.moc"
