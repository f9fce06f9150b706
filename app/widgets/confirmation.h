// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMessageBox>
#include <QString>

#include <functional>

namespace castello {

/// A question before something that may be regretted. All texts are translated.
struct Confirmation
{
    QString name; ///< object name of the button that agrees; the box is `…Question`
    QString question; ///< one sentence
    QString explanation; ///< what is lost, and what is not
    QString agree; ///< on the button: what is done
    bool isHarmless = false;
    QString code {}; ///< shown below the explanation in a fixed-width font, such as a fingerprint
};

/// Asks without holding up the window; “no” is what Return answers. `then` is done when a person
/// agrees and `parent` still lives.
void confirm(QWidget *parent, const Confirmation &confirmation, const std::function<void()> &then);

/// The one look of questions and notes, all of it plain text; deleted when it closes. Add answers,
/// then open() it.
[[nodiscard]] QMessageBox *makeQuestion(
    QWidget *parent, const QString &name, const QString &question, const QString &explanation);
/// `role` also decides how it looks: destructive, the usual way on (accept), or quiet.
QPushButton *addAnswer(
    QMessageBox *question, const QString &name, const QString &text, QMessageBox::ButtonRole role);

} // namespace castello
