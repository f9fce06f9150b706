// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/serverbox.h"

#include "app/widgets/noticebar.h"
#include "backends/providers/proxmox/openproxmox.h"
#include "model/providers/proxmox/proxmoxsettings.h"
#include "qml/theme/theme.h"

#include <QFontDatabase>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// In two lines, so that it can be read beside another one.
QString inTwoLines(const QString &fingerprint)
{
    const qsizetype middle = fingerprint.size() / 2;
    return fingerprint.first(middle) + u'\n' + fingerprint.sliced(middle + 1);
}

} // namespace

QUrl providerUrl(const QString &typed)
{
    QString text = typed.trimmed();
    if (!text.contains("://"_L1)) {
        text.prepend("https://"_L1);
    }
    QUrl url(text, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty() || !url.userInfo().isEmpty()) {
        return {};
    }
    QUrl whole; // what a browser's address line has besides is not ours
    whole.setScheme(u"https"_s);
    whole.setHost(url.host());
    whole.setPort(url.port(kProxmoxPort));
    return whole;
}

ServerBox::ServerBox(QWidget *parent)
    : QGroupBox(tr("1  Proxmox server"), parent)
    , m_address(new QLineEdit(this))
    , m_look(new QPushButton(tr("Ch&eck server"), this))
    , m_notice(new NoticeBar(this))
    , m_fingerprint(new QLabel(this))
    , m_where(new QLabel(this))
    , m_trust(new QPushButton(tr("&Trust this certificate"), this))
{
    auto *column = new QVBoxLayout(this);
    column->setSpacing(Theme::instance()->gap());
    addAddress();
    addCertificate();
    forget();
    connect(m_look, &QPushButton::clicked, this, &ServerBox::lookWanted);
    connect(m_address, &QLineEdit::returnPressed, this, &ServerBox::lookWanted);
    connect(m_address, &QLineEdit::textChanged, this, &ServerBox::forget);
    connect(m_trust, &QPushButton::clicked, this, [this] {
        setTrusted(true);
        tellStanding();
    });
}

void ServerBox::addAddress()
{
    m_address->setObjectName(u"providerAddress"_s);
    m_address->setPlaceholderText(u"https://192.168.1.10:8006"_s);
    m_address->setToolTip(tr(
        "The name or IP address of any host in the Proxmox cluster, as you enter it in a browser"));
    m_look->setObjectName(u"providerLook"_s);
    m_look->setToolTip(tr("Checks the server's certificate; nothing secret is sent"));
    m_look->setAutoDefault(false);
    auto *label = new QLabel(tr("&Address of Proxmox VE"), this);
    label->setBuddy(m_address);
    auto *row = new QHBoxLayout;
    row->addWidget(label);
    row->addWidget(m_address, 1);
    row->addWidget(m_look);
    static_cast<QVBoxLayout *>(layout())->addLayout(row);
}

