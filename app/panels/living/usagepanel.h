// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"

class QComboBox;

namespace castello {

class LivingTable;
class UsageChart;
class UsageModel;

/// Processor, memory, disk and network of machines, pods and claims: now in a table, a day back in
/// plots.
class UsagePanel : public LivingPanel
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit UsagePanel(Workspace *workspace, QWidget *parent = nullptr);
    ~UsagePanel() override;

private:
    void refresh();
    void showChosen();

    QLineEdit *m_search;
    QComboBox *m_kind;
    UsageModel *m_model;
    LivingTable *m_table;
    UsageChart *m_chart;
};

} // namespace castello
