// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle of six machines on two hosts is deployed, changed and destroyed; one thing goes wrong,
// once, at every request and every task in turn. Whatever it is: the run is complete or says
// clearly why not, nothing is made twice, nothing foreign is touched, nothing is left unsaid, and
// the next run finishes. With CASTELLO_FAULT=N only the Nth occurrence of each row, told in full.
#include "backends/lab/core/faults/faultreader.h"
#include "model/plan/ownership.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/files.h"
#include "tests/support/shard.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace tst_faults_deploy {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kMachines = 6;
constexpr int kHosts = 2;
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr int kMostOfReads = 2; ///< occurrences of one kind of read that are hit
#else
constexpr int kMostOfReads = 6;
#endif

/// What all trials together went through: a test in which nothing goes wrong proves nothing.
struct Tally
{
    int trials = 0;
    int complete = 0; ///< in spite of the fault
    int helped = 0; ///< with a locked VM that only an administrator could take away
    QMap<QString, int> errors; ///< what was said, without numbers
};

/// Faults that are there for a while; the others hit one request or one task.
bool isState(lab::FaultKind kind)
{
    return kind == lab::FaultKind::NoQuorum || kind == lab::FaultKind::FullStorage;
}

/// What the machines' disks are made of.
enum class Ground {
    Image, ///< lies there
    NoImage, ///< is fetched first
    Template,
    UnderHa, ///< lies there, and Proxmox's HA manager gets the VMs that are made of it
};

/// During what the fault comes.
enum class Phase { Deploy, Change, Destroy };

/// One castle, one fault.
class Trial
{
public:
    Trial(
        const lab::FaultRule &rule, Phase phase, Ground ground, bool seesAll, const QString &folder)
        : m_rule(rule)
        , m_phase(phase)
        , m_isUnderHa(ground == Ground::UnderHa)
        , m_folder(folder)
        , m_castle(stageCastle(3, 3, {u"pve1"_s, u"pve2"_s}))
    {
        addHost(m_bench, u"pve2"_s);
        if (ground == Ground::Image || m_isUnderHa) {
            provideImage(m_bench, m_castle);
        } else if (ground == Ground::Template) {
            provideTemplates(m_bench, m_castle, u"talos"_s);
        }
        if (seesAll) { // a token that sees more than its pool
            for (const lab::Identity &who : {stageToken(), lab::Identity {stageToken().user, {}}}) {
                m_bench.world.access.grant(who, u"/vms"_s, {u"VM.Audit"_s});
            }
        }
    }

    void live()
    {
        const auto purpose
            = m_phase == Phase::Destroy ? Plan::Purpose::Destroy : Plan::Purpose::Deploy;
        if (m_phase != Phase::Deploy) {
            require(run(Plan::Purpose::Deploy), u"the first deploy"_s);
        }
        for (const lab::Vm *vm : ownVms()) {
            if (m_isUnderHa) {
                m_bench.world.ha.add(vm->vmid);
            }
        }
        if (m_phase == Phase::Change) {
            for (Group &group : m_castle.groups) {
                group.memory = Mebibytes::fromGibibytes(6);
                group.systemDisk = Mebibytes::fromGibibytes(50);
            }
        }
        m_bench.world.faults = lab::FaultScript({m_rule});
        const auto faulty = run(purpose);
        m_hasCome = m_bench.world.faults.cameTrue().first() > 0;
        m_bench.world.faults = {};
        if (!m_hasCome) {
            return;
        }
        m_wasComplete = faulty && faulty->isComplete();
        requireClearErrors(faulty);
        if (isState(m_rule.fault.kind)) {
            m_bench.scheduler.advance(m_rule.fault.duration); // somebody has mended it
        }
        auto again = run(purpose);
        const bool wasHelped = helpAsAdministrator();
        if (wasHelped) {
            again = run(purpose);
        }
        require(again, wasHelped ? u"the run after help"_s : u"the second run"_s);
        if (purpose == Plan::Purpose::Deploy) {
            requireSixMachines();
            require(run(Plan::Purpose::Destroy), u"the destroy"_s);
        }
        requireNothingLeft();
    }

