// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/actionregistry.h"

#include <QAbstractListModel>

namespace castello {

/// The commands that fit what was typed, best first; before anything is typed the ones used last
/// come first.
class CommandModel : public QAbstractListModel
{
    Q_OBJECT
public:
    enum Role { ShortcutRole = Qt::UserRole, ReasonRole };

    /// `actions` must outlive it.
    explicit CommandModel(const ActionRegistry *actions, QObject *parent = nullptr);

    void search(const QString &typed);
    /// What is found besides the commands once something is typed; they must outlive it.
    void setFindables(const QList<QAction *> &findables) { m_findables = findables; }
    /// Whether Enter may take the first hit.
    [[nodiscard]] bool isFirstMeant() const { return m_isFirstMeant; }
    [[nodiscard]] QAction *actionAt(const QModelIndex &index) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;

private:
    const ActionRegistry *m_actions;
    QList<QAction *> m_found;
    QList<QAction *> m_findables;
    bool m_isFirstMeant = true;
};

} // namespace castello
