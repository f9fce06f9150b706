// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Connecting to a Proxmox as a person does it, against a lab of the test's own: certificate, token
// or password with second factor, rights, and the import into the castle.
#include "app/providers/connectdialog.h"
#include "app/providers/proxmox/window/offerbox.h"
#include "app/providers/proxmox/window/serverbox.h"
#include "app/widgets/noticebar.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/mainwindow.h"
#include "backends/engine/core/folders.h"
#include "backends/lab/client/labprocess.h"
#include "backends/lab/core/tickets.h"
#include "backends/opening/target.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "backends/secrets/keystores/passphrasekeystore.h"
#include "model/edit/newcastle.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/files.h"
#include "tests/support/labend.h"
#include "tests/support/panels.h"
#include "tests/support/platform.h"
#include "tests/support/timeouts.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_providerdialog {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

constexpr int kLong = 60'000; ///< milliseconds; a sanitizer's build on a busy machine is slow
constexpr auto kPassphrase = "correct horse";
const Secret kAppKey("JBSWY3DPEHPK3PXP");

} // namespace

class TestProviderDialog : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void importsHostsInOneStep();
    void credentialsOfAnotherServerStayThere();
    void whatIsKeptNeedNotBeEnteredAgain();
    void aCertificateThatChangedIsNotTrustedUnasked();
    void aTokenWithoutRightsIsToldTheCommands();
    void aPersonIsAskedForTheCode();
    void aWrongTokenIsRefused();
    void offersAPassphraseFileWithoutAKeychain();
    void canLeaveTheAgeKeyToTheChecklist();
    void keepsTheIsoStorageOfTheCastle();
    void nobodyThere();
    void canBeStopped();
    void closesWhileItAsks();
    void completesAddresses_data();
    void completesAddresses();
    void isReachedFromEverywhere();

private:
    void openDialog();
    void look();
    void trust();
    void signIn(const QByteArray &credentials);
    template <class Widget = QWidget>
    [[nodiscard]] Widget *see(const QString &name) const
    {
        const auto found = m_window->findChildren<Widget *>(name);
        const auto it = std::ranges::find_if(found, &QWidget::isVisible);
        return it == found.cend() ? nullptr : *it;
    }
    void click(const QString &name);
    void type(const QString &name, const QString &text);
    [[nodiscard]] QString said(const QString &name) const;
    [[nodiscard]] const DocumentSession &session() const { return m_window->workspace()->session; }

    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<MainWindow> m_window;
    LabCredentials m_lab;
};

void TestProviderDialog::initTestCase()
{
    applyStyle(*qobject_cast<QApplication *>(QCoreApplication::instance()));
}

void TestProviderDialog::init()
{
    m_home = std::make_unique<QTemporaryDir>(QDir::tempPath() + u"/castello-provider-XXXXXX"_s);
    test::useUserHome(m_home->path());
    const auto lab = test::await(startLab(labFolder(), {{}, 20}, {}));
    QVERIFY2(lab.has_value(), qPrintable(lab ? QString() : lab.error().toString()));
    LabFurniture furniture;
    furniture.castle = u"mine"_s;
    furniture.hosts = {u"pve1"_s, u"pve2"_s};
    furniture.storages = {{u"tank"_s, {u"images"_s}}, {u"files"_s, {u"import"_s, u"iso"_s}}};
    furniture.bridges = {u"vmbr0"_s};
    furniture.pools = {u"mine"_s};
    QVERIFY(test::await(lab->furnish(furniture, {})).has_value());
    m_lab = test::await(lab->credentials({})).value();

    const QString keys = m_home->filePath(u"keys.age"_s);
    PassphraseKeyStore store(
        keys, [](PassphraseKeyStore::Purpose) { return Secret(kPassphrase); }, 10);
    QVERIFY(test::await(store.write(u"other"_s, Secret("x"))).has_value());
    const QString file = m_home->filePath(u"mine.castle.yaml"_s);
    QVERIFY(test::writeFile(file, newCastleText(u"mine"_s)));
    m_window = std::make_unique<MainWindow>();
    m_window->workspace()->access.setKeyStore(u"file:"_s + keys);
    m_window->resize(1440, 900);
    m_window->show();
    m_window->begin(file);
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QVERIFY(test::waitForPanels(m_window.get()));
}

