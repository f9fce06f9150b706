// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QBoxLayout;
class QStackedLayout;
class QTabBar;

namespace castello {

/// Pages below a row of tabs, which can have buttons at its right end.
class PanelTabs : public QWidget
{
    Q_OBJECT
public:
    /// The tab bar's object name is `name` followed by `Tabs`.
    PanelTabs(const QString &name, const QString &spokenName);

    void add(QWidget *page, const QString &title);
    void addButton(QWidget *button);
    void setTitle(QWidget *page, const QString &title);
    void setCurrent(QWidget *page);
    [[nodiscard]] QWidget *current() const;

Q_SIGNALS:
    void currentChanged();

private:
    QTabBar *m_tabs;
    QBoxLayout *m_bar;
    QStackedLayout *m_pages;
};

} // namespace castello