    [[nodiscard]] bool hasCome() const { return m_hasCome; }
    [[nodiscard]] bool wasComplete() const { return m_wasComplete; }
    [[nodiscard]] bool wasHelped() const { return m_wasHelped; }
    [[nodiscard]] QStringList violations() const { return m_violations; }
    [[nodiscard]] QStringList words() const { return m_words; }
    [[nodiscard]] QList<Error> errors() const { return m_errors; }

private:
    std::optional<StageRun> run(Plan::Purpose purpose)
    {
        m_sent.clear();
        m_words << (purpose == Plan::Purpose::Deploy ? u"== deploy"_s : u"== destroy"_s);
        if (purpose == Plan::Purpose::Deploy) {
            forgetConfigs(m_bench);
        }
        const auto site = openStage(m_bench,
            m_castle,
            m_folder,
            {m_bench.scheduler,
                m_bench.api,
                [] { return 20ms; },
                [](const HttpRequest &) { return Fate::Answered; },
                [this](const HttpRequest &request) { judge(request); }});
        const auto done = runOnStage(m_bench, site, purpose);
        if (!done) {
            m_violations << u"a run waits for ever"_s;
            return std::nullopt;
        }
        m_words << done->words;
        requireNoTwins();
        return done;
    }

    void require(const std::optional<StageRun> &done, const QString &which)
    {
        if (done && !done->isComplete()) {
            m_violations << u"%1 is not complete: %2"_s.arg(which, done->words.join(u" | "_s));
        }
    }

    /// Every change that reaches the server: on a VM of ours, and once.
    void judge(const HttpRequest &request)
    {
        if (request.isRead()) {
            return;
        }
        const QString what = QString::fromLatin1(request.method + ' ' + request.target);
        m_words << what;
        const QString whole
            = what + u' ' + QString::fromLatin1(request.body.value_or(QByteArray()));
        // The HA manager is told what is wanted: twice is the same as once.
        const bool mayRepeat = m_rule.fault.kind == lab::FaultKind::LockTimeout
            || (m_isUnderHa && request.target.contains("/status/"));
        if (m_sent.contains(whole) && !mayRepeat) {
            m_violations << u"%1 was sent twice"_s.arg(what);
        }
        m_sent << whole;
        static const QRegularExpression onVm(u"^/api2/json/nodes/[^/]+/qemu/(\\d+)"_s);
        const auto match = onVm.match(QString::fromLatin1(request.target));
        const auto vm = m_bench.world.vms.find(match.captured(1).toInt());
        const bool isCloned = request.target.endsWith("/clone"); // which leaves it as it is
        if (vm != m_bench.world.vms.end() && vm->second.maker != stageToken() && !isCloned) {
            m_violations << u"%1 reached somebody else's VM"_s.arg(what);
        }
    }

    void requireClearErrors(const std::optional<StageRun> &faulty)
    {
        if (!faulty || faulty->isComplete()) {
            return;
        }
        if (faulty->error) {
            m_errors << *faulty->error;
        }
        for (const auto &[step, error] : faulty->outcome.rootFailures) {
            m_errors << error;
        }
        if (m_errors.isEmpty()) {
            m_violations << u"it is not complete and nobody says why"_s;
        }
        for (const Error &error : std::as_const(m_errors)) {
            if (error.message.isEmpty() || error.code == ErrorCode::Unexpected
                || error.code == ErrorCode::Cancelled) {
                m_violations << u"no clear error: "_s + error.toString();
            }
        }
    }

    /// Mends what only root can: takes a VM away whose worker died and whose lock stays, and lets
    /// the HA manager go on that has given one up. Whoever ran the castle must have been told of
    /// it.
    bool helpAsAdministrator()
    {
        QList<int> locked;
        settle();
        for (const lab::Vm *vm : ownVms()) {
            if (!vm->lock.isEmpty()) {
                locked << vm->vmid;
            }
        }
        const QString words = m_words.mid(m_words.lastIndexOf(u"== deploy"_s)).join(u'\n');
        const QString all = m_phase != Phase::Destroy ? words : m_words.join(u'\n');
        for (const int vmid : std::as_const(locked)) {
            const QRegularExpression named(u"\\bVM(ID)? %1\\b"_s.arg(vmid));
            if (!named.match(all).hasMatch()) {
                m_violations << u"VM %1 is left locked and nobody says so"_s.arg(vmid);
            }
            m_bench.world.removeVm(vmid, lab::World::Disks::AllWithItsVmid);
        }
        m_wasHelped = !locked.isEmpty();
        for (const int vmid : m_bench.world.ha.resources().keys()) {
            if (m_bench.world.ha.resources().value(vmid).state == u"error") {
                const QString advice = u"ha-manager set vm:%1 --state disabled"_s.arg(vmid);
                if (!all.contains(advice)) {
                    m_violations << u"the HA manager gave VM %1 up, nobody says so"_s.arg(vmid);
                }
                m_bench.world.ha.want(vmid, u"disabled"_s);
                settle();
                m_wasHelped = true;
            }
        }
        return m_wasHelped;
    }

