// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/stage.h"

#include "backends/lab/client/labpaths.h"
#include "backends/lab/guests/flux/fluxrelease.h"
#include "backends/opening/lab/standins.h"
#include "backends/opening/target.h"
#include "backends/secrets/age/agekeys.h"
#include "backends/secrets/sops/bundlefile.h"
#include "model/generate/flux/generateflux.h"
#include "model/plan/ownership.h"
#include "model/providers/porting.h"
#include "tests/backends/engine/guestnetwork.h"
#include "tests/support/factorytransport.h"
#include "tests/support/files.h"
#include "tests/support/nobodyanswers.h"
#include "tests/support/testsecrets.h"

#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFile>

namespace castello::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr lab::Scheduler::Time kBeginning {std::chrono::milliseconds {1'795'368'000'000}};
const QUuid kCastleId(u"0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e"_s);

const Secret &operatorIdentity()
{
    static const Secret identity = AgeIdentity::create().value().toText();
    return identity;
}

class HastyClock : public VirtualClock
{
public:
    using VirtualClock::VirtualClock;
    [[nodiscard]] Async<void> sleepFor(
        std::chrono::milliseconds duration, std::stop_token stop) const override
    {
        constexpr auto kMoment = 50ms;
        constexpr auto kLongestPause = 10s; // deadlines are longer
        return VirtualClock::sleepFor(
            duration <= kLongestPause ? std::min(duration, kMoment) : duration, std::move(stop));
    }
};

Async<StageOutcome> planAndRun(Stage *stage, Plan::Purpose purpose, std::stop_token stop)
{
    const SitePointer site = stage->open();
    auto *running = &stage->runningSteps;
    StageOutcome outcome;
    DeployWorkflow workflow(site, {purpose, stage->isWithoutData, stage->allowsDataLoss});
    WorkflowView view;
    view.showProposal = [&] {
        outcome.plan = workflow.planned.plan;
        if (stage->confirmed) {
            stage->confirmed(outcome.plan);
        }
    };
    view.onEvent = [&outcome, running, clock = site->clock](const RunEvent &event) {
        outcome.said.append({clock->now(), event.error ? event.error->toString() : event.message});
        if (event.state == StepState::Running) {
            running->insert(event.step,
                std::ranges::find(std::as_const(outcome.plan.steps), event.step, &Step::id)->kind);
        } else {
            running->remove(event.step);
            outcome.times.insert(event.step, event.elapsed);
            outcome.words << event.step + u": "_s
                    + (event.error ? event.error->toString() : event.message);
        }
    };
    view.say = [stage](const QString &line) { stage->messages.append(line); };
    auto begun = site->clock->now();
    view.runBegins = [&](const PlannedWorld &) { begun = site->clock->now(); };
    view.runEnded = [&](const RunOutcome &) {
        outcome.took
            = std::chrono::duration_cast<std::chrono::milliseconds>(site->clock->now() - begun);
    };
    CASTELLO_CO_CHECK(workflow.perform(view, stop));
    outcome.run = workflow.outcome;
    outcome.objection = workflow.verification ? workflow.verification->objection
                                              : workflow.verification.error().toString();
    co_return outcome;
}

} // namespace

Stage::Stage(Castle wanted)
    : m_folder(quickFolder())
    , universe(kBeginning, m_folder.filePath(u"git"_s))
    , castle(std::move(wanted))
{
    castle.id = kCastleId;
    castle.gitops = {};
    keys->entries.insert(kOperatorIdentityName, operatorIdentity());
    const auto keep = [&](const QString &name, const SecretsBundle &bundle) {
        const QString path = m_folder.filePath(u"infrastructure/"_s + name);
        QDir().mkpath(QFileInfo(path).path());
        const auto written = createBundleFile(path,
            bundle,
            {AgeIdentity::parse(operatorIdentity()).value().recipient()},
            QDateTime::currentDateTimeUtc());
        Q_ASSERT(written);
    };
    static const SecretsBundle secrets = testSecrets();
    keep(SecretsSettings().bundle, secrets);
    for (const QString &key : cloudsOf(castle)) {
        static const SecretsBundle replicas = testSecrets(u"cloud"_s);
        keep(castleAt(castle, key).secrets.bundle, replicas);
    }
}

