// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Thousands of deploys and destroys in a data centre where somebody else works on the same VMIDs
// and answers are lost. The engine, the runner and the journal are the real ones; the world is the
// lab's core, which knows who made each VM. CASTELLO_INTERLEAVINGS sets another number,
// CASTELLO_INTERLEAVING one seed, told in full.
#include "backends/engine/core/site.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/talosimage.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/backends/providers/proxmox/rival.h"
#include "tests/backends/providers/proxmox/vmworkflow.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/labtransport.h"
#include "tests/support/proxmoxover.h"
#include "tests/support/shard.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace tst_interleavings {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QUuid kCastleId(u"0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s);
const lab::Identity kUs {u"castello@pve"_s, u"app"_s};
/// A person needs longer than this between seeing and doing; a request and its answer do not.
constexpr auto kPersonsPause = 3s;
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr int kStories = 500;
#else
constexpr int kStories = 1'000; // ten thousand in ./dev soak
#endif

constexpr int kTemplate = 9000;

Castle smallCastle(bool isCloned)
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(2).castle();
    castle.id = kCastleId;
    proxmoxOf(castle.providers[u"home"_s]).diskStorage = u"vmdata"_s;
    for (Group &group : castle.groups) {
        group.hosts = {{u"home"_s, u"pve1"_s}};
    }
    if (isCloned) {
        proxmoxOf(castle.providers[u"home"_s]).templateVm = QString::number(kTemplate);
    }
    return castle;
}

/// The part of a plan that Proxmox does; what follows needs machines that run.
Plan onlyVms(Plan plan)
{
    const auto isElse = [](const Step &step) {
        return step.kind != StepKind::CreateVm && step.kind != StepKind::ResizeDisk
            && step.kind != StepKind::StartVm && step.kind != StepKind::StopVm
            && step.kind != StepKind::DestroyVm;
    };
    plan.steps.removeIf(isElse);
    for (Step &step : plan.steps) {
        step.after.removeIf([&plan](const StepId &id) { return plan.findStep(id) == nullptr; });
    }
    return plan;
}

/// What all stories together went through: a test in which nothing happens proves nothing.
struct Tally
{
    int created = 0;
    int destroyed = 0;
    int lost = 0;
    int cancelled = 0;
    int warned = 0;
    int kept = 0; ///< VMs of ours that were left alone at the end, and said so
    int estate = 0; ///< VMs of the rival at the end
    int cloned = 0; ///< clone calls
    int finished = 0; ///< clones that a later run made a machine
    QMap<Rival::Deed, int> deeds;
};

/// One castle, one rival, one seed.
class Story
{
public:
    Story(unsigned seed, const QString &folder, Tally &tally)
        : m_random(seed)
        , m_rival(m_bench.world, m_bench.api, m_random)
        , m_folder(folder)
        , m_tally(tally)
    {
        constexpr std::array kLosses {0, 20, 80};
        m_lossesInThousand = kLosses[m_random() % kLosses.size()];
        if (m_random() % 2 == 0) { // a token that sees more than its pool
            for (const lab::Identity &who : {kUs, lab::Identity {kUs.user, {}}}) {
                m_bench.world.access.grant(who, u"/vms"_s, {u"VM.Audit"_s});
            }
        }
        m_wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench.scheduler,
            m_bench.api,
            [this] { return std::chrono::milliseconds {1 + m_random() % 400}; },
            [this](const HttpRequest &) { return drawFate(); },
            [this](const HttpRequest &request) { judge(request); }});
        lab::Host other = m_bench.world.hosts.value(u"pve1"_s); // the castle does not name it
        other.name = u"pve2"_s;
        m_bench.world.hosts.insert(other.name, other);
        m_isCloned = m_random() % 2 == 0;
        if (m_isCloned) {
            makeTemplate();
        }
        const Castle castle = smallCastle(m_isCloned);
        const QString image = proxmoxImage(castle).fileName();
        lab::Storage &images = m_bench.world.hosts[u"pve1"_s].storages[u"local"_s];
        images.volumes[u"import/"_s + image] = images.volumes.value(u"import/guest.qcow2"_s);
    }

    void live()
    {
        m_rival.beBusy(int(m_random() % 8), 90);
        attempt(Plan::Purpose::Deploy);
        if (m_random() % 2 == 0) {
            m_rival.beBusy(int(m_random() % 4), 40);
            attempt(Plan::Purpose::Deploy);
        }
        pretendConfigured();
        m_rival.beBusy(int(m_random() % 6), 30);
        attempt(Plan::Purpose::Destroy);
        m_rival.rest();
        m_lossesInThousand = 0;
        settle();
        const QMap<int, QByteArray> estate = this->estate();
        attempt(Plan::Purpose::Destroy);
        settle();
        if (this->estate() != estate) {
            m_violations << u"the rival's VMs are not as he left them"_s;
        }
        m_tally.estate += int(estate.size());
        for (auto deed = m_rival.deeds().cbegin(); deed != m_rival.deeds().cend(); ++deed) {
            m_tally.deeds[deed.key()] += deed.value();
        }
        requireNoTwins();
        requireReportedLeftovers();
        if (m_isCloned && m_bench.world.vms.at(kTemplate).config != m_template) {
            m_violations << u"the template is not as it was"_s;
        }
    }

    [[nodiscard]] QStringList violations() const { return m_violations; }
    [[nodiscard]] QStringList words() const { return m_words; }

