// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/setup/setupchecks.h"

#include <QWidget>

class QAction;
class QBoxLayout;
class QLabel;
class QLayout;
class QProgressBar;
class QPushButton;

namespace castello {

class SetupStatus;

/// The set-up checklist: one card for each topic, with a button for each fix.
class SetupPage : public QWidget
{
    Q_OBJECT
public:
    /// Both must outlive it.
    SetupPage(SetupStatus *status, QAction *deploy);

Q_SIGNALS:
    void fixWanted(castello::SetupFix fix, const QString &argument);
    void backWanted();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void revealFocus();
    void focusNextStep();
    [[nodiscard]] QWidget *newCard(const SetupCheck &check, bool isNext);
    [[nodiscard]] QLayout *newFixes(SetupTopic topic, const SetupRow &row, bool isNext);

    SetupStatus *m_status;
    QLabel *m_title;
    QLabel *m_purpose;
    QLabel *m_count;
    QProgressBar *m_progress;
    QPushButton *m_again;
    QPushButton *m_deploy; ///< shown when every step is ready
    QBoxLayout *m_cards;
    QList<SetupCheck> m_shown;
    SetupTopic m_currentTopic = SetupTopic::CastleFile; ///< whose button was pressed last
    bool m_isFocusParked = false; ///< on m_again, until the next step has a button
};

/// The checklist's progress in a small card, with a button for the command that opens it.
[[nodiscard]] QWidget *newSetupSummary(SetupStatus *status, QAction *open);

} // namespace castello
