// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"
#include "app/run/sidejob.h"
#include "model/health/loglines.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace castello {

class LogView;

/// One log of a kernel, a Talos service or a container, live: at first the subject's. It is asked
/// for when the panel comes to the front, and ends when the panel is closed.
class LogsPanel : public LivingPanel
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit LogsPanel(Workspace *workspace, QWidget *parent = nullptr);

    LivingPanel *narrowedToSelection() override;

protected:
    void hideEvent(QHideEvent *event) override;

private:
    void followMonitor();
    void outdateList();
    void listSources();
    void read();
    void stopReading();
    void showState();
    void askWhereToSave();
    void save(const QString &path, const QString &text);

    QComboBox *m_choice;
    QCheckBox *m_previous;
    QPushButton *m_pause;
    LogView *m_view;
    QLabel *m_state;
    QList<LogSource> m_sources; ///< of the choice
    QSet<QString> m_known; ///< all that there were when it was filled
    std::optional<LogSource> m_wanted;
    std::optional<LogSource> m_read; ///< what the view holds
    bool m_isListOld = true;
    QString m_remark;
    SideJob m_job;
};

} // namespace castello