private:
    Fate drawFate()
    {
        if (int(m_random() % 1000) >= m_lossesInThousand) {
            return Fate::Answered;
        }
        ++m_tally.lost;
        constexpr std::array kFates {Fate::NeverSent, Fate::RequestLost, Fate::AnswerLost};
        return kFates[m_random() % kFates.size()];
    }

    /// Somebody's template, which our token may clone.
    void makeTemplate()
    {
        m_bench.authorization = "PVEAPIToken=rival@pve!hand=secret";
        const QByteArray path = "/nodes/pve1/qemu";
        m_bench.outcome(m_bench.call("POST",
            path,
            "vmid=" + QByteArray::number(kTemplate)
                + "&name=talos&memory=512&tags=talos&ide2=vmdata%3Acloudinit"
                  "&net0=virtio%2Cbridge%3Dvmbr0"
                  "&scsi0=vmdata%3A0%2Cimport-from%3Dlocal%3Aimport%2Fguest.qcow2"));
        m_bench.outcome(
            m_bench.call("POST", path + '/' + QByteArray::number(kTemplate) + "/template"));
        m_template = m_bench.world.vms.at(kTemplate).config;
        for (const lab::Identity &who : {kUs, lab::Identity {kUs.user, {}}}) {
            m_bench.world.access.grant(
                who, u"/vms/%1"_s.arg(kTemplate), {u"VM.Audit"_s, u"VM.Clone"_s});
        }
    }

    /// Every change that reaches the server: the VM must be one that we made and may touch.
    void judge(const HttpRequest &request)
    {
        static const QRegularExpression onVm(u"^/api2/json/nodes/([^/]+)/qemu/(\\d+)"_s);
        const auto match = onVm.match(QString::fromLatin1(request.target));
        if (request.isRead() || !match.hasMatch()) {
            return;
        }
        const auto vm = m_bench.world.vms.find(match.captured(2).toInt());
        const QString what = QString::fromLatin1(request.method + ' ' + request.target);
        m_words << what;
        if (vm == m_bench.world.vms.end() || vm->second.host != match.captured(1)) {
            return; // nobody is there
        }
        if (vm->first == kTemplate && request.method == "POST"
            && request.target.endsWith("/clone")) {
            ++m_tally.cloned;
            return;
        }
        const auto begun = readOwnershipClaim(vm->second.config.value(u"description"_s));
        m_tally.finished += begun && begun->clone && m_attemptBegan > vm->second.created ? 1 : 0;
        if (vm->second.maker != kUs && !isHeir(vm->second)) {
            m_violations << u"%1 reached a VM that %2 made"_s.arg(
                what, vm->second.maker.toString());
        }
        if (request.method == "DELETE" && hasTwin(vm->second)) {
            m_violations << u"%1 reached one of two VMs that claim a machine"_s.arg(what);
        }
        // Without a tag and never configured it is as an interrupted create leaves it.
        const auto claim = readOwnershipClaim(vm->second.config.value(u"description"_s));
        const auto disowned = m_rival.disownedSince(vm->first);
        if (disowned && claim && !claim->configDigest.isEmpty()
            && m_bench.scheduler.now() - *disowned > kPersonsPause) {
            m_violations << u"%1 reached a VM whose tag was taken off"_s.arg(what);
        }
        m_tally.destroyed += request.method == "DELETE" ? 1 : 0;
    }

    /// Another VM bears the same SMBIOS UUID, for longer than a look and a request take.
    [[nodiscard]] bool hasTwin(const lab::Vm &vm) const
    {
        return std::ranges::any_of(m_bench.world.vms, [&](const auto &entry) {
            const lab::Vm &other = entry.second;
            return &other != &vm
                && other.config.value(u"smbios1"_s) == vm.config.value(u"smbios1"_s)
                && m_bench.scheduler.now() - other.created > kPersonsPause;
        });
    }

    /// A backup restored in place of its original: it has every mark, alone, and so is the machine.
    [[nodiscard]] bool isHeir(const lab::Vm &vm) const
    {
        const auto claim = readOwnershipClaim(vm.config.value(u"description"_s));
        return claim
            && vm.config.value(u"smbios1"_s).contains(claim->machine.toString(QUuid::WithoutBraces))
            && !hasTwin(vm);
    }

    /// The rival's VMs as he left them: VMID → digest.
    [[nodiscard]] QMap<int, QByteArray> estate() const
    {
        QMap<int, QByteArray> estate;
        for (const auto &[vmid, vm] : m_bench.world.vms) {
            if (m_rival.owns(vm) && !isHeir(vm)) {
                estate.insert(vmid, vm.digest());
            }
        }
        return estate;
    }

    void attempt(Plan::Purpose purpose)
    {
        const auto site = openSite();
        m_attemptBegan = m_bench.scheduler.now();
        std::stop_source stop;
        if (m_random() % 4 == 0 && m_lossesInThousand > 0) {
            m_bench.scheduler.after(std::chrono::milliseconds {m_random() % 60'000},
                [stop]() mutable { stop.request_stop(); });
        }
        const size_t before = ownVms().size();
        const auto done = runInVirtualTime(
            m_bench.scheduler, carryOutAll(site, purpose, &m_words, stop.get_token()));
        m_tally.created += std::max(0, int(ownVms().size()) - int(before));
        if (!done) {
            m_violations << u"a run waits for ever"_s;
            return;
        }
        m_tally.cancelled += stop.stop_requested() ? 1 : 0;
    }

    /// Plans and runs; everything that a person would be told goes to `words`.
    static Async<void> carryOutAll(
        SitePointer site, Plan::Purpose purpose, QStringList *words, std::stop_token stop)
    {
        words->append(purpose == Plan::Purpose::Deploy ? u"== deploy"_s : u"== destroy"_s);
        VmWorkflow workflow(site, purpose, onlyVms);
        WorkflowView view;
        view.showProposal = [&] { words->append(workflow.planned.plan.noteTexts()); };
        view.onEvent = [words](const RunEvent &event) {
            if (event.state != StepState::Running) {
                words->append(event.step + u": "_s + event.message);
            }
        };
        if (const auto end = co_await workflow.perform(view, stop); !end) {
            words->append(end.error().toString());
        }
        co_return {};
    }

    [[nodiscard]] std::shared_ptr<Site> openSite()
    {
        auto site = std::make_shared<Site>();
        site->castle = smallCastle(m_isCloned);
        site->castleId = kCastleId;
        site->contract = *TalosContract::find(site->castle.versions.contract);
        site->filesFolder = m_folder;
        prepareForPreflight(*site);
        site->stateFolder = m_folder + u"/journal"_s;
        site->clock = std::make_shared<VirtualClock>(m_bench.scheduler);
        site->time = [clock = site->clock] { return clock->now(); };
        site->providers.insert(u"home"_s,
            proxmoxOver(std::make_shared<const LabTransport>(m_wire), site->castle, site->clock));
        return site;
    }

    /// What the Talos steps would have noted on the machines that run.
    void pretendConfigured()
    {
        for (auto &[vmid, vm] : m_bench.world.vms) {
            const QString description = vm.config.value(u"description"_s);
            auto claim = readOwnershipClaim(description);
            if (vm.maker == kUs && vm.isRunning && claim) {
                claim->configDigest = QString(64, u'a');
                vm.config[u"description"_s] = withOwnershipClaim(description, *claim);
            }
        }
    }

    /// Lets everything end that is going on.
    void settle()
    {
        while (m_bench.scheduler.runNext()) { }
    }

    [[nodiscard]] std::vector<const lab::Vm *> ownVms() const
    {
        std::vector<const lab::Vm *> own;
        for (const auto &[vmid, vm] : m_bench.world.vms) {
            if (vm.maker == kUs) {
                own.push_back(&vm);
            }
        }
        return own;
    }

    void requireNoTwins()
    {
        QSet<QString> seen;
        for (const lab::Vm *vm : ownVms()) {
            const QString smbios = vm->config.value(u"smbios1"_s);
            if (!smbios.isEmpty() && seen.contains(smbios)) { // empty: what a dead task left
                m_violations << u"two VMs of ours have %1"_s.arg(smbios);
            }
            seen.insert(smbios);
        }
    }

    /// The words since the last destroy began must name whatever is left; of what our token does
    /// not see, any words.
    void requireReportedLeftovers()
    {
        const QString last = m_words.mid(m_words.lastIndexOf(u"== destroy"_s)).join(u'\n');
        const QString all = m_words.join(u'\n');
        for (const lab::Vm *vm : ownVms()) {
            ++m_tally.kept;
            const bool isSeen = m_bench.world.may(kUs, u"/vms/%1"_s.arg(vm->vmid), u"VM.Audit"_s);
            const QString &words = isSeen ? last : all;
            if (!words.contains(QString::number(vm->vmid))
                && !words.contains(u"destroy-vm/"_s + vm->name())) {
                m_violations << u"VM %1 is left and nobody says so"_s.arg(vm->vmid);
            }
        }
        for (const lab::Host &host : std::as_const(m_bench.world.hosts)) {
            for (const lab::Storage &storage : host.storages) {
                requireReportedVolumes(host.name, storage, all);
            }
        }
    }

    void requireReportedVolumes(
        const QString &host, const lab::Storage &storage, const QString &words)
    {
        for (const auto &[name, volume] : storage.volumes.asKeyValueRange()) {
            if (volume.vmid == 0 || m_bench.world.vms.contains(volume.vmid)
                || m_rival.destroyed().contains(volume.vmid)
                || m_rival.hasMoved(volume.vmid, host)) {
                continue;
            }
            ++m_tally.warned;
            if (!words.contains(name)) {
                m_violations << u"the volume %1 on %2 is left and nobody says so"_s.arg(name, host);
            }
        }
    }

    LabBench m_bench;
    std::mt19937 m_random;
    Rival m_rival;
    QString m_folder;
    Tally &m_tally;
    int m_lossesInThousand = 0;
    bool m_isCloned = false;
    lab::Vm::Config m_template;
    lab::Scheduler::Time m_attemptBegan {};
    std::shared_ptr<LabTransport::Wire> m_wire;
    QStringList m_violations;
    QStringList m_words;
};

} // namespace

