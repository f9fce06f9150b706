// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

#include <functional>

class QBoxLayout;
class QComboBox;
class QDialogButtonBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace castello {

/// A dialog with a title, an explanation, some fields, Cancel and one button that accepts. It
/// deletes itself when it closes. Use open().
class FormDialog : public QDialog
{
    Q_OBJECT
public:
    /// Without `accept` it only has Close.
    FormDialog(QWidget *parent,
        const QString &name,
        const QString &title,
        const QString &explanation,
        const QString &accept = {});

    QLineEdit *addField(const QString &name, const QString &label, const QString &text = {});
    QLineEdit *addSecretField(const QString &name, const QString &label);
    QComboBox *addChoice(const QString &name, const QString &label, const QStringList &items);
    /// A long text to read and copy.
    QPlainTextEdit *addText(const QString &text);
    void addWidget(QWidget *widget);
    /// At the left of the other buttons; it does not close the dialog.
    QPushButton *addButton(const QString &name, const QString &text);

    /// Runs when the user accepts. If it returns a sentence, that is shown and the dialog stays
    /// open.
    void setCheck(std::function<QString()> check) { m_check = std::move(check); }
    void showError(const QString &sentence);
    void accept() override;
    void open() override;

private:
    void addLabelled(QWidget *field, const QString &name, const QString &label);

    QBoxLayout *m_fields;
    QLabel *m_error;
    QDialogButtonBox *m_buttons;
    QList<QWidget *> m_inputs;
    std::function<QString()> m_check = [] { return QString(); };
};

enum class PathKind { ExistingFile, NewFile, Folder };
/// Opens a file dialog at `suggestion`.
void askForPath(QWidget *parent,
    const QString &title,
    PathKind kind,
    const QString &suggestion,
    const std::function<void(const QString &)> &then);

} // namespace castello
