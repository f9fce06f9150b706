// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/target.h"
#include "model/preview/impact.h"

#include <QDialog>

class QBoxLayout;
class QLineEdit;
class QPushButton;

namespace castello {

struct MoveOutlook;

/// Shows what a deploy, a destroy or a move does, and asks. Where real machines are deleted, the
/// user types the castle's name. Cancel is the default. Use open(); accepted() is the consent.
class ReviewSheet : public QDialog
{
    Q_OBJECT
public:
    /// `clockFactor`: see SiteAccess.
    ReviewSheet(const Plan &plan,
        const ImpactBasis &basis,
        Place place,
        double clockFactor,
        QWidget *parent = nullptr);
    ReviewSheet(const MoveOutlook &move,
        const Castle &source,
        const Castle &target,
        Place place,
        QWidget *parent = nullptr);

    /// With the user's choices about the last backup and the loss of data.
    [[nodiscard]] const Plan &plan() const { return m_plan; }

Q_SIGNALS:
    /// The sheet has closed without consent. `item` is a path in the castle.
    void diffWanted(const QString &item);
    /// The sheet has closed without consent. The user wants a plan in which that side wins.
    void resolutionWanted(castello::ConflictSide winner);

private:
    void build(const QString &subtitle, const Castle &target, Place place);
    void addChoices(const ImpactBasis &basis);
    void addConflictChoice();
    void addNameField();
    void showImpacts(const QList<Impact> &impacts);
    void showPlan(const ImpactBasis &basis);
    void followChoices();

    Plan m_plan;
    QBoxLayout *m_body;
    QBoxLayout *m_choices;
    QPushButton *m_go;
    QLineEdit *m_name = nullptr;
};

} // namespace castello