void ServerBox::addCertificate()
{
    m_notice->setObjectName(u"providerCertificate"_s);
    m_fingerprint->setObjectName(u"providerFingerprint"_s);
    m_fingerprint->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_fingerprint->setTextFormat(Qt::PlainText);
    m_fingerprint->setTextInteractionFlags(
        Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_fingerprint->setFocusPolicy(Qt::StrongFocus);
    m_where->setProperty("role", u"muted"_s);
    m_where->setTextFormat(Qt::PlainText);
    m_where->setWordWrap(true);
    m_where->setText(
        tr("Compare this fingerprint with the SHA-256 fingerprint that the server itself shows: in "
           "its web interface under the host, System, Certificates, View Certificate of "
           "pve-ssl.pem; or on the host with “pvenode cert info”."));
    m_trust->setObjectName(u"providerTrust"_s);
    m_trust->setAutoDefault(false);
    auto *row = new QHBoxLayout;
    row->addWidget(m_fingerprint, 1);
    row->addWidget(m_trust, 0, Qt::AlignBottom);
    auto *column = static_cast<QVBoxLayout *>(layout());
    column->addWidget(m_notice);
    column->addWidget(m_where);
    column->addLayout(row);
}

void ServerBox::setProvider(const ProxmoxSettings &provider)
{
    m_provider = provider;
    m_address->setText(provider.url);
    forget();
}

QUrl ServerBox::url() const
{
    return providerUrl(m_address->text());
}

std::optional<TlsTrust> ServerBox::known() const
{
    const bool isSame = !m_provider.url.isEmpty() && providerUrl(m_provider.url) == url();
    const bool isPinned = !m_provider.fingerprint.isEmpty() || !m_provider.authority.isEmpty();
    return isSame && isPinned ? std::optional(trustOf(m_provider)) : std::nullopt;
}

void ServerBox::forget()
{
    m_finding.reset();
    for (QWidget *part : QList<QWidget *> {m_notice, m_fingerprint, m_where, m_trust}) {
        part->hide();
    }
    m_look->setEnabled(!m_address->text().trimmed().isEmpty());
    setTrusted(false);
}

void ServerBox::showFinding(const ServerFinding &finding)
{
    using Standing = ServerFinding::Standing;
    m_finding = finding;
    m_fingerprint->setText(inTwoLines(finding.look.fingerprint));
    m_fingerprint->setAccessibleName(tr("SHA-256 fingerprint: %1").arg(finding.look.fingerprint));
    setTrusted(finding.standing == Standing::Trusted || finding.standing == Standing::Known);
    tellStanding();
    if (m_trust->isVisibleTo(this)) {
        m_fingerprint->setFocus(); // so that a second Enter does not trust it unread
        m_fingerprint->setSelection(0, int(m_fingerprint->text().size()));
    }
}

QString ServerBox::nameNote() const
{
    if (m_finding->look.carriesName) {
        return {};
    }
    return tr("The certificate was issued for %1, not for %2. That is common when a server is "
              "reached by IP address.")
        .arg(m_finding->look.names.join(u", "_s), url().host());
}

void ServerBox::tellStanding()
{
    using Standing = ServerFinding::Standing;
    const ServerLook &look = m_finding->look;
    const QString facts
        = tr("The certificate is signed by %1 and valid until %2.")
              .arg(look.issuer, QLocale().toString(look.validUntil.date(), QLocale::ShortFormat));
    const bool isChanged = m_finding->standing == Standing::Changed;
    if (m_finding->standing == Standing::Trusted) {
        m_notice->tell(u"success"_s,
            IconTint::Ok,
            {tr("This computer trusts the server's certificate."), facts});
    } else if (m_isTrusted) {
        m_notice->tell(u"success"_s,
            IconTint::Ok,
            {m_finding->standing == Standing::Known
                    ? tr("The castle trusts this certificate.")
                    : tr("You trust this certificate, for this server only."),
                facts,
                nameNote()});
    } else if (isChanged) {
        m_notice->tell(u"warning"_s,
            IconTint::Warning,
            {tr("This is not the certificate that the castle trusts."),
                tr("Either the certificate was renewed, or a different server responds at this "
                   "address. Nothing was sent. Trust the certificate only after comparing the "
                   "fingerprint."),
                facts,
                nameNote()});
    } else {
        m_notice->tell(u"warning"_s,
            IconTint::Warning,
            {tr("Is this your Proxmox server?"),
                tr("No public CA has signed the server's certificate, as usual for Proxmox, "
                   "so it cannot be verified. Nothing secret was sent yet."),
                facts,
                nameNote()});
    }
    const bool isQuestion = !m_isTrusted;
    m_notice->show();
    m_fingerprint->setVisible(m_finding->standing != Standing::Trusted);
    m_where->setVisible(isQuestion);
    m_trust->setVisible(isQuestion);
}

void ServerBox::setTrusted(bool isTrusted)
{
    if (m_isTrusted != isTrusted) {
        m_isTrusted = isTrusted;
        Q_EMIT trustChanged();
    }
}

void ServerBox::writeTo(ProxmoxSettings *provider) const
{
    using Standing = ServerFinding::Standing;
    provider->url = url().toString();
    provider->fingerprint.clear();
    provider->authority.clear();
    if (m_finding && m_finding->standing == Standing::Known) {
        provider->fingerprint = m_provider.fingerprint;
        provider->authority = m_provider.authority;
    } else if (m_finding && m_finding->standing != Standing::Trusted) {
        provider->fingerprint = m_finding->look.fingerprint;
    }
}

} // namespace castello
