// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"

namespace castello {

class LivingTable;
class RowDetails;

/// What happened in the last week, the newest first.
class EventsPanel : public LivingPanel
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit EventsPanel(Workspace *workspace, QWidget *parent = nullptr);
    ~EventsPanel() override;

    LivingPanel *narrowedToSelection() override;

private:
    void filter();
    void showChosen();

    QLineEdit *m_search;
    QCheckBox *m_warnings;
    LivingTable *m_table;
    RowDetails *m_details;
};

} // namespace castello
