// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/offerbox.h"

#include "app/widgets/focus.h"
#include "backends/providers/proxmox/preflight/storagecontent.h"
#include "model/base/shellword.h"
#include "qml/theme/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QSignalBlocker>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMostRows = 4;

/// Offers these, and leaves what is written there.
void offer(QComboBox *choice, const QStringList &names)
{
    const QSignalBlocker quiet(choice);
    const QString written = choice->currentText();
    choice->clear();
    choice->addItems(names);
    choice->setCurrentIndex(choice->findText(written));
    choice->setEditText(written);
}

/// The written one when it is on offer, else the first; what is written when there is no offer.
void settle(QComboBox *choice)
{
    if (choice->count() > 0 && choice->findText(choice->currentText()) < 0) {
        choice->setCurrentIndex(0);
    }
}

const ProxmoxStorage *findStorage(const QList<ProxmoxStorage> &storages, const QString &name)
{
    const auto it = std::ranges::find(storages, name, &ProxmoxStorage::name);
    return it == storages.cend() ? nullptr : &*it;
}

QStringList namesOf(const QList<ProxmoxStorage> &storages, const QString &content)
{
    QStringList names;
    for (const ProxmoxStorage &storage : storages) {
        if (storage.content.contains(content)) {
            names.append(storage.name);
        }
    }
    return names;
}

/// Those for boot images: first those that the server imports from, then those for ISOs.
QStringList imageStorages(const ProviderView &view, const QList<ProxmoxStorage> &storages)
{
    const QStringList importing
        = view.capabilities().canImportImages() ? namesOf(storages, u"import"_s) : QStringList();
    QStringList all = importing + namesOf(storages, u"iso"_s); // the castle may use any of them
    all.removeDuplicates();
    return all;
}

/// A DER's base64 in one line, as it stands in a castle.
QString inOneLine(QByteArray pem)
{
    pem.replace("-----BEGIN CERTIFICATE-----", "").replace("-----END CERTIFICATE-----", "");
    return QString::fromLatin1(pem.simplified().replace(" ", ""));
}

} // namespace

OfferBox::OfferBox(QWidget *parent)
    : QGroupBox(tr("3  Hosts, storage and networks to use"), parent)
    , m_hosts(new QListWidget(this))
    , m_form(new QFormLayout(this))
    , m_storageNote(new QLabel(this))
    , m_authority(new QCheckBox(
          tr("For this server only, also trust its CA, so that &you need not confirm a renewal"),
          this))
{
    m_form->setVerticalSpacing(Theme::instance()->gap());
    addHosts();
    addChoices();
    forget();
}

void OfferBox::addHosts()
{
    m_hosts->setObjectName(u"providerHosts"_s);
    m_hosts->setAccessibleName(tr("Hosts for the castle"));
    m_hosts->setSelectionMode(QAbstractItemView::SingleSelection);
    m_form->addRow(tr("&Hosts"), m_hosts);
    connect(m_hosts, &QListWidget::itemChanged, this, &OfferBox::followHosts);
}

void OfferBox::addChoices()
{
    m_pool = addChoice(u"providerPool"_s,
        tr("&Resource pool"),
        tr("All machines of the castle are created in this resource pool. A dedicated pool limits "
           "the privileges that the token needs"));
    m_disks
        = addChoice(u"providerDisks"_s, tr("&Disk storage"), tr("Storage for the machines' disks"));
    m_images = addChoice(u"providerImages"_s,
        tr("I&mage storage"),
        tr("Storage for the boot image; it must allow the content type “import” or “iso”"));
    m_storageNote->setObjectName(u"providerStorageNote"_s);
    m_storageNote->setProperty("role", u"muted"_s);
    m_storageNote->setTextFormat(Qt::PlainText);
    m_storageNote->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_storageNote->setWordWrap(true);
    m_form->addRow(QString(), m_storageNote);
    m_authority->setObjectName(u"providerAuthority"_s);
    m_authority->setToolTip(tr("Proxmox renews a server's certificate within two years. Its CA is "
                               "valid for ten years and signs the certificates of all hosts"));
    m_form->addRow(m_authority);
    connect(m_authority, &QCheckBox::toggled, this, &OfferBox::changed);
}

