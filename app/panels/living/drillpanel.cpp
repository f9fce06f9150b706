// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/drillpanel.h"

#include "app/panels/living/drillmodel.h"
#include "app/panels/living/livingtable.h"
#include "app/run/drilljob.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/widgets/spokenlabel.h"
#include "app/workspace.h"
#include "model/base/duration.h"
#include "model/health/rootcauses.h"

#include <QAccessible>
#include <QApplication>
#include <QBoxLayout>
#include <QComboBox>
#include <QHeaderView>
#include <QIdentityProxyModel>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QStackedLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The events without their weekday, and with the first sentence of their message.
class BriefEvents : public QIdentityProxyModel
{
public:
    BriefEvents(EventsModel *events, QObject *parent)
        : QIdentityProxyModel(parent)
        , m_events(events)
    {
        QIdentityProxyModel::setSourceModel(events);
    }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override
    {
        if (role != Qt::DisplayRole) {
            return QIdentityProxyModel::data(index, role);
        }
        const CastleEvent &event = m_events->at(index.row());
        QStringList subject = event.subject.split(u'/');
        subject.removeDuplicates(); // an application has a namespace of its own name
        return QStringList {event.time.toLocalTime().toString(u"HH:mm:ss"),
            subject.join(u'/'),
            event.reason,
            event.message.section(u". "_s, 0, 0)}
            .value(index.column());
    }

    /// The hidden row header must not make the rows taller than their text.
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role) const override
    {
        return orientation == Qt::Vertical && role == Qt::SizeHintRole
            ? QSize(1, 1)
            : QIdentityProxyModel::headerData(section, orientation, role);
    }

private:
    const EventsModel *m_events;
};

QString runningText(const Drill &drill)
{
    switch (drill.kind) {
    case Drill::Kind::PowerCut:
        return DrillPanel::tr("Drill running: %1 has no power").arg(drill.target);
    case Drill::Kind::Crash:
        return DrillPanel::tr("Drill running: %1 has crashed").arg(drill.target);
    case Drill::Kind::FullDisk:
        return DrillPanel::tr("Drill running: the disk of %1 is full").arg(drill.target);
    case Drill::Kind::LostEtcd:
        return DrillPanel::tr("Drill running: etcd is lost");
    case Drill::Kind::Dhcp:
        break;
    }
    return DrillPanel::tr("Drill running: new DHCP leases");
}

} // namespace

QString drillObstacle(const Workspace &workspace)
{
    if (workspace.access.place() != Place::Lab) {
        return DrillPanel::tr("Failure drills run only in the simulated lab: choose it as the "
                              "target, and deploy there.");
    }
    return workspace.access.castle().replica
        ? DrillPanel::tr("Failure drills are not available in a simulated cloud.")
        : QString();
}

DrillPanel::DrillPanel(Workspace *workspace, QAction *end, QWidget *parent)
    : LivingPanel(workspace,
          tr("Deploy to the simulated lab. Then cut a host's power or crash a machine here, and "
             "see how the cluster reacts."),
          parent)
    , m_workspace(workspace)
    , m_kind(new QComboBox)
    , m_target(new QComboBox)
    , m_start(new QPushButton(tr("Start the failure drill")))
    , m_end(newButton(u"drillEnd"_s, end))
    , m_allEvents(newButton(u"drillAllEvents"_s, tr("All events"), u"link"_s))
    , m_model(new DrillModel(this))
    , m_pages(new QStackedLayout)
    , m_title(newParagraph({}, u"title"_s))
    , m_events(new LivingTable(u"drillEvents"_s,
          tr("Events during the drill"),
          new BriefEvents(monitor().events(), this),
          {u"00:00:00 M"_s, u"machine/worker-1"_s, u"Reason"_s, QString()}))
    , m_report(new RowDetails(u"drillReport"_s, tr("Report of the failure drill")))
    , m_job(&workspace->run)
{
    m_kind->setObjectName(u"drillKind"_s);
    m_kind->addItems({tr("Cut a host's power"),
        tr("Crash a machine"),
        tr("Fill a machine's disk"),
        tr("Simulate new DHCP leases"),
        tr("Lose etcd and recover")}); // as Drill::Kind
    m_target->setObjectName(u"drillTarget"_s);
    m_target->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_start->setObjectName(u"drillStart"_s);
    auto *table = new LivingTable(u"drillTable"_s,
        tr("State of the components during the drill"),
        m_model,
        {Gauge {Gauge::Kind::Longhorn}.title() + u" MM"_s,
            Gauge {Gauge::Kind::Application, {}, 0, 1}.stateText(),
            QString()});
    table->setItemDelegateForColumn(DrillModel::CourseColumn, new CourseDelegate(m_model));
    table->setPlaceholder(tr("Quorum, replicas and applications are shown here."));
    table->makeDense();
    table->setFocusPolicy(Qt::NoFocus); // until it has rows: the keyboard begins at the choice
    connect(m_model, &DrillModel::modelReset, table, [this, table] {
        table->setFocusPolicy(m_model->rowCount() > 0 ? Qt::StrongFocus : Qt::NoFocus);
    });
    auto *halves = new QSplitter;
    halves->setHandleWidth(1);
    halves->addWidget(table);
    halves->addWidget(newFrame({}, m_pages));
    halves->setSizes({4700, 5300});
    m_pages->addWidget(m_report);
    m_pages->addWidget(newProgressPage());
    fill({m_kind, m_target, m_start}, {halves});
    chainTab(m_start, {table, m_report, m_allEvents, m_end, m_events});
    setSpokenLabel(m_kind, tr("Failure drill"));
    setSpokenLabel(m_target, tr("Host or machine"));

    connect(m_kind, &QComboBox::currentIndexChanged, this, &DrillPanel::listTargets);
    connect(m_start, &QPushButton::clicked, this, &DrillPanel::start);
    connect(end, &QAction::triggered, this, &DrillPanel::endEarly);
    connect(monitor().health(), &HealthModel::modelReset, this, &DrillPanel::listTargets);
    connect(&monitor(), &CastleMonitor::subjectChanged, this, &DrillPanel::followSubject);
    connect(&monitor(), &CastleMonitor::changed, this, &DrillPanel::showState);
    connect(&workspace->access, &SiteAccess::castleChanged, this, &DrillPanel::forget);
    connect(&workspace->run, &RunController::runStarted, this, &DrillPanel::forget);
    listTargets();
    forget();
}

