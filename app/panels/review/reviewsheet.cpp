// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/reviewsheet.h"

#include "app/panels/review/changelist.h"
#include "app/panels/review/impactcards.h"
#include "app/panels/review/labnote.h"
#include "app/run/siteaccess.h"
#include "backends/engine/operations/move.h"
#include "model/base/duration.h"
#include "model/plan/plantime.h"
#include "model/plan/volumesteps.h"
#include "model/providers/providerkind.h"

#include <QAbstractSlider>
#include <QBoxLayout>
#include <QCheckBox>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kScrollBarRoom = 16;
constexpr int kSheetWidth = 800;
constexpr int kSheetMargin = 24;

QString whereAndHowLong(const Plan &plan, const Castle &castle, Place place, double clockFactor)
{
    const auto time = remainingTime(plan);
    const QString minutes = ReviewSheet::tr(
        "%n minute(s)", nullptr, int(std::chrono::ceil<std::chrono::minutes>(time).count()));
    if (place == Place::Lab) {
        return ReviewSheet::tr(
            "About %1 in the lab, where machines and Git are simulated. Roughly "
            "%2 on real hardware (estimate). The effects below happen only in the lab.")
            .arg(
                durationText(std::chrono::ceil<std::chrono::seconds>(time / clockFactor)), minutes);
    }
    QStringList servers;
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        servers.append(u"%1 (%2)"_s.arg(key, serverOf(provider)));
    }
    return ReviewSheet::tr("This plan runs on %1. Takes roughly %2 (estimate).")
        .arg(servers.join(u", "), minutes);
}

} // namespace

ReviewSheet::ReviewSheet(
    const Plan &plan, const ImpactBasis &basis, Place place, double clockFactor, QWidget *parent)
    : QDialog(parent)
    , m_plan(plan)
    , m_body(newColumn({}, 12))
    , m_choices(newColumn({}))
    , m_go(newButton(u"consentGo"_s, tr("&Deploy")))
{
    const bool isDestroy = plan.purpose == Plan::Purpose::Destroy;
    setWindowTitle((isDestroy ? tr("Destroy %1?") : tr("Deploy %1?")).arg(plan.castleName));
    QStringList reboots = rebootsOf(plan);
    reboots.removeDuplicates();
    if (isDestroy) {
        m_go->setText(tr("&Destroy"));
    } else if (!reboots.isEmpty()) {
        m_go->setText(tr("&Deploy and reboot %n node(s)", nullptr, int(reboots.size())));
    }
    m_plan.allowsDataLoss = false; // each review asks again
    showPlan(basis);
    addChoices(basis);
    QStringList sentences {whereAndHowLong(plan, basis.castle, place, clockFactor)};
    if (place == Place::Lab && isDestroy) {
        sentences << labVolumesNote(basis.castle);
    }
    build(sentences.join(u' ').trimmed(), basis.castle, place);
}

ReviewSheet::ReviewSheet(const MoveOutlook &move,
    const Castle &source,
    const Castle &target,
    Place place,
    QWidget *parent)
    : QDialog(parent)
    , m_plan(move.leaving)
    , m_body(newColumn({}, 12))
    , m_choices(newColumn({}))
    , m_go(newButton(u"consentGo"_s, tr("&Move the cluster")))
{
    setWindowTitle(tr("Move cluster %1 to provider %2?")
            .arg(source.name, target.providers.keys().join(u", ")));
    showImpacts(move.impacts);
    m_body->addWidget(
        newParagraph(tr("First, the new cluster %1 is deployed").arg(target.name), u"heading"_s));
    m_body->addWidget(newChangeList(move.arriving, target));
    m_body->addWidget(
        newParagraph(tr("Then the old cluster %1 is destroyed").arg(source.name), u"heading"_s));
    m_body->addWidget(newChangeList(move.leaving, source));
    build(explanationOf(move, source.name, target.name).join(u'\n'), target, place);
}