std::shared_ptr<Site> Stage::open()
{
    const auto passes = [this](const QString &call) { return fate ? fate(call) : Fate::Answered; };
    const auto tells = [this](const QString &call) {
        if (arrived) {
            arrived(call);
        }
    };
    auto site = std::make_shared<Site>();
    site->castle = castleAt(castle, cloud);
    site->castleId = castle.id.value_or(kCastleId);
    site->providersShareServer = true;
    site->scope.provider = Target {Place::Lab, cloud}.toString();
    site->addresses = std::make_shared<NobodyAnswers>();
    site->contract = TalosContract::find(castle.versions.contract).value();
    site->filesFolder = m_folder.filePath(u"infrastructure"_s);
    site->castleFile = castleFile;
    site->stateFolder = m_folder.filePath(journal);
    site->clock = isHasty ? std::make_shared<HastyClock>(universe.scheduler)
                          : std::make_shared<VirtualClock>(universe.scheduler);
    site->time = [clock = site->clock] { return clock->now(); };
    site->keys = keys;
    static const AgeIdentity clusterIdentity = AgeIdentity::create().value();
    useStandIns(*site,
        AgeIdentity::parseFile(keys->entries.value(kOperatorIdentityName, operatorIdentity()))
            .value(),
        clusterIdentity);
    site->dnsToken = keys->entries.value(
        castle.components.certManager.value_or(CertManager()).dnsCredentials, site->dnsToken);
    const auto wire = std::make_shared<GuestWire>(
        GuestWire {universe.scheduler, universe.guests, passes, tells});
    site->network = std::make_shared<GuestNetwork>(wire);
    const auto serve = [this](const QUrl &url, const FactoryTransport::Handler &handler) {
        return std::make_shared<const FactoryTransport>([=, this](const lab::ApiRequest &request) {
            return !reaches || reaches(url) ? handler(request) : lab::bareResponse(503, "refused");
        });
    };
    const Sources &sources = castle.sources;
    const QUrl factory
        = sources.imageFactory.isEmpty() ? ImageFactory::defaultUrl() : QUrl(sources.imageFactory);
    site->factory.emplace(factory,
        serve(factory,
            [this](const lab::ApiRequest &request) { return universe.factory.handle(request); }),
        std::make_shared<const DirectAddressMap>());
    if (const auto &kept = castle.gitops.infrastructure) {
        (void)universe.git.addRepository(kept->remote);
        site->infrastructureName = kept->remote;
        site->infrastructure = WorkTree {site->filesFolder,
            {labRepositoryPath(m_folder.filePath(u"git"_s), kept->remote), kept->branch, {}}};
    }
    if (hasFlux(castle)) {
        const GitRepository &workloads = *castle.gitops.workloads;
        (void)universe.git.addRepository(workloads.remote);
        site->workloads = GitCopy {m_folder.filePath(u"copy"_s),
            {labRepositoryPath(m_folder.filePath(u"git"_s), workloads.remote),
                workloads.branch,
                {}}};
        site->fluxFolder = m_folder.filePath(u"flux"_s);
        const QUrl releases(
            sources.fluxReleases.isEmpty() ? u"https://github.com/flux"_s : sources.fluxReleases);
        site->fluxReleases.emplace(releases,
            serve(releases, lab::serveFluxRelease),
            std::make_shared<const DirectAddressMap>());
    }
    connect(site, *wire);
    site->migrations = migrations;
    site->conflictWinner = conflictWinner;
    return site;
}

std::optional<Result<StageOutcome>> Stage::run(Plan::Purpose purpose, std::stop_token stop)
{
    runningSteps.clear();
    return runInVirtualTime(universe.scheduler, planAndRun(this, purpose, std::move(stop)));
}

std::optional<Result<PlannedWorld>> Stage::plan(Plan::Purpose purpose)
{
    return runInVirtualTime(universe.scheduler, observeAndPlan(open(), purpose, {}));
}

Stage::Files Stage::files() const
{
    Files files;
    QDirIterator paths(m_folder.path(), QDir::Files, QDirIterator::Subdirectories);
    while (paths.hasNext()) {
        QFile file(paths.next());
        if (!file.fileName().endsWith(u".lock") && file.open(QIODevice::ReadOnly)) {
            files.insert(QDir(m_folder.path()).relativeFilePath(file.fileName()), file.readAll());
        }
    }
    return files;
}

void Stage::restore(const Files &files)
{
    for (const QString &path : this->files().keys()) {
        QFile::remove(m_folder.filePath(path));
    }
    for (const auto &[path, content] : files.asKeyValueRange()) {
        const QString whole = m_folder.filePath(path);
        QDir().mkpath(QFileInfo(whole).path());
        QFile file(whole);
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size()) {
            qFatal("%s cannot be written", qPrintable(whole));
        }
    }
}

} // namespace castello::test