QWidget *DrillPanel::newProgressPage()
{
    m_events->setFilter([](int) { return false; });
    m_events->setPlaceholder(tr("No events yet."));
    m_events->horizontalHeader()->hide();
    m_events->makeDense();
    m_events->setWordWrap(true);
    m_events->verticalHeader()->setMinimumSectionSize(
        m_events->verticalHeader()->defaultSectionSize());
    m_events->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    connect(m_events->horizontalHeader(),
        &QHeaderView::sectionResized,
        m_events,
        &QTableView::resizeRowsToContents);
    m_events->hideColumn(EventsModel::ReasonColumn); // the message says the same
    connect(m_allEvents, &QPushButton::clicked, this, &DrillPanel::eventsWanted);
    return newFrame({},
        newColumn(
            {newRow({{m_title, 1}, m_allEvents, m_end}, 8, {10, 4, 8, 4}), {m_events, 1}}, 0));
}

void DrillPanel::begin(Drill::Kind kind, const QString &target)
{
    if (!m_job.isOn()) {
        m_kind->setCurrentIndex(int(kind));
        m_target->setCurrentIndex(std::max(m_target->findText(target.section(u'/', -1)), 0));
        start();
    }
}

void DrillPanel::listTargets()
{
    const auto kind = Drill::Kind(m_kind->currentIndex());
    QStringList names;
    for (const HealthItem &item : monitor().health()->items()) {
        if (item.kind == (kind == Drill::Kind::PowerCut ? HealthKind::Host : HealthKind::Machine)) {
            names.append(item.name.section(u'/', -1));
        }
    }
    names.sort();
    m_target->clear();
    m_target->addItems(names);
    m_target->setHidden(kind >= Drill::Kind::Dhcp);
    followSubject();
}

void DrillPanel::followSubject()
{
    const QString name = monitor().subject().value_or(HealthItem()).name.section(u'/', -1);
    if (const int index = m_target->findText(name); index >= 0) {
        m_target->setCurrentIndex(index);
    }
}

void DrillPanel::start()
{
    using namespace std::chrono_literals;
    const auto &world = m_workspace->live.world();
    const auto site = m_workspace->access.livingSite();
    if (m_job.isOn() || !world || !site || !drillObstacle(*m_workspace).isEmpty()) {
        return;
    }
    // Long enough to be watched, however fast the lab goes.
    const auto kind = Drill::Kind(m_kind->currentIndex());
    const auto watchable = std::clamp(std::chrono::seconds(qRound(world->speed * 45)),
        std::chrono::seconds(2min),
        std::chrono::seconds(20min));
    m_drill = {kind,
        m_target->currentText(),
        kind == Drill::Kind::Dhcp           ? 1min
            : kind == Drill::Kind::LostEtcd ? 3min
                                            : watchable};
    m_endEarly = {};
    DrillOrder order {
        m_drill, {}, m_workspace->session.castle().apps.keys(), m_endEarly.get_token()};
    for (const ObservedVm &vm : world->ownership.ours) {
        order.vms.append(vm.id);
    }
    m_named.reset();
    m_diagnosis.clear();
    m_troublesBefore.clear();
    std::ranges::transform(
        monitor().health()->troubles(), std::back_inserter(m_troublesBefore), &HealthItem::id);
    m_model->clear();
    m_events->setFilter([events = monitor().events(), start = monitor().health()->now()](int row) {
        return events->at(row).time >= start && isUsersOwn(events->at(row).subject);
    });
    const auto tell = m_job.relay<Vitals>([this](const Vitals &sample) { take(sample); });
    m_job.startAt<void>(
        *site,
        [order, tell](const SitePointer &at, const std::stop_token &stop) {
            return order.drill.kind == Drill::Kind::LostEtcd
                ? runRecoveryDrill(at, order, tell, stop)
                : runDrill(order, tell, stop);
        },
        [this](const Result<void> &outcome) { end(outcome); });
    showState();
}

