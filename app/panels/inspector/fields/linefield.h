// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/fields/fieldeditor.h"

#include <functional>

class QLineEdit;
class QMenu;
class QPushButton;

namespace castello {

/// A text with a form: addresses, ranges, names, versions, lists with commas. What is known is
/// offered in a menu, in lists with a tick at what is in. Alt+Down opens it.
class LineField : public FieldEditor
{
    Q_OBJECT
public:
    LineField(const SchemaField &field, const QStringList &suggestions, QWidget *parent);
    [[nodiscard]] QWidget *input() const override;

    /// Adds a button that calls `open`, as Alt+Down does.
    void setChooser(std::function<void()> open);

protected:
    void display(const FieldState &state) override;
    [[nodiscard]] QString shown() const override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void apply();
    void showApply(bool isShown);
    void fillMenu();
    void choose(const QString &suggestion);

    bool m_isList;
    QStringList m_suggestions;
    QLineEdit *m_line;
    QPushButton *m_apply = nullptr; ///< created at the first edit
    QMenu *m_menu = nullptr; ///< only with suggestions
    std::function<void()> m_openChooser;
};

} // namespace castello