    void settle()
    {
        while (m_bench.scheduler.runNext()) { }
    }

    [[nodiscard]] std::vector<const lab::Vm *> ownVms() const
    {
        std::vector<const lab::Vm *> own;
        for (const auto &[vmid, vm] : m_bench.world.vms) {
            if (vm.maker == stageToken()) {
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
            if (!smbios.isEmpty() && seen.contains(smbios)) {
                m_violations << u"two VMs of ours have %1"_s.arg(smbios);
            }
            seen.insert(smbios);
        }
    }

    void requireSixMachines()
    {
        settle();
        const Group &group = m_castle.groups.first(); // all are alike in what is changed
        const QString memory = QString::number(group.memory.count);
        int running = 0;
        for (const lab::Vm *vm : ownVms()) {
            const lab::Volume *disk
                = m_bench.world.findVolume(vm->host, vm->drive(u"scsi0"_s).head);
            const qint64 size = disk != nullptr ? disk->size : 0;
            const bool isChanged = m_phase != Phase::Change
                || (vm->config.value(u"memory"_s) == memory && size >= 50LL << 30);
            const bool isWhole = size >= 32LL << 30 && isChanged
                && !vm->config.value(u"tags"_s).isEmpty() && vm->lock.isEmpty();
            running += vm->isRunning && isWhole ? 1 : 0;
        }
        if (running != kMachines || ownVms().size() != kMachines) {
            m_violations << u"%1 machines run, there are %2 VMs"_s.arg(running).arg(
                ownVms().size());
        }
    }

    /// No VM and no volume of ours; those of others are as they were made.
    void requireNothingLeft()
    {
        settle();
        for (const lab::Vm *vm : ownVms()) {
            m_violations << u"VM %1 is left"_s.arg(vm->vmid);
        }
        const QString all = m_words.join(u'\n');
        for (const QString &host : m_bench.world.hosts.keys()) {
            for (const lab::Storage *storage : m_bench.world.storagesOf(host)) {
                for (const auto &[name, volume] : storage->volumes.asKeyValueRange()) {
                    const bool isOwned
                        = volume.vmid == 0 || m_bench.world.findVm(host, volume.vmid) != nullptr;
                    if (!isOwned && !all.contains(name)) {
                        m_violations << u"the volume %1 is left and nobody says so"_s.arg(name);
                    }
                }
            }
        }
        std::erase_if(
            m_bench.world.vms, [](const auto &entry) { return entry.second.isTemplate(); });
        const bool wasStolen = m_rule.fault.kind == lab::FaultKind::StolenVmid;
        if (!wasStolen && !m_bench.world.vms.empty()) {
            m_violations << u"somebody's VM is left"_s;
        }
        for (const auto &[vmid, vm] : m_bench.world.vms) {
            if (vm.config.value(u"name"_s) != u"somebody-elses"_s || vm.isRunning) {
                m_violations << u"somebody's VM %1 was changed"_s.arg(vmid);
            }
        }
    }

    lab::FaultRule m_rule;
    Phase m_phase;
    bool m_isUnderHa;
    QString m_folder;
    LabBench m_bench;
    Castle m_castle;
    QStringList m_sent; ///< changes of the run that is going on
    QStringList m_words;
    QList<Error> m_errors;
    QStringList m_violations;
    bool m_hasCome = false;
    bool m_wasComplete = false;
    bool m_wasHelped = false;
};

/// A message without what differs from machine to machine.
QString gist(const Error &error)
{
    static const QRegularExpression number(u"[0-9]+"_s);
    return error.message.left(90).replace(number, u"N"_s);
}

} // namespace

class TestFaultsDeploy : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void survives_data();
    void survives();
    void somethingHappened();

private:
    void addRows(
        const QByteArray &phase, const QList<QByteArray> &targets, const QList<QByteArray> &faults);
    Shard m_shard;
    Tally m_tally;
};

