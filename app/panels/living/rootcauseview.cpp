// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/rootcauseview.h"

#include "app/run/monitor/castlemonitor.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/flowlayout.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/appstyle.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QFrame>
#include <QGridLayout>
#include <QLayout>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollArea>
#include <QShowEvent>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMostCards = 12;
constexpr qsizetype kMostEffects = 6;

/// `NAMESPACE/NAME` has no space at which a label could wrap.
QString wrappable(QString name)
{
    return name.replace(u'/', u"/\u200b"_s);
}

/// Whether the command shows something, and cures nothing.
bool isOnlyLooking(const QAction *action)
{
    return action->objectName().startsWith(u"go.") || action->objectName() == u"cluster.log";
}

/// One paragraph for each sentence. In “Subject: a, b.” the subject is bold.
QLayout *newImpact(QString consequence)
{
    QBoxLayout *column = newColumn({}, 5);
    for (const QString &sentence : consequence.replace(u". "_s, u".\n"_s).split(u'\n')) {
        const qsizetype end = sentence.indexOf(u": ") + 1;
        QLabel *label = newParagraph(u"<b>%1</b>%2"_s.arg(
            sentence.left(end).toHtmlEscaped(), sentence.mid(end).toHtmlEscaped()));
        label->setTextFormat(Qt::RichText);
        column->addWidget(label);
    }
    return column;
}

} // namespace

RootCauseView::RootCauseView(CastleMonitor *monitor)
    : m_monitor(monitor)
    , m_cards(newColumn({}, 12))
    , m_summary(newParagraph({}, u"muted"_s))
    , m_overview(newColumn({}, 0))
{
    m_summary->setObjectName(u"healthSummary"_s);
    setLayout(newColumn({newScrollArea(
        newFrame({}, newColumn({m_summary, m_cards, m_overview, nullptr}, 10, {16, 4, 16, 8})))}));
    connect(monitor, &CastleMonitor::changed, this, &RootCauseView::refresh);
}

void RootCauseView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void RootCauseView::refresh()
{
    m_summary->setText(m_monitor->summary());
    if (!isVisible()) {
        return;
    }
    refreshOverview();
    const QList<RootCause> groups = m_monitor->isDestroying()
        ? QList<RootCause>()
        : rootCausesOf(m_monitor->health()->troubles());
    const QWidget *menu = QApplication::activePopupWidget();
    if (menu != nullptr && isAncestorOf(menu->parentWidget())) { // new cards would close it
        return;
    }
    if (std::exchange(m_shown, groups) == groups) {
        return;
    }
    const QWidget *focus = QApplication::focusWidget();
    const QString focused = isAncestorOf(focus) ? focus->objectName() : QString();
    clearLayout(m_cards);
    for (const RootCause &group : groups.mid(0, kMostCards)) {
        QWidget *card = newCard(group);
        m_cards->addWidget(card);
        card->show();
        if (auto *again = focused.isEmpty() ? nullptr : card->findChild<QWidget *>(focused)) {
            again->setFocus();
        }
    }
    if (groups.size() > kMostCards) {
        m_cards->addWidget(newParagraph(
            tr("The “All items” view lists %n more.", nullptr, int(groups.size() - kMostCards)),
            u"muted"_s));
    }
    Q_EMIT rebuilt();
}

void RootCauseView::refreshOverview()
{
    decltype(m_counts) counts;
    for (const HealthItem &item : m_monitor->health()->items()) {
        // The fill level of a PVC comes and goes with its measurements.
        const bool isPassing = item.type == u"PersistentVolumeClaim" && !item.needsAttention();
        if (!isPassing && !m_monitor->isDestroying()) {
            ++counts[item.kind][item.state];
        }
    }
    if (std::exchange(m_counts, counts) == counts) {
        return;
    }
    clearLayout(m_overview);
    // In the order of HealthKind.
    const QStringList titles {tr("Providers"),
        tr("Hosts"),
        tr("Machines"),
        tr("Disks"),
        u"etcd"_s,
        tr("Kubernetes API"),
        tr("Talos services"),
        tr("Storage"),
        tr("Workloads"),
        u"Flux"_s,
        tr("Certificates")};
    for (const auto &[kind, states] : counts.asKeyValueRange()) {
        const QString count = tr("%1 of %2 healthy")
                                  .arg(states.value(HealthState::Healthy))
                                  .arg(std::accumulate(states.cbegin(), states.cend(), 0));
        m_overview->addWidget(newFrame(u"line"_s,
            newRow({new IconView(16, healthIcon(states.lastKey())),
                       {newLabel(titles.at(int(kind)), u"title"_s), 1},
                       newLabel(count, u"muted"_s)},
                10,
                {0, 10, 0, 10})));
    }
}

