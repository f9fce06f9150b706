// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/examplevaluesdialog.h"

#include "app/widgets/parts.h"
#include "model/castle/leafwriter.h"
#include "model/edit/castlechange.h"
#include "model/edit/itempath.h"
#include "model/edit/owndomain.h"

#include <QLabel>
#include <QLineEdit>

namespace castello {

using namespace Qt::StringLiterals;

ExampleValuesDialog::ExampleValuesDialog(const DocumentSession &session, QWidget *parent)
    : FormDialog(parent,
          u"exampleValuesDialog"_s,
          tr("Your own values"),
          tr("These replace the example values in the castle file. An empty field changes "
             "nothing."),
          tr("Use these values"))
    , m_castle(session.castle())
{
    if (const QStringList hosts = exampleHostsOf(m_castle); !hosts.isEmpty()) {
        m_domain = addField(u"ownDomain"_s, tr("Domain"));
        m_domain->setPlaceholderText(u"mydomain.net"_s);
        addWidget(newParagraph(
            tr("It replaces the example domain in %1. You create the DNS records yourself.")
                .arg(hosts.join(u", ")),
            u"note"_s));
    }
    if (hasExampleEmail(m_castle)) {
        addValue(u"components.certManager.email"_s,
            tr("Your e-mail address, for Let’s Encrypt"),
            m_castle.components.certManager->email);
    }
    for (const Diagnostic &finding : session.diagnostics()) {
        if (finding.isPlaceholder && finding.rule == u"backups-example") {
            addValue(finding.subject, tr("Backup target"), m_castle.components.backups->target);
        } else if (finding.isPlaceholder && finding.rule == u"app-image") {
            const QString app = keyOf(itemOf(finding.subject));
            addValue(finding.subject,
                tr("Container image of %1").arg(app),
                m_castle.apps.value(app).image);
        }
    }
}

void ExampleValuesDialog::addValue(
    const QString &path, const QString &label, const QString &example)
{
    m_values[path] = addField(u"own."_s + path, label);
    m_values[path]->setPlaceholderText(example);
}

Result<DocumentChange> ExampleValuesDialog::change() const
{
    const QString domain = m_domain != nullptr ? m_domain->text().trimmed() : QString();
    const Result<Castle> moved = domain.isEmpty() ? m_castle : withOwnDomain(m_castle, domain);
    if (!moved) {
        return std::unexpected(moved.error());
    }
    DocumentChange change = changeBetween(tr("Replace the example values"), m_castle, *moved);
    for (const auto &[path, field] : m_values.asKeyValueRange()) {
        if (const QString text = field->text().trimmed(); !text.isEmpty()) {
            change.edits.append({path, textYaml(text)});
        }
    }
    return change;
}

} // namespace castello