void TestProviderDialog::cleanup()
{
    m_window.reset();
    test::endLab();
    m_home.reset();
}

void TestProviderDialog::click(const QString &name)
{
    QTRY_VERIFY2_WITH_TIMEOUT(see(name) && see(name)->isEnabled(), qPrintable(name), kLong);
    QTest::mouseClick(see(name), Qt::LeftButton);
}

void TestProviderDialog::type(const QString &name, const QString &text)
{
    QTRY_VERIFY2(see<QLineEdit>(name) && see(name)->isEnabled(), qPrintable(name));
    see<QLineEdit>(name)->setText(text);
}

QString TestProviderDialog::said(const QString &name) const
{
    const QWidget *widget = see(name);
    QStringList texts;
    for (const QLabel *label : widget ? widget->findChildren<QLabel *>() : QList<QLabel *>()) {
        texts.append(label->isVisible() ? label->text() : QString());
    }
    return texts.join(u'\n').trimmed();
}

void TestProviderDialog::openDialog()
{
    m_window->actionRegistry()->action(u"castle.connect"_s)->trigger();
    QTRY_VERIFY(see(u"providerDialog"_s));
    QVERIFY(see(u"providerSetup"_s)->isEnabled()); // before there is a server
}

void TestProviderDialog::look()
{
    type(u"providerAddress"_s, m_lab.url);
    click(u"providerLook"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerCertificate"_s), kLong);
}

void TestProviderDialog::trust()
{
    look();
    click(u"providerTrust"_s);
    QTRY_VERIFY(see(u"providerConnect"_s)->isEnabled());
}

void TestProviderDialog::signIn(const QByteArray &credentials)
{
    const QString text = QString::fromUtf8(credentials);
    const QString between = text.contains(u'!') ? u"="_s : u":"_s;
    see<QComboBox>(u"providerLoginKind"_s)->setCurrentIndex(between == u"=" ? 0 : 1);
    type(u"providerToken"_s, text.section(between, 0, 0));
    type(u"providerSecret"_s, text.section(between, 1));
    click(u"providerConnect"_s);
}

void TestProviderDialog::importsHostsInOneStep()
{
    openDialog();
    QVERIFY(!see(u"providerConnect"_s)->isEnabled()); // nothing secret before the certificate
    look();
    QString shown = see<QLabel>(u"providerFingerprint"_s)->text();
    QCOMPARE(shown.replace(u'\n', u':'), m_lab.fingerprint);
    QVERIFY(said(u"providerCertificate"_s).contains("Is this your Proxmox server?"_L1));
    QVERIFY(!see(u"providerConnect"_s)->isEnabled());
    click(u"providerTrust"_s);
    signIn(m_lab.token.reveal().toByteArray());
    QTRY_COMPARE_WITH_TIMEOUT(see<QListWidget>(u"providerHosts"_s)->count(), 2, kLong);
    QCOMPARE(see<QComboBox>(u"providerPool"_s)->currentText(), u"mine"_s);
    QCOMPARE(see<QComboBox>(u"providerDisks"_s)->currentText(), u"tank"_s);
    QCOMPARE(see<QComboBox>(u"providerImages"_s)->currentText(), u"files"_s);
    QTRY_VERIFY2(said(u"providerVerdict"_s).contains("the token has the required privileges"_L1),
        qPrintable(said(u"providerVerdict"_s)));
    QVERIFY(see<QCheckBox>(u"providerAuthority"_s)->isChecked());
    const QByteArray before = session().text();
    const int steps = m_window->workspace()->session.undoStack()->count();

    click(u"providerImport"_s);
    QTRY_VERIFY(see<QDialog>(u"passphraseDialog"_s)); // the key file is locked
    see<QLineEdit>(u"passphrase"_s)->setText(QString::fromLatin1(kPassphrase));
    see<QDialog>(u"passphraseDialog"_s)->accept();
    QTRY_VERIFY_WITH_TIMEOUT(!see(u"providerDialog"_s), kLong);
    const ProxmoxSettings provider = proxmoxOf(session().castle().providers.value(u"home"_s));
    QCOMPARE(provider.url, m_lab.url);
    QCOMPARE(provider.hosts, (QStringList {u"pve1"_s, u"pve2"_s}));
    QVERIFY(provider.fingerprint.isEmpty());
    QVERIFY(!provider.authority.isEmpty());
    QVERIFY(!hasErrors(session().diagnostics())
        || std::ranges::none_of(session().diagnostics(),
            [](const Diagnostic &finding) { return finding.rule.startsWith("provider"_L1); }));
    const QByteArray secret = m_lab.token.reveal().toByteArray().split('=').last();
    QVERIFY(!session().text().contains(secret));
    QVERIFY(!QGuiApplication::clipboard()->text().contains(QString::fromLatin1(secret)));
    QUndoStack *undo = m_window->workspace()->session.undoStack();
    QCOMPARE(undo->count(), steps + 1);
    QVERIFY2(undo->undoText().contains("Import 2 host"_L1), qPrintable(undo->undoText()));
    undo->undo();
    QCOMPARE(session().text(), before);
    undo->redo();

    const auto kept = std::make_shared<PassphraseKeyStore>(m_home->filePath(u"keys.age"_s),
        [](PassphraseKeyStore::Purpose) { return Secret(kPassphrase); });
    const auto login = KeptLogin::parse(*test::await(kept->read(u"proxmox"_s)).value());
    QCOMPARE(login.credentials, m_lab.token);
    QCOMPARE(login.servers, QStringList {QUrl(m_lab.url).authority()});

    // Nobody could read the castle's secrets else.
    const auto identities = test::await(readOperatorIdentities(kept));
    QVERIFY(identities && identities->size() == 1);
    QCOMPARE(session().castle().secrets.operators,
        QStringList {identities->first().recipient().toString()});
    QVERIFY(said(u"identityMessage"_s).contains("Keep a copy"_L1));
    click(u"copyIdentity"_s);
    QTRY_VERIFY_WITH_TIMEOUT(said(u"identityMessage"_s).contains("on the clipboard"_L1), kLong);
    QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(),
        identities->first().toText().reveal().toByteArray());
}

