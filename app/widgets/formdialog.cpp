// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/formdialog.h"

#include "app/widgets/codeview.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"

#include <QAccessible>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

FormDialog::FormDialog(QWidget *parent,
    const QString &name,
    const QString &title,
    const QString &explanation,
    const QString &accept)
    : QDialog(parent)
    , m_fields(newColumn({}, 10))
    , m_error(newParagraph({}))
    , m_buttons(new QDialogButtonBox(
          accept.isEmpty() ? QDialogButtonBox::Close : QDialogButtonBox::Cancel))
{
    setObjectName(name);
    setWindowTitle(title);
    setAccessibleDescription(explanation);
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(560);
    m_error->setObjectName(u"formError"_s);
    setTone(m_error, Tone::Error);
    QLabel *text = newParagraph(explanation, u"muted"_s);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    setLayout(
        newColumn({newParagraph(title, u"heading"_s), text, {m_fields, 1}, m_error, m_buttons},
            12,
            {24, 20, 24, 16}));
    if (!accept.isEmpty()) {
        QPushButton *button = newButton(u"formAccept"_s, accept, u"primary"_s);
        m_buttons->addButton(button, QDialogButtonBox::AcceptRole);
        button->setDefault(true);
    }
    connect(m_buttons, &QDialogButtonBox::accepted, this, &FormDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void FormDialog::addLabelled(QWidget *field, const QString &name, const QString &label)
{
    QLabel *caption = newLabel(withoutMnemonic(label));
    caption->setBuddy(field);
    field->setObjectName(name);
    field->setAccessibleName(label);
    m_fields->addLayout(newColumn({caption, field}, 4));
    m_inputs.append(field);
}

QLineEdit *FormDialog::addField(const QString &name, const QString &label, const QString &text)
{
    auto *field = new QLineEdit(text);
    addLabelled(field, name, label);
    return field;
}

QLineEdit *FormDialog::addSecretField(const QString &name, const QString &label)
{
    QLineEdit *field = addField(name, label);
    field->setEchoMode(QLineEdit::Password);
    return field;
}

QComboBox *FormDialog::addChoice(
    const QString &name, const QString &label, const QStringList &items)
{
    auto *choice = new QComboBox;
    choice->addItems(items);
    addLabelled(choice, name, label);
    return choice;
}

QPlainTextEdit *FormDialog::addText(const QString &text)
{
    auto *view = new CodeView;
    view->setObjectName(u"formText"_s);
    view->setAccessibleName(windowTitle());
    view->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    view->setPlainText(text);
    view->setMinimumSize(680, 300);
    addWidget(view);
    return view;
}

void FormDialog::addWidget(QWidget *widget)
{
    m_fields->addWidget(widget);
    m_inputs.append(widget);
}

QPushButton *FormDialog::addButton(const QString &name, const QString &text)
{
    QPushButton *button = newButton(name, text);
    m_buttons->addButton(button, QDialogButtonBox::ResetRole);
    return button;
}

void FormDialog::showError(const QString &sentence)
{
    if (m_error->text() == sentence) {
        return;
    }
    m_error->setText(sentence);
    resize(size().expandedTo({0, layout()->totalMinimumHeightForWidth(width())}));
    QAccessibleAnnouncementEvent news(this, sentence);
    QAccessible::updateAccessibility(&news);
}

void FormDialog::accept()
{
    const QString refusal = m_check();
    refusal.isEmpty() ? QDialog::accept() : showError(refusal);
}

void FormDialog::open()
{
    const int wide = std::max(minimumWidth(), layout()->totalMinimumSize().width());
    resize(wide, layout()->totalHeightForWidth(wide));
    QList<QWidget *> order = m_inputs;
    for (int i = 0; i < m_buttons->layout()->count(); ++i) { // the platform decides their order
        if (QWidget *button = m_buttons->layout()->itemAt(i)->widget()) {
            order.append(button);
        }
    }
    chainTab(m_error, order);
    if (!m_inputs.isEmpty()) {
        m_inputs.first()->setFocus();
    }
    QDialog::open();
}

void askForPath(QWidget *parent,
    const QString &title,
    PathKind kind,
    const QString &suggestion,
    const std::function<void(const QString &)> &then)
{
    auto *dialog = new QFileDialog(parent, title);
    dialog->setObjectName(u"pathDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(
        kind == PathKind::NewFile ? QFileDialog::AcceptSave : QFileDialog::AcceptOpen);
    dialog->setFileMode(kind == PathKind::Folder ? QFileDialog::Directory
            : kind == PathKind::NewFile          ? QFileDialog::AnyFile
                                                 : QFileDialog::ExistingFile);
    dialog->setOption(QFileDialog::ShowDirsOnly, kind == PathKind::Folder);
    kind == PathKind::NewFile ? dialog->selectFile(suggestion) : dialog->setDirectory(suggestion);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, then);
    dialog->open();
}

} // namespace castello