void ReviewSheet::build(const QString &subtitle, const Castle &target, Place place)
{
    setObjectName(u"consentDialog"_s);
    setWindowModality(Qt::WindowModal);
    const bool deletes = m_plan.summary().destroy > 0;
    if (deletes && place != Place::Lab) {
        addNameField();
    }
    QLabel *where = newParagraph(subtitle, u"muted"_s);
    where->setObjectName(u"consentPlace"_s);
    QLabel *pill
        = newPill(targetName(target, place), place == Place::Lab ? Tone::Warning : Tone::Neutral);
    QBoxLayout *head
        = newColumn({newRow({{newParagraph(windowTitle(), u"display"_s), 1}, pill}), where},
            4,
            {kSheetMargin, 20, kSheetMargin, 12});

    QFrame *body
        = newFrame({}, newColumn({m_body, nullptr}, 0, {kSheetMargin, 0, kSheetMargin, 16}));
    QScrollArea *scroll = newScrollArea(body);
    addPageKeys(scroll, this);

    QPushButton *cancel = newButton(u"consentCancel"_s, tr("&Cancel"));
    m_go->setProperty("role", deletes ? u"danger"_s : u"primary"_s);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_go, &QPushButton::clicked, this, &QDialog::accept);
    const QString hint = m_plan.purpose == Plan::Purpose::Destroy
        ? tr("The castle file, its secrets, Git and the backups stay.")
        : tr("You can pause between steps, or cancel and resume later.");
    m_choices->addLayout(newRow({{newParagraph(hint, u"muted"_s), 1}, cancel, m_go}));
    m_choices->setContentsMargins(kSheetMargin, 14, kSheetMargin, 14);
    QFrame *foot = newFrame(u"footer"_s, m_choices);
    setLayout(newColumn({head, {scroll, 1}, foot}, 0));
    cancel->setDefault(true);
    (m_name == nullptr ? static_cast<QWidget *>(cancel) : m_name)->setFocus();
    followChoices();

    ensurePolished();
    const QSize room
        = (parentWidget() != nullptr ? parentWidget()->window()->size() : screen()->availableSize())
        - QSize(16, 72);
    const int wide = std::min(kSheetWidth, room.width());
    resize(wide,
        std::min(head->heightForWidth(wide) + body->heightForWidth(wide - kScrollBarRoom)
                + kScrollBarRoom + foot->heightForWidth(wide),
            room.height()));
}

void ReviewSheet::showImpacts(const QList<Impact> &impacts)
{
    QStringList spoken;
    std::ranges::transform(impacts, std::back_inserter(spoken), &Impact::toString);
    setAccessibleDescription(spoken.join(u' '));
    m_body->addWidget(newImpactCards(impacts));
}

void ReviewSheet::showPlan(const ImpactBasis &basis)
{
    clearLayout(m_body);
    showImpacts(impactOf(m_plan, basis));
    m_body->addWidget(newChangeList(m_plan, basis.castle, [this](const QString &item) {
        reject();
        Q_EMIT diffWanted(item);
    }));
}

void ReviewSheet::addConflictChoice()
{
    QBoxLayout *row = newRow(
        {{newParagraph(
              tr("%n change(s) conflict with edits in Git.", nullptr, int(m_plan.conflicts.size())),
              u"title"_s),
            1}});
    for (const ConflictSide side : {ConflictSide::Git, ConflictSide::Castle}) {
        QPushButton *button = newButton(u"resolve-"_s + toString(side),
            side == ConflictSide::Git ? tr("Keep the edits in &Git")
                                      : tr("&Use the castle's values"));
        button->setToolTip(tr("Shows the plan with this choice. Nothing is changed yet."));
        connect(button, &QPushButton::clicked, this, [this, side] {
            reject();
            Q_EMIT resolutionWanted(side);
        });
        row->addWidget(button);
    }
    m_choices->addLayout(row);
}

void ReviewSheet::addChoices(const ImpactBasis &basis)
{
    if (!m_plan.conflicts.isEmpty() && !m_plan.conflictWinner) {
        addConflictChoice();
    }
    if (!m_plan.lostVolumes().isEmpty()) {
        auto *acceptance = new QCheckBox(tr("&Accept the loss of this data"));
        acceptance->setObjectName(u"consentDataLoss"_s);
        m_choices->addWidget(acceptance);
        connect(acceptance, &QCheckBox::toggled, this, [this](bool isAccepted) {
            m_plan.allowsDataLoss = isAccepted;
            followChoices();
        });
    }
    if (std::ranges::contains(m_plan.steps, StepKind::BackUpVolumes, &Step::kind)) {
        auto *waiver = new QCheckBox(tr("Destroy &without a last backup"));
        waiver->setObjectName(u"consentWithoutData"_s);
        m_choices->addWidget(waiver);
        connect(waiver, &QCheckBox::toggled, this, [this, basis, whole = m_plan](bool isWaived) {
            m_plan = isWaived ? withoutData(whole) : whole;
            showPlan(basis);
        });
    }
}

void ReviewSheet::addNameField()
{
    m_name = new QLineEdit;
    m_name->setObjectName(u"consentName"_s);
    m_name->setAccessibleName(tr("Name of the castle"));
    QLabel *label = newLabel(tr("Type the castle's &name, %1, to confirm:").arg(m_plan.castleName));
    label->setBuddy(m_name);
    m_choices->addLayout(newRow({label, {m_name, 1}}));
    connect(m_name, &QLineEdit::textChanged, this, &ReviewSheet::followChoices);
}

void ReviewSheet::followChoices()
{
    const bool isNamed = m_name == nullptr || m_name->text() == m_plan.castleName;
    const bool isAccepted = m_plan.allowsDataLoss || m_plan.lostVolumes().isEmpty();
    m_go->setEnabled(isNamed && isAccepted);
    m_go->setToolTip(!isAccepted ? tr("Accept the loss of data above first")
            : isNamed            ? QString()
                      : tr("First type the castle's name, %1, above").arg(m_plan.castleName));
}

} // namespace castello