class TestInterleavings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void nothingForeignIsTouchedAndNothingIsForgotten_data();
    void nothingForeignIsTouchedAndNothingIsForgotten();
    void somethingHappened();

private:
    Tally m_tally;
    int m_stories = 0;
};

void TestInterleavings::nothingForeignIsTouchedAndNothingIsForgotten_data()
{
    QTest::addColumn<int>("first");
    QTest::addColumn<int>("last");
    constexpr int kInARow = 125; // each row has its own time limit
    const int one = qEnvironmentVariableIntValue("CASTELLO_INTERLEAVING");
    const int many = qEnvironmentVariableIsSet("CASTELLO_INTERLEAVINGS")
        ? qEnvironmentVariableIntValue("CASTELLO_INTERLEAVINGS")
        : kStories;
    if (one > 0) {
        QTest::addRow("%d", one) << one << one;
        return;
    }
    Shard shard;
    for (int first = 1; first <= many; first += kInARow) {
        const int last = std::min(first + kInARow - 1, many);
        if (shard.takesNext()) {
            QTest::addRow("%d to %d", first, last) << first << last;
        }
    }
}

void TestInterleavings::nothingForeignIsTouchedAndNothingIsForgotten()
{
    QFETCH(const int, first);
    QFETCH(const int, last);
    const QTemporaryDir temporary(quickFolder());
    const QString folder = temporary.path();
    QStringList failures;
    for (int seed = first; seed <= last; ++seed) {
        Story story(unsigned(seed), u"%1/%2"_s.arg(folder).arg(seed), m_tally);
        story.live();
        ++m_stories;
        if (!story.violations().isEmpty()) {
            failures << u"CASTELLO_INTERLEAVING=%1 ./dev test tst_interleavings: %2"_s.arg(seed)
                            .arg(story.violations().join(u"; "_s));
        }
        if (first == last) {
            qInfo().noquote() << story.words().join(u'\n');
        }
    }
    QVERIFY2(failures.isEmpty(),
        qPrintable(failures.first(std::min<qsizetype>(5, failures.size())).join(u'\n')));
}

void TestInterleavings::somethingHappened()
{
    qInfo() << m_stories << "stories: VMs created" << m_tally.created << "destroyed"
            << m_tally.destroyed << "requests lost" << m_tally.lost << "runs cancelled"
            << m_tally.cancelled << "volumes left" << m_tally.warned << "VMs kept" << m_tally.kept
            << "clone calls" << m_tally.cloned << "clones finished or taken away later"
            << m_tally.finished << "rival's VMs" << m_tally.estate << "rival's deeds"
            << m_tally.deeds.values();
    if (m_stories < 100) {
        QSKIP("too few stories to say");
    }
    QVERIFY(m_tally.created > m_stories && m_tally.destroyed > m_stories / 2);
    QVERIFY(m_tally.lost > m_stories / 10 && m_tally.cancelled > 0);
    QVERIFY(m_tally.warned > 0 && m_tally.kept > 0 && m_tally.estate > 0);
    QVERIFY(m_tally.cloned > m_stories / 2 && m_tally.finished > 0);
    QCOMPARE(m_tally.deeds.size(), Rival::kDeeds);
}

QTEST_GUILESS_MAIN(TestInterleavings)

} // namespace tst_interleavings

#include "tst_interleavings.moc"
