// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/deployedfields.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace castello {

class FieldEditor;

/// A field of the inspector: its label, its editor, where its value comes from, what is wrong.
class FieldRow : public QWidget
{
    Q_OBJECT
public:
    FieldRow(const FormField &field, QWidget *parent);

    [[nodiscard]] const FormField &field() const { return m_field; }
    /// Shows what the document says; nothing when it cannot be read.
    void showValue(const std::optional<YamlValue> &document);
    /// Names the deployed value and offers to go back to it; nothing = the field was not edited.
    void showPendingEdit(const std::optional<FieldEdit> &edit);
    /// A sentence that says what is wrong with what was typed; empty = nothing is.
    void showError(const QString &sentence);
    /// Throws away what was typed.
    void restore();
    [[nodiscard]] QWidget *input() const;
    /// Label beside the field, or above it where there is no room.
    enum class Shape { Wide, Narrow };
    void setShape(Shape shape);

Q_SIGNALS:
    void committed(const QString &text);
    void resetRequested();
    void revertRequested(const castello::DocumentChange &change);
    void listRequested(); ///< of extensions
    void focused();

private:
    void showOrigin(bool isSet);
    void addPendingEdit();

    FormField m_field;
    QBoxLayout *m_layout;
    QLabel *m_label;
    FieldEditor *m_editor;
    QToolButton *m_reset;
    QLabel *m_origin;
    QLabel *m_error;
    QBoxLayout *m_column;
    QWidget *m_pendingEdit = nullptr; ///< created when it is first needed
    DocumentChange m_revert;
};

} // namespace castello