QComboBox *OfferBox::addChoice(const QString &name, const QString &label, const QString &purpose)
{
    auto *choice = new QComboBox(this);
    choice->setObjectName(name);
    choice->setEditable(true);
    choice->setInsertPolicy(QComboBox::NoInsert);
    choice->setToolTip(purpose);
    m_form->addRow(label, choice);
    m_form->labelForField(choice)->setMinimumHeight(choice->sizeHint().height()); // centres it
    connect(choice, &QComboBox::currentTextChanged, this, [this] {
        tellStorages();
        Q_EMIT changed();
    });
    return choice;
}

void OfferBox::connectProviders(const QStringList &networks)
{
    for (QComboBox *choice : std::as_const(m_bridges)) {
        m_form->removeRow(choice);
    }
    m_bridges.clear();
    for (const QString &network : networks) {
        auto *choice = addChoice(u"providerBridge-"_s + network,
            tr("Bridge for %1").arg(network),
            tr("Proxmox bridge or VNet that connects to this network"));
        m_bridges.insert(network, choice);
    }
    delete m_form->takeRow(m_authority).fieldItem; // it stays the last row
    m_form->addRow(m_authority);
    QList<QWidget *> rest(m_bridges.cbegin(), m_bridges.cend());
    chainTab(m_images, rest << m_authority);
}

void OfferBox::setWish(
    const ProxmoxSettings &provider, const QStringList &hosts, const QStringList &networks)
{
    m_wish = provider;
    m_wantedHosts = hosts;
    connectProviders(networks);
    m_pool->setEditText(provider.pool);
    m_disks->setEditText(provider.diskStorage);
    m_images->setEditText(provider.imageStorage);
    for (const auto &[network, choice] : m_bridges.asKeyValueRange()) {
        choice->setEditText(provider.bridges.value(network, u"vmbr0"_s));
    }
    if (m_survey) {
        showSurvey(ProviderSurvey(*m_survey));
    }
}

void OfferBox::forget()
{
    m_survey.reset();
    setEnabled(false);
    m_hosts->clear();
    m_hosts->setFixedHeight(m_hosts->fontMetrics().height() + 4 * Theme::instance()->gap());
    m_authority->hide();
    m_storageNote->hide();
}

void OfferBox::showSurvey(const ProviderSurvey &survey)
{
    m_survey = survey;
    setEnabled(true);
    showHosts(survey.view.hosts);
    offer(m_pool, survey.pools);
    m_authority->setVisible(!survey.authority.isEmpty());
    m_authority->setChecked(!survey.authority.isEmpty());
    followHosts();
}