void TestFaultsDeploy::addRows(
    const QByteArray &phase, const QList<QByteArray> &targets, const QList<QByteArray> &faults)
{
    for (const QByteArray &target : targets) {
        for (const QByteArray &fault : faults) {
            if (!m_shard.takesNext()) {
                continue;
            }
            QByteArray name = phase + ", " + target + ": " + fault;
            name.replace("\"fault\": ", "").replace('"', "");
            QTest::addRow("%s", name.constData())
                << (phase.startsWith("deploy")          ? Phase::Deploy
                           : phase.startsWith("change") ? Phase::Change
                                                        : Phase::Destroy)
                << (phase.endsWith("cloned")         ? Ground::Template
                           : phase.endsWith("fetch") ? Ground::NoImage
                           : phase.endsWith("HA")    ? Ground::UnderHa
                                                     : Ground::Image)
                << phase.endsWith("sees all") << target << fault;
        }
    }
}

void TestFaultsDeploy::survives_data()
{
    QTest::addColumn<Phase>("phase");
    QTest::addColumn<Ground>("ground");
    QTest::addColumn<bool>("seesAll");
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QByteArray>("fault");
    const QList<QByteArray> changeFaults {R"("fault": "lock-timeout")",
        R"("fault": "no-route")",
        R"("fault": "no-route", "when": "after")",
        R"("fault": "no-answer")",
        R"("fault": "no-answer", "when": "after")",
        R"("fault": "closed")",
        R"("fault": "closed", "when": "after")",
        R"("fault": "refused")",
        R"("fault": "no-quorum", "seconds": 120)",
        R"("fault": "full-storage", "seconds": 120)",
        R"("fault": "slow", "seconds": 90)",
        R"("fault": "slow", "when": "after", "seconds": 90)"};
    const QList<QByteArray> taskFaults {R"("fault": "lock-timeout")",
        R"("fault": "no-quorum", "seconds": 120)",
        R"("fault": "full-storage", "seconds": 120)",
        R"("fault": "slow", "seconds": 90)",
        R"("fault": "slow", "when": "after", "seconds": 90)",
        R"("fault": "worker-death")",
        R"("fault": "worker-death", "leaves": true)",
        R"("fault": "worker-death", "seconds": 2)",
        R"("fault": "worker-death", "seconds": 2, "leaves": true)",
        R"("fault": "worker-death", "when": "after")"};
    const QList<QByteArray> readFaults {R"("fault": "no-route")",
        R"("fault": "no-answer")",
        R"("fault": "closed")",
        R"("fault": "refused")",
        R"("fault": "slow", "when": "after", "seconds": 90)"};
    const auto request = [](const QByteArray &text) { return "\"request\": \"" + text + '"'; };
    const auto task = [](const QByteArray &type) { return "\"task\": \"" + type + '"'; };
    const QList<QByteArray> reads {request("GET /cluster/resources"),
        request("GET /cluster/nextid"),
        request("GET /nodes/*/storage/*/content"),
        request("GET /nodes/*/qemu/*/config"),
        request("GET /nodes/*/qemu/*/status/current"),
        request("GET /nodes/*/tasks/*/status"),
        request("GET /nodes/*/tasks/*/log")};
    const QByteArray create = request("POST /nodes/*/qemu");
    const QByteArray clone = request("POST /nodes/*/qemu/*/clone");
    addRows("deploy",
        {create,
            request("PUT /nodes/*/qemu/*/config"),
            request("PUT /nodes/*/qemu/*/resize"),
            request("POST /nodes/*/qemu/*/status/start")},
        changeFaults);
    addRows("deploy", {create, request("GET /cluster/nextid")}, {R"("fault": "stolen-vmid")"});
    addRows("deploy, cloned", {clone}, {R"("fault": "stolen-vmid")"});
    addRows("deploy, with an image to fetch",
        {request("POST /nodes/*/storage/*/download-url")},
        changeFaults);
    addRows("deploy, with an image to fetch", {task("download")}, taskFaults);
    addRows("deploy, cloned", {clone, request("POST /nodes/*/qemu/*/config")}, changeFaults);
    addRows("deploy, cloned", {task("qmclone"), task("qmconfig")}, taskFaults);
    addRows("deploy", {task("qmcreate"), task("resize"), task("qmstart")}, taskFaults);
    addRows("deploy", reads, readFaults);
    addRows("change", {request("POST /nodes/*/qemu/*/config")}, changeFaults);
    addRows("change", {task("qmconfig")}, taskFaults);
    addRows("destroy",
        {request("POST /nodes/*/qemu/*/status/stop"), request("DELETE /nodes/*/qemu/*")},
        changeFaults);
    addRows("destroy", {task("qmstop"), task("qmdestroy")}, taskFaults);
    addRows("deploy, sees all", {create}, changeFaults);
    addRows("deploy, sees all", {task("qmcreate")}, taskFaults);
    addRows("destroy, sees all", {task("qmdestroy")}, taskFaults);
    addRows("destroy", reads, readFaults);
    const QList<QByteArray> haFaults {R"("fault": "closed")",
        R"("fault": "closed", "when": "after")",
        R"("fault": "slow", "when": "after", "seconds": 90)",
        R"("fault": "worker-death")"};
    addRows("change, under HA",
        {request("POST /nodes/*/qemu/*/status/stop"), request("POST /nodes/*/qemu/*/status/start")},
        haFaults.first(3));
    addRows(
        "change, under HA", {task("hastop"), task("hastart"), task("qmstart")}, haFaults.last(2));
    addRows("destroy, under HA", {request("POST /nodes/*/qemu/*/status/stop")}, haFaults.first(3));
    addRows("destroy, under HA", {task("hastop"), task("qmstop")}, haFaults.last(2));
}

