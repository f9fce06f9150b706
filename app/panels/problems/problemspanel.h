// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"

#include <QModelIndex>
#include <QWidget>

class QLabel;
class QPushButton;
class QStackedLayout;
class QToolButton;

namespace castello {

class ProblemsFilter;
class ProblemsModel;
class ProblemsView;

/// All diagnostics, with their quick fixes.
class ProblemsPanel : public QWidget
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit ProblemsPanel(Workspace *workspace, QWidget *parent = nullptr);
    ~ProblemsPanel() override;

    /// Names the shortcut of this action on the button “Next problem”.
    void showShortcutOf(const QAction *next);

    [[nodiscard]] int errorCount() const;
    /// Warnings and hints.
    [[nodiscard]] int warningCount() const;

public Q_SLOTS:
    /// The one after the current one, and from the last the first; brings its item into view.
    void showNextProblem();
    void fixAll();

Q_SIGNALS:
    void connectWanted(); ///< to the provider that a problem is about
    void imagesWanted();
    void fieldWanted(const QString &path); ///< of the selected item

private:
    [[nodiscard]] QWidget *makeBar();
    [[nodiscard]] QWidget *makeDetail();
    void refresh();
    void showDetail();
    void showCounts();
    void fix(const QModelIndex &shown);
    void reveal(const QModelIndex &shown);
    void openMenu(const QPoint &position);
    /// Of a row as it is shown; null when there is none.
    [[nodiscard]] const Diagnostic *at(const QModelIndex &shown) const;

    Workspace *m_workspace;
    ProblemsModel *m_model;
    ProblemsFilter *m_filter;
    ProblemsView *m_view;
    std::optional<QString> m_revealed; ///< the subject of the problem that was shown last
    QToolButton *m_errors = nullptr;
    QToolButton *m_warnings = nullptr;
    QPushButton *m_next = nullptr;
    QPushButton *m_fixAll = nullptr;
    QPushButton *m_connect = nullptr;
    QPushButton *m_images = nullptr;
    QPushButton *m_reveal = nullptr;
    QPushButton *m_fix = nullptr;
    QLabel *m_detail = nullptr;
    QStackedLayout *m_pages = nullptr;
};

} // namespace castello