void TestProviderDialog::credentialsOfAnotherServerStayThere()
{
    const KeptLogin theirs {m_lab.token, {u"192.0.2.7:8006"_s}};
    const auto ask = [](PassphraseKeyStore::Purpose) { return Secret(kPassphrase); };
    PassphraseKeyStore store(m_home->filePath(u"keys.age"_s), ask, 10);
    QVERIFY(test::await(store.write(u"proxmox"_s, theirs.toEntry())).has_value());
    openDialog();
    trust();
    click(u"providerConnect"_s); // with what is kept
    QTRY_VERIFY(see<QDialog>(u"passphraseDialog"_s));
    see<QLineEdit>(u"passphrase"_s)->setText(QString::fromLatin1(kPassphrase));
    see<QDialog>(u"passphraseDialog"_s)->accept();
    QTRY_VERIFY_WITH_TIMEOUT(see<QMessageBox>(u"allowQuestion"_s), kLong);
    QVERIFY(see<QMessageBox>(u"allowQuestion"_s)->informativeText().contains("192.0.2.7"_L1));
    see<QMessageBox>(u"allowQuestion"_s)->reject();
    QTRY_VERIFY(!see(u"allowQuestion"_s));
    QVERIFY(!see(u"providerImport"_s)->isEnabled());
    QCOMPARE(*test::await(store.read(u"proxmox"_s)).value(), theirs.toEntry());

    click(u"providerConnect"_s);
    click(u"allowServer"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    const auto both = KeptLogin::parse(*test::await(store.read(u"proxmox"_s)).value());
    QCOMPARE(both.servers, theirs.servers + QStringList {QUrl(m_lab.url).authority()});
}

void TestProviderDialog::whatIsKeptNeedNotBeEnteredAgain()
{
    qputenv("CASTELLO_SECRET_PROXMOX", m_lab.token.reveal().toByteArray());
    m_window->workspace()->access.setKeyStore(u"environment"_s);
    openDialog();
    trust();
    click(u"providerConnect"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    see<QCheckBox>(u"providerAuthority"_s)->setChecked(false);
    see<QListWidget>(u"providerHosts"_s)->item(0)->setCheckState(Qt::Unchecked);
    click(u"providerImport"_s);
    QTRY_VERIFY_WITH_TIMEOUT(!see(u"providerDialog"_s), kLong); // nothing is written there
    QCOMPARE(
        proxmoxOf(session().castle().providers.value(u"home"_s)).fingerprint, m_lab.fingerprint);
    QCOMPARE(
        proxmoxOf(session().castle().providers.value(u"home"_s)).hosts, QStringList {u"pve2"_s});

    openDialog(); // once more: everything is known
    click(u"providerLook"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerConnect"_s)->isEnabled(), kLong);
    QVERIFY(said(u"providerCertificate"_s).contains("The castle trusts"_L1));
    click(u"providerConnect"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    QCOMPARE(see<QListWidget>(u"providerHosts"_s)->item(0)->checkState(), Qt::Unchecked);
    QCOMPARE(see<QListWidget>(u"providerHosts"_s)->item(1)->checkState(), Qt::Checked);
    qunsetenv("CASTELLO_SECRET_PROXMOX");
}

void TestProviderDialog::aCertificateThatChangedIsNotTrustedUnasked()
{
    Castle castle = session().castle();
    ProxmoxSettings provider;
    provider.url = m_lab.url;
    provider.fingerprint = u"AA:"_s.repeated(31) + u"AA"_s;
    provider.credentials = u"proxmox"_s;
    provider.pool = u"mine"_s;
    provider.diskStorage = u"tank"_s;
    provider.imageStorage = u"files"_s;
    provider.hosts = {u"pve1"_s};
    QByteArray text = session().text();
    const QString yaml
        = u"\nproviders:\n  home:\n    type: proxmox\n    url: %1\n    fingerprint: \"%2\"\n"
          u"    credentials: proxmox\n    pool: mine\n    storage: {disks: tank, images: files}\n"
          u"    bridges: {}\n    hosts: [pve1]\n"_s.arg(provider.url, provider.fingerprint);
    QVERIFY2(!text.contains("\nproviders:\n  "), text.constData());
    text.replace("providers: {}\n", "");
    m_window->workspace()->session.replaceText(text + yaml.toUtf8());
    QTRY_VERIFY2(session().castle().providers.contains(u"home"_s), session().text().constData());
    openDialog();
    click(u"providerLook"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerTrust"_s), kLong);
    QVERIFY(said(u"providerCertificate"_s).contains("not the certificate that the castle"_L1));
    QVERIFY(!see(u"providerConnect"_s)->isEnabled());
    QCOMPARE(see(u"providerTrust"_s)->window()->focusWidget(), see(u"providerFingerprint"_s));
    click(u"providerTrust"_s);
    QTRY_VERIFY(see(u"providerConnect"_s)->isEnabled());
    type(u"providerAddress"_s, m_lab.url + u"1"_s); // another server: judged anew
    QTRY_VERIFY(!see(u"providerConnect"_s)->isEnabled());
}

void TestProviderDialog::aTokenWithoutRightsIsToldTheCommands()
{
    openDialog();
    trust();
    signIn(m_lab.token.reveal().toByteArray());
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    see<QComboBox>(u"providerPool"_s)->setEditText(u"nobodys"_s);
    QTRY_VERIFY2(said(u"providerVerdict"_s).contains("/pool/nobodys"_L1),
        qPrintable(said(u"providerVerdict"_s)));
    auto *grants = see(u"providerGrants"_s);
    QVERIFY(grants);
    QTest::mouseClick(grants->findChild<QPushButton *>(u"commandsFold"_s), Qt::LeftButton);
    auto *text = grants->findChild<QPlainTextEdit *>(u"commandsText"_s);
    QTRY_VERIFY(text->isVisible());
    QVERIFY(text->toPlainText().contains("pveum acl modify /pool/nobodys"_L1));
    QTest::mouseClick(grants->findChild<QPushButton *>(u"commandsCopy"_s), Qt::LeftButton);
    QCOMPARE(QGuiApplication::clipboard()->text().trimmed(), text->toPlainText().trimmed());
    click(u"providerAgain"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    QCOMPARE(
        see<QComboBox>(u"providerPool"_s)->currentText(), u"nobodys"_s); // what was written stays
}

void TestProviderDialog::aPersonIsAskedForTheCode()
{
    const auto lab = test::await(connectToLab(labFolder(), {}));
    QVERIFY(lab.has_value());
    QVERIFY(test::await(lab->addUser({u"alice@pve"_s, Secret("open sesame"), kAppKey, {}}, {}))
            .has_value());
    openDialog();
    trust();
    signIn("alice@pve:open sesame");
    QTRY_VERIFY_WITH_TIMEOUT(see<QInputDialog>(u"codeDialog"_s), kLong);
    see<QInputDialog>(u"codeDialog"_s)->reject();
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerError"_s), kLong);
    QVERIFY(see(u"providerConnect"_s)->isEnabled());
    click(u"providerConnect"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see<QInputDialog>(u"codeDialog"_s), kLong);
    const auto status = test::await(lab->status({}));
    const qint64 now = QDateTime::fromString(status.value().time, Qt::ISODate).toSecsSinceEpoch();
    see<QInputDialog>(u"codeDialog"_s)->setTextValue(lab::oneTimeCode(kAppKey, now));
    see<QInputDialog>(u"codeDialog"_s)->accept();
    QTRY_VERIFY2_WITH_TIMEOUT(
        see(u"providerImport"_s)->isEnabled(), qPrintable(said(u"providerError"_s)), kLong);
    click(u"providerAgain"_s); // with the ticket: nobody is asked again
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerImport"_s)->isEnabled(), kLong);
    QVERIFY(!see(u"codeDialog"_s));
}

void TestProviderDialog::offersAPassphraseFileWithoutAKeychain()
{
    if (test::kIsWindows || test::kIsMac || qgetenv("DBUS_SESSION_BUS_ADDRESS") != "disabled:") {
        QSKIP("this computer may have a keychain");
    }
    m_window->workspace()->access.setKeyStore(u"keychain"_s);
    openDialog();
    trust();
    signIn(m_lab.token.reveal().toByteArray());
    click(u"providerImport"_s);
    click(u"providerKeyFile"_s);
    type(u"keyFilePath"_s, m_home->filePath(u"other-keys.age"_s));
    click(u"formAccept"_s);
    QVERIFY(see<QLabel>(u"providerSecretPlace"_s)->text().contains(u"keys.age"));
    QVERIFY(!see(u"providerError"_s));
    type(u"passphrase"_s, QString::fromLatin1(kPassphrase)); // the interrupted save goes on
    type(u"passphraseAgain"_s, QString::fromLatin1(kPassphrase));
    see<QDialog>(u"passphraseDialog"_s)->accept();
    QTRY_VERIFY_WITH_TIMEOUT(!see(u"providerDialog"_s), kLong);
    QCOMPARE(proxmoxOf(session().castle().providers.value(u"home"_s)).url, m_lab.url);
}

void TestProviderDialog::canLeaveTheAgeKeyToTheChecklist()
{
    openDialog();
    see<ConnectDialog>(u"providerDialog"_s)->makesIdentity = false;
    trust();
    signIn(m_lab.token.reveal().toByteArray());
    click(u"providerImport"_s);
    type(u"passphrase"_s, QString::fromLatin1(kPassphrase));
    see<QDialog>(u"passphraseDialog"_s)->accept();
    QTRY_VERIFY_WITH_TIMEOUT(!see(u"providerDialog"_s), kLong);
    QCOMPARE(proxmoxOf(session().castle().providers.value(u"home"_s)).url, m_lab.url);
    QCOMPARE(session().castle().secrets.operators, QStringList());
}

void TestProviderDialog::keepsTheIsoStorageOfTheCastle()
{
    ProviderSurvey survey;
    survey.view.release = {u"9.2.11"_s, u"9.2"_s};
    survey.view.hosts = {{u"pve1"_s, true}};
    survey.view.storages[u"pve1"_s]
        = {{u"files"_s, u"dir"_s, {u"import"_s}, true}, {u"isos"_s, u"dir"_s, {u"iso"_s}, true}};
    ProxmoxSettings provider;
    provider.imageStorage = u"isos"_s;
    OfferBox box;
    box.setWish(provider, {u"pve1"_s}, {});
    box.showSurvey(survey);
    box.writeTo(&provider);
    QCOMPARE(provider.imageStorage, u"isos"_s);
}

void TestProviderDialog::aWrongTokenIsRefused()
{
    openDialog();
    trust();
    signIn("castello@pve!app=wrong");
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerError"_s), kLong);
    QVERIFY2(said(u"providerError"_s).contains("token was refused"_L1),
        qPrintable(said(u"providerError"_s)));
    QVERIFY(!said(u"providerError"_s).contains("wrong"_L1));
    QVERIFY(!see(u"providerImport"_s)->isEnabled());
    QVERIFY(see(u"providerConnect"_s)->isEnabled());
}

void TestProviderDialog::nobodyThere()
{
    openDialog();
    type(u"providerAddress"_s, u"127.0.0.1:1"_s);
    click(u"providerLook"_s);
    QTRY_VERIFY_WITH_TIMEOUT(see(u"providerError"_s), kLong);
    QVERIFY(said(u"providerError"_s).contains("could not be reached"_L1));
    type(u"providerAddress"_s, u"not an address"_s);
    click(u"providerLook"_s);
    QTRY_VERIFY(said(u"providerError"_s).contains("not a valid address"_L1));
}

void TestProviderDialog::canBeStopped()
{
    QTcpServer mute; // takes the connection, never speaks TLS
    QVERIFY(mute.listen(QHostAddress::LocalHost));
    openDialog();
    type(u"providerAddress"_s, u"127.0.0.1:%1"_s.arg(mute.serverPort()));
    click(u"providerLook"_s);
    click(u"providerStop"_s);
    QTRY_VERIFY(!see(u"providerStop"_s));
    QVERIFY(!see(u"providerError"_s)); // it was wanted
    QVERIFY(see(u"providerLook"_s)->isEnabled());
}

void TestProviderDialog::closesWhileItAsks()
{
    QTcpServer mute;
    QVERIFY(mute.listen(QHostAddress::LocalHost));
    openDialog();
    type(u"providerAddress"_s, u"127.0.0.1:%1"_s.arg(mute.serverPort()));
    click(u"providerLook"_s);
    QTRY_VERIFY(see(u"providerStop"_s));
    QTest::keyClick(see(u"providerDialog"_s), Qt::Key_Escape);
    QTRY_VERIFY(!see(u"providerDialog"_s));
    QVERIFY(session().castle().providers.isEmpty());
}

void TestProviderDialog::completesAddresses_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("url"); ///< empty = refused
    QTest::newRow("address") << u" 192.168.1.10 "_s << u"https://192.168.1.10:8006"_s;
    QTest::newRow("name and port") << u"pve.lan:443"_s << u"https://pve.lan:443"_s;
    QTest::newRow("from the browser")
        << u"https://pve.lan:8006/#v1:0:=node%2Fpve:4"_s << u"https://pve.lan:8006"_s;
    QTest::newRow("plain HTTP") << u"http://pve.lan"_s << u"https://pve.lan:8006"_s;
    QTest::newRow("IPv6") << u"https://[fd00::1]:8006/"_s << u"https://[fd00::1]:8006"_s;
    QTest::newRow("with a password") << u"https://root:pw@pve"_s << QString();
    QTest::newRow("words") << u"my server"_s << QString();
    QTest::newRow("nothing") << QString() << QString();
}

void TestProviderDialog::completesAddresses()
{
    QFETCH(QString, typed);
    QTEST(providerUrl(typed).toString(), "url");
}

void TestProviderDialog::isReachedFromEverywhere()
{
    m_window->resize(1440, 900); // wide enough for both targets
    click(u"targetReal"_s);
    click(u"setup.provider.connect"_s);
    QTRY_VERIFY(see(u"providerDialog"_s));
    see<QDialog>(u"providerDialog"_s)->reject();
    QTRY_VERIFY(!see(u"providerDialog"_s));
    QVERIFY(m_window->workspace()->access.obstacleAt(Place::Providers).contains("Castle menu"_L1));
}

QTEST_MAIN(TestProviderDialog)

} // namespace tst_providerdialog

#include "tst_providerdialog.moc"