QWidget *RootCauseView::newCard(const RootCause &group)
{
    const HealthItem &item = group.cause;
    const Tone tone = item.state == HealthState::Failed ? Tone::Error : Tone::Warning;
    const QString title
        = u"%1 %2: %3"_s.arg(kindText(item), wrappable(item.name), reasonText(item));
    QString since = (item.isSinceExact ? tr("Since %1") : tr("First seen %1"))
                        .arg(m_monitor->timeText(item.since));
    if (!group.effects.isEmpty()) {
        since += u" · "_s + tr("affects %n other item(s)", nullptr, int(group.effects.size()));
    }
    QFrame *head = newFrame(u"cardHead"_s,
        newRow(
            {new IconView(20, healthIcon(item.state)),
                {newColumn({newParagraph(title, u"heading"_s), newParagraph(since, u"muted"_s)}, 0),
                    1},
                newPill(toText(item.state), tone)},
            12,
            {14, 10, 14, 10}));
    auto *grid = new QGridLayout;
    grid->setContentsMargins(14, 10, 14, 14);
    grid->setSpacing(14);
    grid->setColumnStretch(1, 1);
    const auto addPart = [grid](const QString &label, QLayout *content) {
        const int row = grid->rowCount();
        grid->addWidget(newLabel(label, u"overline"_s), row, 0, Qt::AlignTop);
        grid->addLayout(content, row, 1);
    };
    addPart(tr("Cause"),
        newColumn(
            {newParagraph(QStringList {item.diagnosis.cause, item.words}.join(u'\n').trimmed())}));
    if (!item.consequence.isEmpty()) {
        addPart(tr("Impact"), newImpact(item.consequence));
    }
    addPart(tr("Remedy"), newRemedy(group));
    if (!group.effects.isEmpty()) {
        grid->addLayout(newEffects(group), grid->rowCount(), 0, 1, 2);
    }
    QFrame *card = newFrame(u"card"_s, newColumn({head, grid}, 0));
    card->setObjectName(u"cause."_s + item.id());
    card->setAccessibleName(title);
    setTone(head, tone);
    setTone(card, tone);
    return card;
}

QLayout *RootCauseView::newEffects(const RootCause &group)
{
    QBoxLayout *column
        = newColumn({newRow({newLabel(tr("Affected"), u"overline"_s)}, 0, {0, 0, 0, 6})}, 0);
    QList<HealthItem> effects = group.effects;
    std::ranges::stable_partition(effects, isUsersOwn, &HealthItem::name);
    for (const HealthItem &effect : effects.mid(0, kMostEffects)) {
        const QString name
            = effect.kind == HealthKind::Machine || effect.kind == HealthKind::Workload
            ? effect.name
            : kindText(effect) + u' ' + effect.name;
        QPushButton *details = newButton(u"details."_s + effect.id(), tr("Details"), u"link"_s);
        details->setAccessibleDescription(name);
        connect(details, &QPushButton::clicked, this, [this, id = effect.id()] {
            m_monitor->setSubject(id);
            Q_EMIT detailsWanted();
        });
        column->addWidget(newFrame(u"line"_s,
            newRow({new IconView(16, healthIcon(effect.state)),
                       {newParagraph(wrappable(name), u"title"_s), 1},
                       {newParagraph(reasonText(effect), u"muted"_s), 1},
                       details},
                8,
                {0, 1, 0, 0})));
    }
    if (const int more = int(group.effects.size() - kMostEffects); more > 0) {
        column->addWidget(
            newParagraph(tr("The “All items” view lists %n more.", nullptr, more), u"muted"_s));
    }
    return column;
}

QLayout *RootCauseView::newRemedy(const RootCause &group)
{
    auto *buttons = new FlowLayout(8);
    const auto add = [&](QAction *action, const QString &id) {
        QPushButton *button = newButton(
            u"remedy.%1.%2"_s.arg(id, action->objectName()), action->text().remove(u'&'));
        connect(
            button, &QPushButton::clicked, this, [this, action, id] { applyRemedy(action, id); });
        buttons->addWidget(button);
        return button;
    };
    QList<QAction *> own = m_remedies(group.cause);
    if (!own.isEmpty() && !isOnlyLooking(own.first())) {
        setRole(add(own.takeFirst(), group.cause.id()), u"primary"_s);
    }
    QMenu *machines = nullptr;
    for (const HealthItem &effect : group.effects) {
        for (QAction *action : m_remedies(effect)) {
            if (action->objectName().startsWith(u"cluster.recover")) {
                add(action, effect.id());
            } else if (action->objectName() == u"cluster.outOfService") {
                if (machines == nullptr) {
                    QPushButton *button = newButton(
                        u"reschedule."_s + group.cause.id(), tr("Reschedule pods"), u"menu"_s);
                    machines = new QMenu(button);
                    button->setMenu(machines);
                    buttons->addWidget(button);
                }
                machines->addAction(
                    tr("Reschedule the pods of %1…").arg(withoutMnemonic(effect.name)),
                    this,
                    [this, action, id = effect.id()] { applyRemedy(action, id); });
            }
        }
    }
    for (QAction *action : std::as_const(own)) {
        add(action, group.cause.id());
    }
    QBoxLayout *column = newColumn({newParagraph(group.cause.diagnosis.remedy.text)}, 6);
    if (machines != nullptr) {
        column->addWidget(newParagraph(tr("If it stays off, reschedule the pods: those with a "
                                          "volume do not move by themselves."),
            u"muted"_s));
    }
    column->addLayout(buttons);
    return column;
}

void RootCauseView::applyRemedy(QAction *action, const QString &id)
{
    m_monitor->setSubject(id); // which decides whether the command can be used
    if (action->isEnabled()) {
        action->trigger();
        return;
    }
    QMessageBox *refusal = makeQuestion(
        this, u"remedyRefused"_s, tr("This action is not available now"), action->toolTip());
    refusal->addButton(QMessageBox::Close);
    refusal->open();
}

} // namespace castello
