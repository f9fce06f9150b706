// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/links.h"

#include <QDialog>

class QFormLayout;
class QLabel;
class QLineEdit;

namespace castello {

class DocumentSession;

/// Asks for what a drawn line needs, and adds the line as one step of undo. Deletes itself.
class LinkDialog : public QDialog
{
    Q_OBJECT

public:
    /// `session` must outlive it.
    LinkDialog(DocumentSession *session, const Link &link, QWidget *parent);

    void accept() override;

private:
    QLineEdit *addField(
        QFormLayout *form, const QString &name, const QString &label, const QString &text);
    [[nodiscard]] Result<LinkValues> values() const;

    DocumentSession *m_session;
    Link m_link;
    QLineEdit *m_host = nullptr;
    QLineEdit *m_size = nullptr;
    QLineEdit *m_mountPath = nullptr;
    QLabel *m_error;
};

} // namespace castello