void DrillPanel::endEarly()
{
    m_endEarly.request_stop();
    m_drill.isEndedEarly = true;
    m_drill.duration
        = std::min(m_drill.duration, std::chrono::ceil<std::chrono::seconds>(m_model->elapsed()));
    showState();
}

void DrillPanel::take(const Vitals &sample)
{
    m_model->add(sample);
    showState();
    if (!m_named && monitor().health()->attentionCount() > m_troublesBefore.size()) {
        m_named = m_model->elapsed();
    }
    // Of the new causes, the drill's has the most effects, once Health has seen all of them.
    for (const RootCause &group : rootCausesOf(monitor().health()->troubles())) {
        if (!m_troublesBefore.contains(group.cause.id())
            && (m_diagnosis.isEmpty() || group.effects.size() > m_effects)) {
            m_effects = group.effects.size();
            m_diagnosis = {tr("Cause that Health showed: %1").arg(group.cause.diagnosis.cause),
                tr("Remedy that Health showed: %1").arg(group.cause.diagnosis.remedy.text)};
        }
    }
    monitor().lookNow(); // its own pace is by the computer's clock
}

void DrillPanel::end(const Result<void> &outcome)
{
    const QStringList lines = outcome
        ? drillReport(m_drill, m_model->samples(), m_named) + m_diagnosis
        : QStringList {outcome.error().toString()};
    m_report->tell(outcome ? titleOf(m_drill) : tr("The failure drill did not run"), lines);
    QAccessibleAnnouncementEvent news(this, lines.join(u' '));
    QAccessible::updateAccessibility(&news);
    showState();
}

void DrillPanel::forget()
{
    m_job.abandon();
    m_model->clear();
    const QString obstacle = drillObstacle(*m_workspace);
    m_report->tell(tr("Failure drills"),
        {obstacle.isEmpty() ? tr("The lab simulates a failure and repairs it after a while. No "
                                 "real hardware is affected.")
                            : obstacle});
    showState();
}

bool DrillPanel::isRepaired() const
{
    return m_drill.kind != Drill::Kind::LostEtcd
        && (m_endEarly.stop_requested() || m_model->elapsed() >= m_drill.duration);
}

QString DrillPanel::endObstacle() const
{
    return !m_job.isOn()                    ? tr("No failure drill is running")
        : m_drill.kind >= Drill::Kind::Dhcp ? tr("This drill cannot be ended early")
        : isRepaired()                      ? tr("The failure is already repaired")
                                            : QString();
}

void DrillPanel::showProgress()
{
    if (isRepaired()) {
        m_title->setText(tr("The failure is repaired. Waiting for everything to be up again…"));
    } else if (m_drill.kind >= Drill::Kind::Dhcp) {
        m_title->setText(tr("Events during the drill"));
    } else {
        m_title->setText(
            tr("The failure lasts %1 of lab time").arg(durationText(m_drill.duration)));
    }
    Q_EMIT runningTextChanged(!m_job.isOn() ? QString()
            : isRepaired()                  ? tr("Drill ending: the cluster is recovering")
                                            : runningText(m_drill));
}

void DrillPanel::showState()
{
    const bool canStart = !m_job.isOn() && drillObstacle(*m_workspace).isEmpty()
        && monitor().phase() == CastleMonitor::Phase::Watching && !m_workspace->live.isRunning();
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    const bool isStarting = m_job.isOn() && m_pages->currentIndex() == 0;
    turnPage(m_pages, m_job.isOn() ? 1 : 0);
    if (m_end->hasFocus() && !endObstacle().isEmpty()) {
        m_events->setFocus();
    }
    Q_EMIT endObstacleChanged(endObstacle());
    if (isStarting && hadFocus) {
        (m_end->isEnabled() ? static_cast<QWidget *>(m_end) : m_events)
            ->setFocus(Qt::TabFocusReason);
    } else if (!canStart && m_start->hasFocus()) {
        m_report->setFocus();
    }
    showProgress();
    m_start->setEnabled(canStart);
    showBar(!m_job.isOn()); // the table needs the room
}

} // namespace castello
