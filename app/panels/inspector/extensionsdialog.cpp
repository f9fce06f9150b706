// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/extensionsdialog.h"

#include "app/panels/inspector/inspectoredits.h"
#include "app/widgets/parts.h"
#include "app/workspace.h"
#include "model/versions/extensions.h"

#include <QLabel>
#include <QLineEdit>
#include <QTreeWidget>
#include <QTreeWidgetItem>

namespace castello {

using namespace Qt::StringLiterals;

ExtensionsDialog::ExtensionsDialog(Workspace *workspace, const FormField &field, QWidget *parent)
    : FormDialog(parent,
          u"extensionsDialog"_s,
          tr("Extensions of %1").arg(field.target.owner),
          tr("Changes reach running machines through a rolling upgrade."),
          tr("Apply"))
    , m_chosen(fieldText(
          workspace->session.document().value().value_or(YamlValue()), field.target.paths.first())
              .value_or(QString())
              .split(u", "_s, Qt::SkipEmptyParts))
    , m_search(addField(u"extensionSearch"_s, tr("Search")))
    , m_list(new QTreeWidget)
    , m_source(newParagraph({}, u"muted"_s))
    , m_job(&workspace->run)
{
    m_list->setObjectName(u"extensionList"_s);
    m_list->setAccessibleName(tr("Extensions"));
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setMinimumSize(640, 320);
    m_source->setObjectName(u"extensionSource"_s);
    addWidget(m_list);
    addWidget(m_source);
    connect(m_search, &QLineEdit::textChanged, this, &ExtensionsDialog::filter);
    connect(m_list, &QTreeWidget::itemChanged, this, [this](const QTreeWidgetItem *item) {
        m_chosen.removeAll(item->text(0));
        if (item->checkState(0) == Qt::Checked) {
            m_chosen.append(item->text(0));
        }
    });
    setCheck([=, this] {
        return editField(workspace, field, m_chosen.join(u", ")).error_or(Error()).message;
    });
    Offers known;
    for (const QString &name : knownExtensionNames()) {
        known.insert(name, {});
    }
    showOffers(known);
    askFactory(workspace);
}

void ExtensionsDialog::askFactory(Workspace *workspace)
{
    const Castle castle = workspace->session.castle();
    if (castle.sources.isOffline && castle.sources.imageFactory.isEmpty()) {
        m_source->setText(
            tr("The castle is set to offline, so Castello's built-in list is shown."));
        return;
    }
    const SiteEnvironment environment = workspace->access.environment;
    const QString version = castle.versions.talos;
    m_source->setText(tr("Querying the Image Factory…"));
    m_job.start<Offers>(
        [=](const std::stop_token &stop) {
            return listOfferedExtensions(castle, environment, stop);
        },
        [=, this](const Result<Offers> &offers) {
            if (offers) {
                showOffers(*offers);
            }
            m_source->setText(offers ? tr("The Image Factory's list for Talos %1.").arg(version)
                                     : tr("The Image Factory did not respond, so Castello's "
                                          "built-in list is shown."));
        });
}

void ExtensionsDialog::showOffers(Offers offers)
{
    for (const QString &name : std::as_const(m_chosen)) {
        offers.insert(name, offers.value(name, tr("Not a listed extension")));
    }
    QStringList names = offers.keys();
    std::ranges::stable_partition(
        names, [this](const QString &name) { return m_chosen.contains(name); });
    m_list->clear();
    for (const QString &name : std::as_const(names)) {
        auto *item = new QTreeWidgetItem({name, offers.value(name)});
        item->setCheckState(0, m_chosen.contains(name) ? Qt::Checked : Qt::Unchecked);
        item->setToolTip(1, offers.value(name));
        m_list->addTopLevelItem(item);
    }
    m_list->resizeColumnToContents(0);
    filter();
}

void ExtensionsDialog::filter()
{
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        item->setHidden(!QString(item->text(0) + u' ' + item->text(1))
                .contains(m_search->text().trimmed(), Qt::CaseInsensitive));
    }
}

} // namespace castello
