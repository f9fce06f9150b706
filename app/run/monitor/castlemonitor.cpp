// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/monitor/castlemonitor.h"

#include "backends/engine/health/healthwatch.h"
#include "model/edit/itempath.h"
#include "qml/workspace/selection.h"

#include <QLocale>

namespace castello {

/// Used in the engine's thread only, where the lookout also ends: it is the watch's.
struct WatchShare
{
    std::weak_ptr<Lookout> lookout;
    std::shared_ptr<WatchPace> pace = std::make_shared<WatchPace>();
};

namespace {

using TellNews = std::function<void(const HealthNews &)>;

Async<void> watchCastle(
    SiteRequest job, std::shared_ptr<WatchShare> share, TellNews relay, std::stop_token stop)
{
    const TellNews tell = [relay](HealthNews news) {
        news.report.items = {};
        relay(news);
    };
    job.logins = job.logins.quietly();
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    CASTELLO_CO_TRY(news, firstNews(lookout, stop));
    share->lookout = lookout;
    if (!news.report.items.isEmpty()) {
        tell(std::move(news));
    }
    co_return co_await watchHealth(lookout, share->pace, tell, stop);
}

Async<void> readCastleLog(SiteRequest job,
    LookoutPointer lookout,
    LogOrder order,
    LogListener listener,
    std::stop_token stop)
{
    if (!lookout) {
        CASTELLO_CO_TRY(site, openLivingSite(job, stop));
        CASTELLO_CO_TRY(own, inspect(site, stop));
        lookout = own;
    }
    co_return co_await readLog(lookout, order, listener, stop);
}

/// A VM that cannot be read may be ours.
bool mayLive(const WorldView &view)
{
    return !view.ownership.ours.isEmpty()
        || std::ranges::any_of(
            view.world.vms, [](const ObservedVm &vm) { return !vm.trouble.isEmpty(); });
}

/// Whether the canvas shows such a change too.
bool isDrawn(const HealthItem &item)
{
    return item.kind <= HealthKind::Machine || item.kind == HealthKind::Flux;
}

} // namespace

CastleMonitor::CastleMonitor(RunController *run, LiveState *live, Selection *selection)
    : m_run(run)
    , m_live(live)
    , m_selection(selection)
    , m_shared(std::make_shared<WatchShare>())
    , m_watch(run)
    , m_poller(run, live)
{
    connect(live, &LiveState::worldChanged, this, &CastleMonitor::followWorld);
    connect(&m_poller, &WorldPoller::seen, this, &CastleMonitor::publish);
    connect(&m_poller, &WorldPoller::looked, this, &CastleMonitor::followLook);
    connect(&run->access(), &SiteAccess::castleChanged, this, &CastleMonitor::forget);
    connect(run, &RunController::runStarted, this, [this](const Plan &plan) {
        m_isInRun = true;
        m_isRunADestroy = plan.purpose == Plan::Purpose::Destroy;
        Q_EMIT changed();
        m_run->engine().post([pace = m_shared->pace] { pace->keepsUp = false; });
    });
    connect(run, &RunController::runEnded, this, [this] {
        if (std::exchange(m_isInRun, false)) { // the watch knows the castle as it was before
            m_watch.abandon();
            m_begunAt.reset();
            followWorld();
        }
    });
    connect(selection, &Selection::made, this, &CastleMonitor::followSelection);
}

QString CastleMonitor::summary() const
{
    if (isDestroying()) {
        return tr("The cluster is being destroyed, so its machines stop responding.");
    }
    switch (m_phase) {
    case Phase::NotDeployed:
        return m_poller.waitsForValidCastle() ? tr("Not monitored while the castle has errors.")
                                              : HealthReport().summary();
    case Phase::Looking:
        return tr("Checking the cluster…");
    case Phase::Watching:
    case Phase::Failed:
        break;
    }
    return m_summary;
}

QString CastleMonitor::timeText(const QDateTime &time) const
{
    const QDateTime local = time.toLocalTime();
    const QString text = local.date() == m_health.now().toLocalTime().date()
        ? QLocale().toString(local.time(), QLocale::ShortFormat)
        : QLocale().toString(local, QLocale::ShortFormat);
    return m_run->access().clockFactor() > 1 ? tr("%1 (lab time)").arg(text) : text;
}

std::optional<HealthItem> CastleMonitor::subject() const
{
    const int row = m_health.rowOf(m_subject);
    return row < 0 ? std::nullopt : std::optional(m_health.items().at(row));
}

void CastleMonitor::setSubject(const QString &id)
{
    const bool wasSelected = std::exchange(m_isSubjectSelected, false);
    if (std::exchange(m_subject, id) != id || wasSelected) {
        Q_EMIT subjectChanged();
    }
}

std::optional<HealthItem> CastleMonitor::troubleOf(const QString &path) const
{
    const QList<HealthItem> troubles = m_health.troubles();
    const auto found = std::ranges::find_if(
        troubles, [&path](const HealthItem &it) { return pathsShowing(it).contains(path); });
    return found == troubles.end() ? std::nullopt : std::optional(*found);
}

void CastleMonitor::setActive(bool isActive)
{
    m_isActive = isActive;
    m_poller.setActive(isActive);
    m_run->engine().post([pace = m_shared->pace, isActive] {
        pace->pulse = isActive ? WatchPace::kInFront : WatchPace::kBehind;
        if (isActive) {
            pace->lookNow.ring();
        }
    });
}

void CastleMonitor::lookNow()
{
    if (m_watch.isOn()) {
        m_run->engine().post([pace = m_shared->pace] { pace->lookNow.ring(); });
    } else if (m_phase == Phase::Failed) {
        begin();
    }
}

void CastleMonitor::startLog(SideJob &job,
    const LogOrder &order,
    const LogListener &listener,
    const std::function<void(Result<void>)> &then)
{
    const auto site = m_run->access().livingSite();
    if (!site) {
        then(std::unexpected(site.error()));
        return;
    }
    const LogListener relayed {job.relay(listener.onLines), job.relay(listener.onBreak)};
    job.start<void>(
        [=, shared = m_shared](const std::stop_token &stop) {
            return readCastleLog(*site, shared->lookout.lock(), order, relayed, stop);
        },
        then);
}

void CastleMonitor::take(const HealthNews &news)
{
    const int attention = m_health.attentionCount();
    const bool isFirst = m_phase != Phase::Watching;
    if (isFirst) {
        m_health.reset(news.changes.changed, news.report.time);
        m_events.setLabTime(m_run->access().clockFactor() > 1);
        m_events.reset(news.events);
    } else {
        const bool isNewsToDraw
            = std::ranges::any_of(news.changes.changed, [this](const HealthItem &item) {
                  const int row = m_health.rowOf(item.id());
                  return isDrawn(item) && (row < 0 || m_health.items().at(row).state != item.state);
              });
        m_health.apply(news.changes, news.report.time);
        m_events.add(news.events);
        if ((isNewsToDraw || news.haveVmsChanged || isWorldBehind()) && !news.isRefused) {
            m_poller.refresh();
        }
    }
    m_isRefused = news.isRefused;
    m_summary = news.summary;
    if (m_run->access().clockFactor() > 1 && m_health.attentionCount() == 0) {
        m_summary += u' ' + tr("Times are in lab time, which runs faster.");
    }
    if (news.recordsTrouble) {
        m_summary += u' ' + news.recordsTrouble->toString();
    }
    setPhase(Phase::Watching);
    if (news.usage) {
        m_usage = *news.usage;
        Q_EMIT usageChanged();
    }
    if (isFirst && !subject()) {
        followSelection();
    }
    if (m_health.attentionCount() != attention && !m_isInRun) { // a run stops things on purpose
        Q_EMIT attentionChanged(attention);
    }
    if (const auto site = m_run->access().livingSite(); m_watch.isOn() && site && !m_isInRun
        && site->castle.cluster.etcdSnapshotInterval != m_castle.cluster.etcdSnapshotInterval) {
        m_watch.abandon(); // a schedule holds without a deploy
        begin();
    }
}

// Talos may be ready after Kubernetes says so, which the watch does not see as a change.
bool CastleMonitor::isWorldBehind() const
{
    const std::optional<WorldView> &view = m_live->world();
    const auto isBehind = [this](const Machine &machine) {
        const int row = m_health.rowOf(HealthItem {HealthKind::Machine, machine.name}.id());
        return row >= 0 && m_health.items().at(row).state == HealthState::Healthy
            && m_live->stateOf(machine.id) == ItemState::Starting;
    };
    return view && !std::ranges::all_of(view->world.machines, &ObservedMachine::isReady)
        && std::ranges::any_of(machinesOf(m_castle), isBehind);
}

void CastleMonitor::followWorld()
{
    const std::optional<WorldView> &world = m_live->world();
    if (m_isInRun) {
        return;
    }
    if (!world || !mayLive(*world)) {
        forget();
    } else if (!m_watch.isOn() && !(m_begunAt && isSameWorld(*m_begunAt, *world))) {
        begin();
    }
}

void CastleMonitor::followLook(const std::optional<Error> &trouble)
{
    if (!trouble) {
        if (!m_live->deployed()) {
            m_live->setDeployed(m_run->access().castle());
        }
        const auto site = m_watch.isOn() ? m_run->access().livingSite() : SiteRequest();
        if (m_watch.isOn() && site
            && (m_isRefused || site->castle.providers != m_castle.providers)) {
            m_watch.abandon(); // it has credentials or an address that were corrected since
            m_begunAt.reset();
        }
        followWorld();
    } else if (m_phase != Phase::NotDeployed || trouble->code == ErrorCode::Cancelled) {
        Q_EMIT changed();
    } else if (trouble->code == ErrorCode::Unreachable || trouble->code == ErrorCode::Timeout) {
        begin(); // machines may answer where their provider does not
    } else {
        ended(std::unexpected(*trouble));
    }
}

// A machine or host itself; of anything else its workload, if it has just one.
void CastleMonitor::followSelection()
{
    const QString path = m_selection->current();
    const auto kind = itemKindAt(path);
    const HealthKind wanted = kind == ItemKind::Machine ? HealthKind::Machine
        : kind == ItemKind::Host                        ? HealthKind::Host
                                                        : HealthKind::Workload;
    QStringList ids;
    for (const HealthItem &item : m_health.items()) {
        if (item.kind == wanted && !path.isEmpty() && item.items.value(0) == path) {
            ids.append(item.id());
        }
    }
    m_subject = ids.size() == 1 ? ids.first() : QString();
    m_isSubjectSelected = true;
    Q_EMIT subjectChanged();
}

void CastleMonitor::begin()
{
    m_begunAt = m_live->world();
    const auto site = m_run->access().livingSite();
    if (!site) {
        ended(std::unexpected(site.error()));
        return;
    }
    m_castle = site->castle;
    m_isRefused = false;
    m_shared = std::make_shared<WatchShare>(); // the watch before may still be ending
    m_shared->pace->pulse = m_isActive ? WatchPace::kInFront : WatchPace::kBehind;
    m_shared->pace->keepsUp = !m_isInRun;
    const TellNews relay
        = m_watch.relay<HealthNews>([this](const HealthNews &news) { take(news); });
    m_watch.start<void>(
        [site, shared = m_shared, relay](
            const std::stop_token &stop) { return watchCastle(*site, shared, relay, stop); },
        [this](const Result<void> &outcome) { ended(outcome); });
    setPhase(Phase::Looking);
}

void CastleMonitor::ended(const Result<void> &outcome)
{
    const auto begunAt = m_begunAt;
    forget();
    m_begunAt = begunAt;
    if (!outcome) {
        m_summary = outcome.error().toString();
        setPhase(Phase::Failed);
    }
}

void CastleMonitor::forget()
{
    m_begunAt.reset();
    m_health.reset({}, {});
    m_events.reset({});
    m_usage.clear();
    m_watch.abandon();
    setPhase(Phase::NotDeployed);
    followSelection();
    Q_EMIT usageChanged();
}

void CastleMonitor::publish(const std::optional<WorldView> &world)
{
    const QList<HealthItem> troubles = m_phase == Phase::Watching && !isDestroying()
        ? m_live->unplanned(m_health.troubles())
        : QList<HealthItem>();
    ClusterSnapshot snapshot {world, troubleStates(troubles, m_castle), int(troubles.size())};
    snapshot.symptoms = troubleSymptoms(troubles);
    if (m_phase == Phase::Watching) {
        addCardFacts(snapshot, m_health.items());
    }
    m_live->publish(std::move(snapshot));
}

void CastleMonitor::setPhase(Phase phase)
{
    m_phase = phase;
    m_poller.setWatched(phase == Phase::Watching && !m_isRefused);
    publish(m_live->world());
    Q_EMIT changed();
}

} // namespace castello