void TestFaultsDeploy::survives()
{
    QFETCH(const Phase, phase);
    QFETCH(const Ground, ground);
    QFETCH(const bool, seesAll);
    QFETCH(const QByteArray, target);
    QFETCH(const QByteArray, fault);
    const auto rules
        = lab::readScenario("{\"faults\": [{" + target + ", " + fault + "}]}", u"row"_s);
    QVERIFY2(rules.has_value(), rules ? "" : qPrintable(rules.error().join(u'\n')));
    const QTemporaryDir temporary(quickFolder());
    const QString folder = temporary.path();
    const bool isRead = target.contains("GET ");
    const int only = qEnvironmentVariableIntValue("CASTELLO_FAULT");
    QStringList failures;
    QStringList last; // what was said when the fault did not come any more
    int trials = 0;
    // The first ones and a few of the later; each of them in ./dev soak.
    const bool isThorough = qEnvironmentVariableIsSet("CASTELLO_ALL_FAULTS");
    for (int nth = std::max(1, only);; nth += isThorough ? 1 : 2 * nth) {
        lab::FaultRule rule = rules->first();
        rule.nth = nth;
        Trial trial(rule, phase, ground, seesAll, u"%1/%2"_s.arg(folder).arg(nth));
        trial.live();
        if (!trial.hasCome() || (isRead && trials == kMostOfReads)) {
            last = trial.words();
            break;
        }
        ++trials;
        ++m_tally.trials;
        m_tally.complete += trial.wasComplete() ? 1 : 0;
        m_tally.helped += trial.wasHelped() ? 1 : 0;
        for (const Error &error : trial.errors()) {
            ++m_tally.errors[gist(error)];
        }
        if (!trial.violations().isEmpty()) {
            failures << u"nth %1: %2"_s.arg(nth).arg(trial.violations().join(u"; "_s));
        }
        if (only > 0) {
            qInfo().noquote() << trial.words().join(u'\n');
            break;
        }
    }
    QVERIFY2(failures.isEmpty(),
        qPrintable(u"%1 of %2\n"_s.arg(failures.size()).arg(trials)
            + failures.first(std::min<qsizetype>(3, failures.size())).join(u'\n')));
    const int steps = ground == Ground::NoImage ? kHosts : kMachines;
    const int expected = isRead || !isThorough ? 1 : steps;
    QVERIFY2(trials >= expected,
        qPrintable(u"only %1 trials: %2"_s.arg(trials).arg(last.join(u" | "_s))));
}

void TestFaultsDeploy::somethingHappened()
{
    qInfo() << m_tally.trials << "trials," << m_tally.complete << "complete at once,"
            << m_tally.helped << "with an administrator's help";
    for (const auto &[text, times] : m_tally.errors.asKeyValueRange()) {
        qInfo().noquote() << times << text;
    }
    if (m_tally.trials * m_shard.count() < 500) {
        QSKIP("too few trials to say");
    }
    QVERIFY(m_tally.complete > 0 && m_tally.complete < m_tally.trials);
    QVERIFY(m_tally.helped > 0 && m_tally.errors.size() > 5);
}

QTEST_GUILESS_MAIN(TestFaultsDeploy)

} // namespace tst_faults_deploy

#include "tst_faults_deploy.moc"
