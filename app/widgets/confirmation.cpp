// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/confirmation.h"

#include "qml/theme/theme.h"

#include <QLabel>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

void confirm(QWidget *parent, const Confirmation &confirmation, const std::function<void()> &then)
{
    QMessageBox *box = makeQuestion(
        parent, confirmation.name + u"Question"_s, confirmation.question, confirmation.explanation);
    if (!confirmation.code.isEmpty()) {
        box->setTextFormat(Qt::RichText);
        box->setText(confirmation.question.toHtmlEscaped());
        box->setInformativeText(u"<p>%1</p><pre>%2</pre>"_s.arg(
            confirmation.explanation.toHtmlEscaped(), confirmation.code.toHtmlEscaped()));
    }
    box->addButton(QMessageBox::Cancel);
    const QPushButton *agree = addAnswer(box,
        confirmation.name,
        confirmation.agree,
        confirmation.isHarmless ? QMessageBox::AcceptRole : QMessageBox::DestructiveRole);
    box->setDefaultButton(QMessageBox::Cancel);
    QObject::connect(agree, &QPushButton::clicked, parent, then);
    box->open();
}

QMessageBox *makeQuestion(
    QWidget *parent, const QString &name, const QString &question, const QString &explanation)
{
    auto *box
        = new QMessageBox(QMessageBox::NoIcon, question, question, QMessageBox::NoButton, parent);
    box->setObjectName(name);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setOption(QMessageBox::Option::DontUseNativeDialog);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(explanation);
    const int gap = Theme::instance()->wideGap();
    box->setContentsMargins(gap, gap, gap, 0);
    // With an explanation, QMessageBox ignores the question's width, and cuts off a long one.
    if (auto *label = box->findChild<QLabel *>(QStringLiteral("qt_msgbox_label"))) {
        constexpr int kWidest = 560; // above the width from which it wraps the question
        label->ensurePolished();
        label->setMinimumWidth(std::min(label->sizeHint().width(), kWidest));
    }
    return box;
}

QPushButton *addAnswer(
    QMessageBox *question, const QString &name, const QString &text, QMessageBox::ButtonRole role)
{
    auto *button = new QPushButton(text);
    button->setObjectName(name);
    button->setProperty("role",
        role == QMessageBox::DestructiveRole  ? u"danger"_s
            : role == QMessageBox::AcceptRole ? u"primary"_s
                                              : QString());
    question->addButton(button, role);
    return button;
}

} // namespace castello
