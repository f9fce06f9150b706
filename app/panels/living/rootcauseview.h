// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/rootcauses.h"

#include <QMap>
#include <QWidget>

#include <functional>

class QAction;
class QBoxLayout;
class QLabel;
class QLayout;

namespace castello {

class CastleMonitor;

/// One card for each root cause, with its impact and its remedies as buttons.
class RootCauseView : public QWidget
{
    Q_OBJECT
public:
    /// Returns the commands that may cure an item, the likeliest first.
    using Remedies = std::function<QList<QAction *>(const HealthItem &)>;

    /// `monitor` must outlive it.
    explicit RootCauseView(CastleMonitor *monitor);

    void setRemedies(Remedies remedies) { m_remedies = std::move(remedies); }

Q_SIGNALS:
    /// The monitor's subject shall be shown in the list of all items.
    void detailsWanted();
    /// The cards have been replaced.
    void rebuilt();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void refresh();
    void refreshOverview();
    [[nodiscard]] QWidget *newCard(const RootCause &group);
    [[nodiscard]] QLayout *newEffects(const RootCause &group);
    [[nodiscard]] QLayout *newRemedy(const RootCause &group);
    /// `id` is the health item to which it applies.
    void applyRemedy(QAction *action, const QString &id);

    CastleMonitor *m_monitor;
    QBoxLayout *m_cards;
    QLabel *m_summary;
    QBoxLayout *m_overview;
    QMap<HealthKind, QMap<HealthState, int>> m_counts; ///< that the overview shows
    QList<RootCause> m_shown;
    Remedies m_remedies = [](const HealthItem &) { return QList<QAction *>(); };
};

} // namespace castello
