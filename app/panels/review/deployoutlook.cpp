// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/deployoutlook.h"

#include "app/panels/review/impactcards.h"
#include "app/widgets/focus.h"
#include "app/workspace.h"
#include "model/plan/plansummary.h"
#include "qml/workspace/pendingedits.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

DeployOutlook::DeployOutlook(Workspace *workspace, QWidget *heir)
    : m_workspace(workspace)
    , m_heir(heir)
    , m_lines(newColumn({}, 4))
    , m_plan(newButton(u"planButton"_s, tr("Check the &impact")))
{
    setObjectName(u"deployOutlook"_s);
    QFrame *card = newFrame(u"tile"_s,
        newColumn({newLabel(tr("What Deploy will do"), u"title"_s), m_lines, m_plan},
            6,
            {12, 10, 12, 10}));
    setLayout(newColumn({card}, 0, {12, 8, 12, 12}));
    card->setAccessibleName(tr("What Deploy will do"));
    connect(m_plan, &QPushButton::clicked, this, [workspace, card] {
        card->setFocus(); // the answer replaces the button
        workspace->run.makePlan(Plan::Purpose::Deploy);
    });
    connect(&workspace->session, &DocumentSession::documentChanged, this, &DeployOutlook::refresh);
    connect(&workspace->live, &LiveState::planChanged, this, &DeployOutlook::refresh);
    connect(&workspace->run, &RunController::activityChanged, this, &DeployOutlook::refresh);
    hide();
    QMetaObject::invokeMethod(
        this, &DeployOutlook::refresh, Qt::QueuedConnection); // it has no parent yet
}

void DeployOutlook::refresh()
{
    const LiveState &live = m_workspace->live;
    const bool isPlanned = live.isPlanCurrent() && live.plan()->purpose == Plan::Purpose::Deploy;
    const auto edits = pendingEdits(m_workspace->session.castle(), live);
    const QString editsText = summaryOf(edits).replace(u"   "_s, u"\n"_s);
    clearLayout(m_lines);
    if (isPlanned && live.plan()->hasChanges()) {
        const ImpactBasis &basis = m_workspace->run.impactBasis();
        const PlanSummary machines = live.plan()->summary();
        QStringList lines {editsText};
        if (edits.isEmpty() || machines.create + machines.change + machines.destroy > 0) {
            lines << summarySentences(*live.plan(), basis.castle).first();
        }
        m_lines->addWidget(newParagraph(lines.join(u'\n').trimmed(), u"muted"_s));
        for (const Impact &impact : impactOf(*live.plan(), basis).first(2)) {
            QLabel *text = newParagraph(toneOf(impact.level) == Tone::Ok
                    ? impact.detail
                    : u"%1: %2"_s.arg(impact.title(), impact.headline));
            setTone(text, toneOf(impact.level));
            m_lines->addLayout(
                newRow({new IconView(16, toneIcon(toneOf(impact.level))), {text, 1}}));
        }
    } else if (!isPlanned && !edits.isEmpty()) {
        m_lines->addWidget(newParagraph(editsText, u"muted"_s));
    }
    setShown(m_plan, !isPlanned, m_plan->parentWidget());
    m_plan->setEnabled(!m_workspace->run.isBusy());
    setShown(this, m_lines->count() > 0 && !live.isRunning(), m_heir);
}

} // namespace castello
