// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QLineEdit;
class QStackedLayout;

namespace castello {

class CastleMonitor;
class EmptyPage;
struct Workspace;

/// What Health, Events, Logs and Usage share: a bar above their content, and in place of both,
/// while nothing is known of a living castle, why not.
class LivingPanel : public QWidget
{
    Q_OBJECT
public:
    /// Whether it is shown.
    [[nodiscard]] bool isInFront() const { return m_isInFront; }

    /// For the inspector: a narrow layout that always shows only the selected item.
    virtual LivingPanel *narrowedToSelection();

Q_SIGNALS:
    void frontChanged();
    void scopeChanged();

protected:
    /// `purpose`, translated: what it will show.
    LivingPanel(Workspace *workspace, QString purpose, QWidget *parent);

    /// The first of the bar takes what room is left, or a row of its own in a narrow panel.
    void fill(const QList<QWidget *> &bar, const QList<QWidget *> &content);
    void showBar(bool isShown);
    /// For the bar: whether the selection on the canvas counts.
    [[nodiscard]] QCheckBox *makeScopeBox();
    /// For the bar; Ctrl+F leads there.
    [[nodiscard]] QLineEdit *makeSearch(const QString &name, const QString &spokenName);
    /// The path of the item that it is narrowed to; empty = the castle.
    [[nodiscard]] QString scope() const;
    [[nodiscard]] CastleMonitor &monitor() const;

    bool event(QEvent *event) override;

private:
    void showPhase();

    Workspace *m_workspace;
    QString m_purpose;
    QStackedLayout *m_pages;
    EmptyPage *m_empty;
    QCheckBox *m_scope = nullptr;
    QBoxLayout *m_bar = nullptr;
    bool m_isInFront = false;
    bool m_isOfSelection = false;
};

} // namespace castello