void OfferBox::showHosts(const QList<ProxmoxHost> &hosts)
{
    const QSignalBlocker quiet(m_hosts);
    m_hosts->clear();
    const bool isAnyWanted = std::ranges::any_of(
        hosts, [this](const ProxmoxHost &host) { return m_wantedHosts.contains(host.name); });
    for (const ProxmoxHost &host : hosts) {
        QString text = host.name;
        if (!host.isOnline) {
            text = tr("%1, offline").arg(host.name);
        } else if (host.cores > 0) {
            text = tr("%1, %n core(s), %2", nullptr, host.cores)
                       .arg(host.name,
                           QLocale().formattedDataSize(
                               host.memory.count * 1024 * 1024, 0, QLocale::DataSizeIecFormat));
        }
        auto *item = new QListWidgetItem(text, m_hosts);
        item->setData(Qt::UserRole, host.name);
        item->setFlags(Qt::ItemIsUserCheckable | Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        const bool isChosen = m_wantedHosts.contains(host.name) || (!isAnyWanted && host.isOnline);
        item->setCheckState(isChosen ? Qt::Checked : Qt::Unchecked);
    }
    const int rows = int(std::clamp<qsizetype>(hosts.size(), 1, kMostRows));
    m_hosts->setFixedHeight(
        rows * std::max(m_hosts->sizeHintForRow(0), m_hosts->fontMetrics().height())
        + 4 * m_hosts->frameWidth() + Theme::instance()->gap());
    if (m_hosts->count() > 0) {
        m_hosts->setCurrentRow(0);
    }
}

QStringList OfferBox::hosts() const
{
    QStringList names;
    for (int row = 0; row < m_hosts->count(); ++row) {
        if (m_hosts->item(row)->checkState() == Qt::Checked) {
            names.append(m_hosts->item(row)->data(Qt::UserRole).toString());
        }
    }
    return names;
}

void OfferBox::followHosts()
{
    offerStorages();
    offerBridges();
    tellStorages();
    Q_EMIT changed();
}

void OfferBox::offerStorages()
{
    const QList<ProxmoxStorage> storages = commonStorages(m_survey->view, hosts());
    offer(m_disks, namesOf(storages, u"images"_s));
    offer(m_images, imageStorages(m_survey->view, storages));
    settle(m_disks);
    settle(m_images);
}

void OfferBox::offerBridges()
{
    const QStringList bridges = commonBridges(m_survey->view, hosts());
    for (QComboBox *choice : std::as_const(m_bridges)) {
        offer(choice, bridges);
        settle(choice);
    }
}

void OfferBox::tellStorages()
{
    if (!m_survey) {
        return;
    }
    const QList<ProxmoxStorage> storages = commonStorages(m_survey->view, hosts());
    QStringList lines;
    if (storages.isEmpty() && !hosts().isEmpty()) {
        lines.append(
            tr("The token sees no storage on these hosts: either it lacks privileges, or the hosts "
               "have no storage in common. Type the storage names, and see the check below."));
    }
    if (const auto *disks = findStorage(storages, m_disks->currentText())) {
        lines.append(tr("The disk storage %1 has %2 free.")
                .arg(disks->name,
                    QLocale().formattedDataSize(
                        disks->availableBytes, 0, QLocale::DataSizeIecFormat)));
    }
    if (!storages.isEmpty() && imageStorages(m_survey->view, storages).isEmpty()) {
        const auto *images = findStorage(storages, m_images->currentText());
        const auto *place = images ? images : &storages.first();
        const ProxmoxCapabilities server = m_survey->view.capabilities();
        const QString type = server.canImportImages() ? u"import"_s : u"iso"_s;
        ProxmoxSettings provider;
        provider.diskStorage = m_disks->currentText().trimmed();
        provider.imageStorage = place->name;
        lines.append(tr("No storage allows the content type “%1”. Allow it, for example with "
                        "“pvesm set %2 --content %3”, and check again.")
                .arg(type, shellWord(place->name), contentToAllow(provider, server, *place)));
    }
    m_storageNote->setText(lines.join(u'\n'));
    m_storageNote->setVisible(!lines.isEmpty());
}

void OfferBox::writeTo(ProxmoxSettings *provider) const
{
    provider->pool = m_pool->currentText().trimmed();
    provider->diskStorage = m_disks->currentText().trimmed();
    provider->imageStorage = m_images->currentText().trimmed();
    provider->hosts = hosts();
    provider->bridges.clear();
    for (const auto &[network, choice] : m_bridges.asKeyValueRange()) {
        if (!choice->currentText().trimmed().isEmpty()) {
            provider->bridges.insert(network, choice->currentText().trimmed());
        }
    }
    if (m_survey && m_authority->isChecked() && !m_survey->authority.isEmpty()) {
        provider->authority = inOneLine(m_survey->authority);
        provider->fingerprint.clear();
    }
}

} // namespace castello
