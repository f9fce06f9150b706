// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/enginejobs.h"

#include <QDialog>

class QLineEdit;
class QListWidget;
class QPushButton;
class QVBoxLayout;

namespace castello {

/// Asks a person whether a plan shall be carried out. What takes data away lists it and, but in the
/// lab, wants the castle's name typed; Cancel is the default. Use open(); accepted() is the
/// consent.
class ConsentDialog : public QDialog
{
    Q_OBJECT
public:
    /// `clockFactor`: see RunController.
    ConsentDialog(const Plan &plan,
        const Castle &castle,
        Place place,
        double clockFactor,
        QWidget *parent = nullptr);

    /// As it was agreed to: a person may waive the last backup.
    [[nodiscard]] const Plan &plan() const { return m_plan; }

private:
    void addHead(const Castle &castle, double clockFactor);
    void addLosses();
    void addVolumes(const Castle &castle);
    void addList(QListWidget *list);
    void addNameField();
    void addButtons();
    [[nodiscard]] bool isDestroy() const { return m_plan.purpose == Plan::Purpose::Destroy; }
    [[nodiscard]] bool losesData() const { return m_plan.summary().destroy > 0; }
    void followName();

    Plan m_plan;
    Place m_place;
    QVBoxLayout *m_column;
    QLineEdit *m_name = nullptr;
    QPushButton *m_go = nullptr;
};

/// Translated: “the lab: …”, “home (https://192.168.1.10:8006)”.
[[nodiscard]] QString placeText(const Castle &castle, Place place);

} // namespace castello
