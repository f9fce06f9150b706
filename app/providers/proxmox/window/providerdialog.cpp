// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/providerdialog.h"

#include "app/providers/proxmox/window/loginbox.h"
#include "app/providers/proxmox/window/offerbox.h"
#include "app/providers/proxmox/window/serverbox.h"
#include "app/providers/proxmox/window/verdictbox.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/noticebar.h"
#include "backends/opening/setup/keyentries.h"
#include "backends/providers/proxmox/openproxmox.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "model/edit/alterations.h"
#include "model/edit/operators.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "qml/theme/theme.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QSize kSize(720, 760);

} // namespace

ProviderDialog::ProviderDialog(Workspace *workspace, const QString &key, QWidget *parent)
    : ConnectDialog(parent)
    , m_workspace(workspace)
    , m_connector(new ProviderConnector(&workspace->run, this))
    , m_scroll(new QScrollArea(this))
    , m_name(new QLineEdit(this))
    , m_server(new ServerBox(this))
    , m_login(new LoginBox(this))
    , m_offer(new OfferBox(this))
    , m_verdict(new VerdictBox(this))
    , m_error(new NoticeBar(this))
    , m_doing(new QLabel(this))
    , m_progress(new QProgressBar(this))
    , m_stop(new QPushButton(tr("Sto&p"), this))
    , m_useKeyFile(new QPushButton(tr("Use an encrypted file…"), this))
    , m_import(new QPushButton(this))
{
    setObjectName(u"providerDialog"_s);
    setWindowTitle(tr("Connect to Proxmox VE"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowModality(Qt::WindowModal);
    resize(kSize.boundedTo(screen()->availableGeometry().size() * 9 / 10));
    auto *all = new QVBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->setSpacing(0);
    addHead(key.isEmpty() ? usualProviderName(workspace->session.castle()) : key);
    addFoot();
    connectParts();
    followName();
    followTrust();
    followActivity();
    m_server->addressField()->setFocus();
}

void ProviderDialog::addHead(const QString &key)
{
    const Theme &theme = *Theme::instance();
    auto *page = new QWidget;
    page->setObjectName(u"providerPage"_s);
    auto *column = new QVBoxLayout(page);
    column->setContentsMargins(
        2 * theme.wideGap(), theme.wideGap(), 2 * theme.wideGap(), theme.wideGap());
    column->setSpacing(theme.wideGap());
    m_name->setObjectName(u"providerName"_s);
    m_name->setText(key);
    m_name->setToolTip(tr("The name of this provider in the castle file. With the name “home”, "
                          "host pve is written as home/pve"));
    auto *label = new QLabel(tr("Provider &name in the castle"), this);
    label->setBuddy(m_name);
    auto *row = new QHBoxLayout;
    row->addWidget(label);
    row->addWidget(m_name, 1);
    column->addLayout(row);
    for (QWidget *part : QList<QWidget *> {m_server, m_login, m_offer, m_verdict}) {
        column->addWidget(part);
    }
    column->addStretch();
    m_scroll->setObjectName(u"providerScroll"_s);
    m_scroll->setWidget(page);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    static_cast<QVBoxLayout *>(layout())->addWidget(m_scroll, 1);
}

void ProviderDialog::addFoot()
{
    const Theme &theme = *Theme::instance();
    auto *column = new QVBoxLayout;
    column->setContentsMargins(
        2 * theme.wideGap(), theme.gap(), 2 * theme.wideGap(), theme.wideGap());
    column->setSpacing(theme.gap());
    m_error->setObjectName(u"providerError"_s);
    m_error->hide();
    m_doing->setObjectName(u"providerDoing"_s);
    m_doing->setProperty("role", u"muted"_s);
    m_doing->setTextFormat(Qt::PlainText);
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of the connection to Proxmox VE"));
    m_progress->setFixedHeight(theme.smallGap());
    m_stop->setObjectName(u"providerStop"_s);
    m_stop->setAutoDefault(false);
    auto *doing = new QHBoxLayout;
    doing->addWidget(m_doing);
    doing->addWidget(m_progress, 1);
    doing->addWidget(m_stop);
    auto *buttons = new QDialogButtonBox(this);
    m_import->setObjectName(u"providerImport"_s);
    m_import->setProperty("role", u"primary"_s);
    m_import->setText(tr("Use this ser&ver"));
    buttons->addButton(m_import, QDialogButtonBox::ActionRole);
    QPushButton *close = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    close->setAutoDefault(false);
    m_import->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    m_useKeyFile->setObjectName(u"providerKeyFile"_s);
    m_useKeyFile->setAutoDefault(false);
    m_useKeyFile->hide();
    column->addWidget(m_error);
    column->addWidget(m_useKeyFile, 0, Qt::AlignLeft);
    column->addLayout(doing);
    column->addWidget(buttons);
    static_cast<QVBoxLayout *>(layout())->addLayout(column);
}

void ProviderDialog::connectParts()
{
    connect(m_name, &QLineEdit::textChanged, this, &ProviderDialog::followName);
    connect(m_server, &ServerBox::lookWanted, this, &ProviderDialog::look);
    connect(m_server, &ServerBox::trustChanged, this, &ProviderDialog::followTrust);
    connect(m_login, &LoginBox::connectWanted, this, &ProviderDialog::ask);
    connect(m_login, &LoginBox::changed, this, &ProviderDialog::followChoice);
    connect(m_offer, &OfferBox::changed, this, &ProviderDialog::followChoice);
    connect(m_verdict, &VerdictBox::againWanted, this, &ProviderDialog::ask);
    connect(m_stop, &QPushButton::clicked, m_connector, &ProviderConnector::cancel);
    connect(m_import, &QPushButton::clicked, this, &ProviderDialog::import);
    connect(m_useKeyFile, &QPushButton::clicked, this, &ProviderDialog::keyFileWanted);
    connect(&m_workspace->access, &SiteAccess::keysChanged, this, [this] {
        m_login->setPlace(m_connector->keyStoreName(), m_connector->usesKeychain(), entry());
        if (!m_useKeyFile->isHidden()) {
            m_error->hide();
            m_useKeyFile->hide();
            m_import->setFocus();
            m_import->click(); // continues what the missing keychain interrupted
        }
    });
    connect(
        m_connector, &ProviderConnector::activityChanged, this, &ProviderDialog::followActivity);
    connect(m_connector, &ProviderConnector::looked, m_server, &ServerBox::showFinding);
    connect(m_connector, &ProviderConnector::asked, this, &ProviderDialog::showSurvey);
    connect(m_connector, &ProviderConnector::kept, this, &ProviderDialog::finish);
    connect(m_connector, &ProviderConnector::failed, this, &ProviderDialog::followFailure);
}

QString ProviderDialog::key() const
{
    return m_name->text().trimmed();
}

QString ProviderDialog::entry() const
{
    return credentialsName(m_workspace->session.castle(), key());
}

void ProviderDialog::followName()
{
    const Castle &castle = m_workspace->session.castle();
    ProxmoxSettings provider = proxmoxOf(castle.providers.value(key()));
    if (!castle.providers.contains(key())) {
        provider = usualProvider(castle);
        provider.url.clear();
    }
    if (m_server->addressField()->text().isEmpty() || castle.providers.contains(key())) {
        m_server->setProvider(provider);
    }
    m_offer->setWish(provider, listedHosts(castle, key()), castle.networks.keys());
    m_login->setPlace(m_connector->keyStoreName(), m_connector->usesKeychain(), entry());
    followChoice();
}

void ProviderDialog::followTrust()
{
    const bool isTrusted = m_server->isTrusted();
    m_login->setUsable(isTrusted);
    if (!isTrusted) {
        m_survey.reset();
        m_offer->forget();
        m_verdict->forget();
    } else {
        m_login->secretField()->setFocus();
    }
    followActivity();
}

void ProviderDialog::followActivity()
{
    using Activity = ProviderConnector::Activity;
    const Activity activity = m_connector->activity();
    const bool isBusy = activity != Activity::Idle;
    m_doing->setText(activity == Activity::Looking ? tr("Checking the server's certificate…")
            : activity == Activity::Asking         ? tr("Querying the server…")
            : activity == Activity::Keeping        ? tr("Saving the credentials…")
                                                   : QString());
    for (QWidget *part : QList<QWidget *> {m_doing, m_progress, m_stop}) {
        part->setVisible(isBusy);
    }
    if (isBusy) {
        m_error->hide();
    }
    m_login->connectButton()->setEnabled(m_server->isTrusted() && !isBusy);
    m_import->setEnabled(m_survey.has_value() && !isBusy && !m_offer->hosts().isEmpty());
}

TlsTrust ProviderDialog::trust() const
{
    ProxmoxSettings provider;
    m_server->writeTo(&provider);
    return trustOf(provider);
}

ProxmoxSettings ProviderDialog::draft() const
{
    ProxmoxSettings provider = proxmoxOf(m_workspace->session.castle().providers.value(key()));
    m_server->writeTo(&provider);
    m_offer->writeTo(&provider);
    provider.credentials = entry();
    return provider;
}

void ProviderDialog::followChoice()
{
    const ProxmoxSettings provider = draft();
    const QStringList hosts = provider.hosts.isEmpty()
        ? listedHosts(m_workspace->session.castle(), key())
        : provider.hosts;
    const auto server = m_survey ? m_survey->view.capabilities() : ProxmoxCapabilities();
    m_login->setCommands(setupCommands(provider,
        hosts,
        m_login->name(),
        server,
        m_survey ? vnetZones(m_survey->view) : VnetZones(),
        rightsOfMachines(m_workspace->session.castle(), key(), server)));
    if (m_survey) {
        m_verdict->judge(key(), provider, *m_survey);
    }
    followActivity();
}

void ProviderDialog::look()
{
    if (!m_server->url().isValid()) {
        showError({ErrorCode::InvalidInput,
            tr("This is not a valid address; use a form such as 192.168.1.10 or "
               "https://pve.lan:8006"),
            {},
            {}});
        return;
    }
    m_server->forget();
    m_connector->look(m_server->url(), m_server->known());
}

void ProviderDialog::ask()
{
    if (m_server->isTrusted()) {
        m_tried = m_login->credentials();
        m_triedEntry = entry();
        m_connector->ask(m_server->url(), trust(), entry(), m_tried);
    }
}

void ProviderDialog::showSurvey(const ProviderSurvey &survey)
{
    const bool isFirst = !m_survey.has_value();
    m_survey = survey;
    m_checked = m_tried;
    m_login->setName(survey.view.token);
    m_offer->showSurvey(survey);
    followChoice();
    if (isFirst) {
        findChild<QWidget *>(u"providerHosts"_s)->setFocus();
        layout()->activate();
        m_scroll->ensureWidgetVisible(m_verdict);
    }
}

void ProviderDialog::followFailure(const Error &error)
{
    if (error.code == ErrorCode::Conflict && m_tried.isEmpty()) {
        askWhetherAllowed(error);
    } else {
        showError(error);
    }
}

void ProviderDialog::askWhetherAllowed(const Error &error)
{
    QMessageBox *question = makeQuestion(this,
        u"allowQuestion"_s,
        tr("Send the credentials “%1” to %2, too?").arg(entry(), m_server->url().toString()),
        error.message);
    const QPushButton *send
        = addAnswer(question, u"allowServer"_s, tr("&Send credentials"), QMessageBox::AcceptRole);
    question->setDefaultButton(question->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    connect(send, &QPushButton::clicked, this, [this, url = m_server->url(), trusted = trust()] {
        m_connector->ask(url, trusted, entry(), {}, ProviderConnector::Kept::AllowHere);
    });
    question->open();
}

void ProviderDialog::showError(const Error &error)
{
    const bool lacksKeychain = isKeychainUnusable(error);
    m_error->tell(u"error"_s,
        IconTint::Error,
        lacksKeychain ? QStringList {unusableKeychainText()}
                      : QStringList {error.message, error.detail});
    m_error->show();
    m_useKeyFile->setVisible(lacksKeychain);
    if (lacksKeychain) {
        m_useKeyFile->setFocus(Qt::TabFocusReason);
    }
}

void ProviderDialog::import()
{
    const auto possible = importProvider(m_workspace->session.castle(), key(), draft());
    if (!possible) {
        showError(possible.error());
        return;
    }
    // The name may have changed since; what the key store has is still where it was.
    m_connector->keep(
        m_checked.isEmpty() ? m_triedEntry : entry(), m_server->url(), m_checked, makesIdentity);
}

void ProviderDialog::finish(const KeptAccess &access)
{
    if (access.hasNewIdentity) {
        Q_EMIT identityMade();
    }
    const Castle &castle = m_workspace->session.castle();
    ProxmoxSettings provider = draft();
    provider.credentials = access.entry;
    auto addition = importProvider(castle, key(), provider);
    if (addition && castle.secrets.operators.isEmpty() && !access.recipient.isEmpty()) {
        addition->change.edits.append(withOperator(castle.secrets, access.recipient));
    }
    const auto done = m_workspace->session.attempt(addition);
    if (!done) {
        showError(done.error());
        return;
    }
    m_login->forgetSecret();
    Q_EMIT imported(addition->path);
    accept();
}

} // namespace castello
