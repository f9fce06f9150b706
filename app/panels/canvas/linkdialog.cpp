// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/linkdialog.h"

#include "qml/workspace/documentsession.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

LinkDialog::LinkDialog(DocumentSession *session, const Link &link, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_link(link)
    , m_error(new QLabel(this))
{
    setObjectName(u"linkDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(describeLink(link));
    setMinimumWidth(420);
    auto *form = new QFormLayout(this);
    auto *help = new QLabel(this);
    help->setProperty("role", u"muted"_s);
    help->setWordWrap(true);
    form->addRow(help);
    if (link.kind == LinkKind::Route) {
        help->setText(tr("Traefik sends requests for this name to the application. Point the "
                         "name’s DNS record to Traefik."));
        m_host = addField(form, u"linkHost"_s, tr("&Host name"), {});
        m_host->setPlaceholderText(u"app.example.org"_s);
    } else {
        help->setText(tr("Longhorn stores the volume. It can grow later, but it cannot shrink."));
        m_size = addField(form, u"linkSize"_s, tr("&Size"), LinkValues().size.toString());
        m_mountPath = addField(form, u"linkMountPath"_s, tr("&Mount path"), LinkValues().mountPath);
    }
    m_error->setObjectName(u"linkError"_s);
    m_error->setProperty("role", u"error"_s);
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);
    form->addRow(m_error);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton *add = buttons->addButton(tr("&Connect"), QDialogButtonBox::AcceptRole);
    add->setObjectName(u"linkConnect"_s);
    add->setProperty("role", u"primary"_s);
    add->setDefault(true);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &LinkDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(session,
        &DocumentSession::documentChanged,
        this,
        &QDialog::reject); // its items may be gone
}

QLineEdit *LinkDialog::addField(
    QFormLayout *form, const QString &name, const QString &label, const QString &text)
{
    auto *field = new QLineEdit(text, this);
    field->setObjectName(name);
    form->addRow(label, field);
    return field;
}

Result<LinkValues> LinkDialog::values() const
{
    if (m_host != nullptr) {
        return LinkValues {.host = m_host->text().trimmed().toLower()};
    }
    return Mebibytes::parse(m_size->text().remove(u' ')).transform([this](Mebibytes size) {
        return LinkValues {.size = size, .mountPath = m_mountPath->text().trimmed()};
    });
}

void LinkDialog::accept()
{
    const auto added = values().and_then(
        [this](const LinkValues &it) { return addLink(m_session->castle(), m_link, it); });
    if (!added) {
        m_error->setText(added.error().message);
        adjustSize();
        return;
    }
    m_session->disconnect(this);
    QDialog::accept();
    m_session->attempt(added);
}

} // namespace castello
