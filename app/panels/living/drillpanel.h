// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"
#include "app/run/sidejob.h"
#include "model/health/drill.h"

class QAction;
class QComboBox;
class QLabel;
class QPushButton;
class QStackedLayout;

namespace castello {

class DrillModel;
class LivingTable;
class RowDetails;

/// Breaks something in the lab, shows what the castle makes of it, and reports at the end.
class DrillPanel : public LivingPanel
{
    Q_OBJECT
public:
    /// Both must outlive it. `end` is the command that ends a drill early.
    DrillPanel(Workspace *workspace, QAction *end, QWidget *parent = nullptr);

    /// On that host or machine; on the first one where it is none of these. Nothing while another
    /// is on.
    void begin(Drill::Kind kind, const QString &target);

Q_SIGNALS:
    /// Why no drill can be ended now, translated; empty = one can.
    void endObstacleChanged(const QString &reason);
    /// What the running drill does, in a few translated words; empty = none runs.
    void runningTextChanged(const QString &text);
    void eventsWanted();

private:
    QWidget *newProgressPage();
    void listTargets();
    void followSubject();
    void start();
    void endEarly();
    void take(const Vitals &sample);
    void end(const Result<void> &outcome);
    void forget();
    [[nodiscard]] bool isRepaired() const;
    [[nodiscard]] QString endObstacle() const;
    void showProgress();
    void showState();

    Workspace *m_workspace;
    QComboBox *m_kind;
    QComboBox *m_target;
    QPushButton *m_start;
    QPushButton *m_end;
    QPushButton *m_allEvents;
    DrillModel *m_model;
    QStackedLayout *m_pages; ///< the report, or the progress of the running drill
    QLabel *m_title;
    LivingTable *m_events;
    RowDetails *m_report;
    Drill m_drill;
    std::stop_source m_endEarly;
    QStringList m_troublesBefore; ///< IDs of health items
    std::optional<std::chrono::milliseconds> m_named;
    QStringList m_diagnosis; ///< the cause and the remedy, for the report
    qsizetype m_effects = 0; ///< of that cause
    SideJob m_job;
};

/// Why no drill can be played at the chosen place, translated; empty = it can.
[[nodiscard]] QString drillObstacle(const Workspace &workspace);

} // namespace castello
