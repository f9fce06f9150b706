// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/loginbox.h"

#include "app/providers/proxmox/window/commandbox.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "qml/theme/theme.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {
const QString kUsualToken = u"castello@pve!app"_s;
const QString kUsualUser = u"root@pam"_s;
} // namespace

LoginBox::LoginBox(QWidget *parent)
    : QGroupBox(tr("2  Sign in"), parent)
    , m_kind(new QComboBox(this))
    , m_nameLabel(new QLabel(this))
    , m_secretLabel(new QLabel(this))
    , m_name(new QLineEdit(kUsualToken, this))
    , m_secret(new QLineEdit(this))
    , m_place(new QLabel(this))
    , m_connect(new QPushButton(tr("C&onnect"), this))
    , m_commands(new CommandBox(tr("No token yet? &Commands to create one"), this))
{
    auto *column = new QVBoxLayout(this);
    column->setSpacing(Theme::instance()->gap());
    addFields();
    addCommands();
    connect(m_kind, &QComboBox::currentIndexChanged, this, &LoginBox::followKind);
    connect(m_connect, &QPushButton::clicked, this, &LoginBox::connectWanted);
    connect(m_secret, &QLineEdit::returnPressed, this, &LoginBox::connectWanted);
    connect(m_name, &QLineEdit::textChanged, this, &LoginBox::takeApart);
    connect(m_secret, &QLineEdit::textChanged, this, &LoginBox::takeApart);
    followKind();
}

void LoginBox::addFields()
{
    m_kind->setObjectName(u"providerLoginKind"_s);
    m_kind->addItem(tr("API token: only the privileges that you grant"));
    m_kind->addItem(tr("User and password"));
    m_name->setObjectName(u"providerToken"_s);
    m_secret->setObjectName(u"providerSecret"_s);
    m_secret->setEchoMode(QLineEdit::Password);
    m_connect->setObjectName(u"providerConnect"_s);
    m_connect->setProperty("role", u"primary"_s);
    m_connect->setAutoDefault(false);
    m_place->setObjectName(u"providerSecretPlace"_s);
    m_place->setProperty("role", u"muted"_s);
    m_place->setTextFormat(Qt::PlainText);
    m_place->setWordWrap(true);
    m_nameLabel->setBuddy(m_name);
    m_secretLabel->setBuddy(m_secret);
    auto *form = new QFormLayout;
    form->addRow(tr("Sign in &with"), m_kind);
    form->addRow(m_nameLabel, m_name);
    form->addRow(m_secretLabel, m_secret);
    for (QWidget *field : QList<QWidget *> {m_kind, m_name, m_secret}) {
        form->labelForField(field)->setMinimumHeight(field->sizeHint().height()); // centres it
    }
    auto *row = new QHBoxLayout;
    row->addWidget(m_place, 1);
    row->addWidget(m_connect, 0, Qt::AlignBottom);
    auto *column = static_cast<QVBoxLayout *>(layout());
    column->addLayout(form);
    column->addLayout(row);
}

bool LoginBox::isPerson() const
{
    return m_kind->currentIndex() == 1;
}

void LoginBox::followKind()
{
    m_nameLabel->setText(isPerson() ? tr("&User") : tr("Token &ID"));
    m_secretLabel->setText(isPerson() ? tr("Pas&sword") : tr("Token &secret"));
    m_secret->setPlaceholderText(
        isPerson() ? QString() : tr("The secret of the token ID above, or ID=SECRET"));
    m_name->setToolTip(isPerson()
            ? tr("Include the realm, for example root@pam or name@pve")
            : tr("USER@REALM!NAME, as Proxmox lists it under Permissions, API Tokens"));
    m_secret->setToolTip(isPerson()
            ? tr("A two-factor code is requested later")
            : tr("Proxmox shows the secret only once, when the token is created"));
    if (isPerson() == m_name->text().contains(u'!')) {
        m_name->setText(isPerson() ? kUsualUser : kUsualToken);
    }
    m_commands->setVisible(!isPerson());
    setPlace(m_store, m_isKeychain, m_entry);
    Q_EMIT changed();
}

void LoginBox::addCommands()
{
    m_commands->setObjectName(u"providerSetup"_s);
    layout()->addWidget(m_commands);
}

void LoginBox::setPlace(const QString &store, bool isKeychain, const QString &entry)
{
    m_store = store;
    m_isKeychain = isKeychain;
    m_entry = entry;
    QString text = tr("The secret is stored as “%1” in %2, never in the castle file. If it is "
                      "already stored, leave the field empty.")
                       .arg(entry, store);
    if (isKeychain) {
        text += u' ' + tr("Without a keychain, Castello offers an encrypted file.");
    }
    if (isPerson()) {
        text += u' ' + tr("A two-factor code is requested when needed and never stored.");
    }
    m_place->setText(text);
}

void LoginBox::setUsable(bool isUsable)
{
    for (QWidget *part : findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        part->setEnabled(isUsable || part == m_commands);
    }
}

QString LoginBox::name() const
{
    return m_name->text().trimmed();
}

void LoginBox::setName(const QString &name)
{
    m_kind->setCurrentIndex(name.contains(u'!') ? 0 : 1);
    m_name->setText(name);
}

Secret LoginBox::credentials() const
{
    const QString secret = isPerson() ? m_secret->text() : m_secret->text().trimmed();
    const QChar between = isPerson() ? u':' : u'=';
    return secret.isEmpty() ? Secret() : Secret((name() + between + secret).toUtf8());
}

void LoginBox::setCommands(const QStringList &commands)
{
    QStringList words {
        tr("Run these commands as root on a host (in the web interface: select the host, then "
           "Shell). The token's secret is printed only once, as “value”. The commands grant only "
           "the privileges that a deploy needs; run them again if you change the choices below.")};
    if (const QString note = grantNote(name(), true); !note.isEmpty()) {
        words.append(note + u'.');
    }
    m_commands->setCommands(commands, words.join(u' '));
}

void LoginBox::forgetSecret()
{
    m_secret->clear();
}

void LoginBox::takeApart(const QString &pasted)
{
    const qsizetype bang = pasted.indexOf(u'!');
    const qsizetype equals = pasted.indexOf(u'=', bang + 1);
    if (!isPerson() && bang > 0 && equals > bang && pasted.contains(u'@')) {
        const QString name = pasted.first(equals).trimmed();
        const QString secret = pasted.sliced(equals + 1).trimmed();
        m_name->setText(name);
        m_secret->setText(secret);
        return;
    }
    Q_EMIT changed();
}

} // namespace castello
