// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/sidebarrail.h"
#include "app/run/setupstatus.h"
#include "backends/async/clock.h"
#include "backends/lab/client/labaddressmap.h"
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/lab/furniture.h"
#include "tests/acceptance/window/windowuser.h"
#include "tests/support/await.h"
#include "tests/support/cutlabels.h"
#include "tests/support/gitserver.h"
#include "tests/support/says.h"

#include <QAction>
#include <QByteArrayList>
#include <QClipboard>
#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QObject>
#include <QProcess>
#include <QQuickWidget>
#include <QTcpServer>
#include <QTest>
#include <QToolButton>
#include <QUrl>

#include <atomic>

namespace tst_realtarget {

using namespace castello;
using namespace Qt::StringLiterals;

using namespace castello::test;

constexpr double kSpeed = 60;
const QString kPassphrase = u"correct horse battery"_s;
const QString kBucketSecret = u"bucket-secret-7f3a91"_s;

/// Leads the castle's addresses to the lab. It refuses every other address but loopback.
class RoutesToLab : public AddressMap
{
public:
    explicit RoutesToLab(const LabClient &lab)
        : m_lab(lab)
    {
        m_router.listen(QHostAddress::LocalHost);
    }

    Async<SocketAddress> resolve(SocketAddress address, std::stop_token stop) const override
    {
        if (hasRouter && address.host == u"192.168.1.1") {
            address = {u"127.0.0.1"_s, m_router.serverPort()};
        }
        if (address.port == blockedPort) {
            address = {u"127.0.0.1"_s, 1};
        }
        return address.host == u"127.0.0.1" ? m_direct.resolve(address, stop)
                                            : m_lab.resolve(address, stop);
    }

    bool hasRouter = false;
    std::atomic<int> blockedPort = 0;

private:
    QTcpServer m_router;
    LabAddressMap m_lab;
    DirectAddressMap m_direct;
};

/// Keeps pace with the simulated servers, which run faster than real time.
class LabTime : public SystemClock
{
public:
    explicit LabTime(const QDateTime &time)
        : SystemClock(kSpeed)
        , m_ahead(std::chrono::milliseconds(time.toMSecsSinceEpoch())
              - SystemClock::now().time_since_epoch())
    { }

    std::chrono::system_clock::time_point now() const override
    {
        return SystemClock::now() + m_ahead;
    }

private:
    std::chrono::system_clock::duration m_ahead;
};

/// The three-host example at the real target, from an empty key store, by input events alone. The
/// servers are the lab's and a real OpenSSH. The set-up uses the keyboard, and the rest the mouse.
class TestRealTarget : public QObject
{
    Q_OBJECT

    std::optional<WindowUser> m_user;
    GitServer m_git;
    LabCredentials m_lab;
    std::shared_ptr<RoutesToLab> m_routes;
    bool m_hasFailed = false;

    [[nodiscard]] Workspace &workspace() { return *m_user->window().workspace(); }

    void waitForChecks()
    {
        const SetupStatus *status = m_user->window().findChild<Workbench *>()->setupStatus();
        m_user->waitUntil(u"checks"_s, [status] { return !status->isChecking(); });
        QCOMPARE(cutLabelsIn(&m_user->window()).join(u'|'), QString());
    }
    void fix(const QString &name)
    {
        m_user->waitUntil(name, [&] { return m_user->see(u"setup."_s + name); });
        waitForChecks();
        m_user->press(u"setup."_s + name);
    }
    void expect(const QString &topic, const QString &state)
    {
        m_user->waitForText(u"setupState."_s + topic, state);
        waitForChecks();
    }
    void expectWithoutImageFactory(const QString &state)
    {
        m_routes->blockedPort = QUrl(m_lab.factoryUrl).port();
        m_user->press(u"setupCheck"_s);
        expect(u"image"_s, state);
        CASTELLO_SAYS(m_user->see(u"setup.image.again"_s)->accessibleDescription(), u"127.0.0.1");
        m_routes->blockedPort = 0;
        fix(u"image.again"_s);
        m_user->waitUntil(
            u"the image step"_s, [&] { return !m_user->see(u"setup.image.again"_s); });
        waitForChecks();
    }
    void confirmAndWait(RunReport::Kind end)
    {
        QCOMPARE(cutLabelsIn(&m_user->window()).join(u'|'), QString());
        m_user->press(u"consentGo"_s);
        m_user->waitUntil(u"the end of the run"_s, [&] { return m_user->hasEnded(end); });
    }
    /// The names of the Longhorn volumes in the list that the last run or backup wrote.
    [[nodiscard]] QStringList listedVolumes() const
    {
        return QString::fromUtf8(contentOf(m_git.path(u"castle/bootstrap/volumes.yaml"_s)))
            .split(u'\n')
            .filter(u"volume: ");
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (GitServer::program().isEmpty()) {
            QSKIP("there is no sshd");
        }
        m_user.emplace();
        m_git.start();
        QVERIFY(QFile::remove(m_git.path(u".ssh/known_hosts"_s)));
        QCOMPARE(
            QProcess::execute(u"git"_s,
                {u"init"_s, u"-q"_s, u"--bare"_s, u"-bmain"_s, m_git.path(u"remote.git-infra"_s)}),
            0);
        const LabClient lab = await(startLab(labFolder(), {{}, kSpeed}, {})).value();
        QVERIFY(await(lab.furnish(furnitureFor(workspace().session.castle()), {})));
        m_lab = await(lab.credentials({})).value();
        const QString forFlux = labRepositoryPath(labFolder() + u"/git"_s, m_git.url());
        QVERIFY(QDir().mkpath(QFileInfo(forFlux).path())
            && QFile::link(m_git.path(u"remote.git"_s), forFlux));
        QVERIFY(QDir().mkpath(m_git.path(u"castle"_s)));
        const QDateTime time = QDateTime::fromString(await(lab.status({}))->time, Qt::ISODate);
        m_routes = std::make_shared<RoutesToLab>(lab);
        workspace().access.environment
            = {m_routes, std::make_shared<LabTime>(time), std::chrono::hours(1)};
    }
    void init() { QVERIFY2(!m_hasFailed, "an earlier step failed"); }
    void cleanup() { m_hasFailed |= QTest::currentTestFailed(); }
    void cleanupTestCase() { m_user.reset(); }

    /// Git does not use the routes, so its URLs must lead to loopback before the first check.
    void namesItsOwnServers()
    {
        m_user->press(u"mode.code"_s);
        m_user->waitForText(u"textEditor"_s, u"homelab"_s);
        QString text = m_user->textOf(u"textEditor"_s);
        text.replace(u"ssh://git@github.com/you/homelab-infra"_s, m_git.url() + u"-typo"_s)
            .replace(u"ssh://git@github.com/you/homelab"_s, m_git.url())
            .replace(u"\"nfs://nas.example.com:/backups/homelab\""_s,
                u"'s3://castles@garage/homelab/', endpoint: 'https://s3.lan'"_s);
        text
            += u"sources: {imageFactory: '%1', fluxReleases: '%1/flux', authorities: {'%2': '%3'}}\n"_s
                   .arg(m_lab.factoryUrl,
                       QUrl(m_lab.factoryUrl).authority(),
                       QString::fromLatin1(m_lab.authority.simplified()));
        QGuiApplication::clipboard()->setText(text);
        QTest::keyClick(m_user->see(u"textEditor"_s), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(m_user->see(u"textEditor"_s), Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(m_user->errorCount(), 0);
        QVERIFY(!workspace().session.text().contains("github.com"));
    }

    void createsAKeyStoreAndAnAgeKey()
    {
        m_user->press(u"targetReal"_s);
        m_user->usesKeyboard = true;
        fix(u"file.save"_s);
        m_user->choosePath(m_git.path(u"castle/homelab.castle.yaml"_s));
        fix(u"store.file"_s); // there is no keychain here
        m_user->press(u"formAccept"_s);
        fix(u"age.create"_s);
        m_user->fill(u"passphrase"_s, kPassphrase);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"formError"_s, u"differ"_s);
        m_user->fill(u"passphraseAgain"_s, kPassphrase);
        m_user->press(u"formAccept"_s);
        fix(u"age.backUp"_s);
        m_user->choosePath(m_git.path(u"backup.agekey"_s));
        expect(u"age"_s, u"Ready"_s);
        QTRY_COMPARE(m_user->window().focusWidget()->objectName(), u"setup.workloads.trust"_s);
    }

    void connectsToTheServer()
    {
        fix(u"provider.connect"_s);
        m_user->fill(u"providerAddress"_s, m_lab.url);
        m_user->press(u"providerLook"_s);
        m_user->press(u"providerTrust"_s);
        m_user->fill(u"providerSecret"_s, QString::fromUtf8(m_lab.token.reveal()));
        m_user->press(u"providerConnect"_s);
        m_user->press(u"providerImport"_s);
        m_user->waitUntil(u"the scan"_s, [this] { return m_user->see(u"setup.addresses.edit"_s); });
        expect(u"addresses"_s, u"Could not check"_s); // the gateway is silent
        m_routes->hasRouter = true;
        fix(u"addresses.again"_s);
        expect(u"addresses"_s, u"Ready"_s);
        CASTELLO_SAYS(m_user->see(u"setup.addresses.again"_s)->accessibleDescription(),
            u"192.168.1.150-192.168.1.153, 192.168.1.161-192.168.1.165, 192.168.1.240-");
        CASTELLO_SAYS(
            m_user->see(u"setup.addresses.edit"_s)->accessibleDescription(), u"must carry VLAN 20");
        CASTELLO_SAYS(m_user->see(u"setup.addresses.edit"_s)->accessibleDescription(),
            u"Longhorn does not use that network");
        fix(u"addresses.edit"_s);
        QCOMPARE(workspace().selection.current(), u"networks.storage"_s);
        m_user->press(u"inspectCastle"_s);
        m_user->press(u"openSetup"_s);
    }

    void aDeployWithoutAnImageNeedsTheImageFactory() { expectWithoutImageFactory(u"Failed"_s); }

    void setsUpGit()
    {
        QProcess keygen;
        keygen.start(u"ssh-keygen"_s, {u"-lf"_s, m_git.path(u"host.pub"_s)});
        QVERIFY(keygen.waitForFinished());
        fix(u"workloads.trust"_s);
        m_user->waitForText(
            u"trustGitServerQuestion"_s, QString::fromUtf8(keygen.readAll().split(' ').at(1)));
        m_user->press(u"trustGitServer"_s);
        expect(u"git"_s, u"Failed"_s);
        fix(u"infrastructure.url"_s);
        m_user->fill(u"repositoryUrl"_s, u"ssh://git@127.0.0.1:1/castle"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitUntil(u"the failed test"_s, [this] {
            const QWidget *again = m_user->see(u"setup.infrastructure.again"_s);
            return again != nullptr
                && again->accessibleDescription().contains(u"cannot be reached");
        });
        fix(u"infrastructure.url"_s);
        m_user->fill(u"repositoryUrl"_s, m_git.url() + u"-infra"_s);
        m_user->press(u"formAccept"_s);
        expect(u"git"_s, u"Ready"_s);

        fix(u"deployKey.create"_s);
        fix(u"deployKey.copy"_s);
        expect(u"deployKey"_s, u"To do"_s); // although the server accepts the user's own key
        CASTELLO_SAYS(m_user->see(u"setup.deployKey.again"_s)->accessibleDescription(),
            u"the server denied access");
        QVERIFY(m_git.allow(QGuiApplication::clipboard()->text().toUtf8()));
        fix(u"deployKey.again"_s);
        expect(u"deployKey"_s, u"Ready"_s);
    }

    void entersTheBucketKeys()
    {
        fix(u"backups.enter"_s);
        m_user->fill(u"secretUser"_s, u"bucket-id"_s);
        m_user->fill(u"secretValue"_s, kBucketSecret);
        m_user->press(u"formAccept"_s);
        expect(u"secrets"_s, u"Ready"_s);
        m_user->waitForText(u"setupProgress"_s, u"9 of 9 ready"_s);
        QVERIFY(!workspace().session.isModified());
        QVERIFY(m_user->see(u"setupDeploy"_s));
    }

    void deploys()
    {
        m_user->usesKeyboard = false;
        m_user->press(u"deployButton"_s);
        m_user->waitForText(u"consentDialog"_s, u"wiki.example.org"_s);
        confirmAndWait(RunReport::Kind::Deployed);
        QCOMPARE(workspace().access.place(), Place::Providers);
        QVERIFY(m_user->canvas()->isVisible());
    }

    void anUploadedImageMayReplaceTheImageFactory()
    {
        m_user->press(u"openSetup"_s);
        expectWithoutImageFactory(u"with a warning"_s);
        m_user->press(u"setupBack"_s);
    }

    void upgrades()
    {
        QAction openSetup;
        const SidebarRail rail(
            m_user->window().findChild<Workbench *>()->setupStatus(), &openSetup);
        m_user->fill(u"field.talos"_s, u"v1.14.0"_s);
        m_user->key(Qt::Key_S, Qt::ControlModifier);
        m_user->waitForText(u"setupSummary"_s, u"Last check: 9 of 9 ready"_s);
        CASTELLO_SAYS(rail.findChild<QToolButton *>(u"rail.setup"_s)->text(), u"9 of 9");
        m_user->press(u"deployButton"_s);
        m_user->waitForText(u"impact.reboots"_s, u"8 node"_s);
        confirmAndWait(RunReport::Kind::Deployed);
        QCOMPARE(std::ranges::count(workspace().live.world().value().world.machines,
                     u"v1.14.0"_s,
                     &ObservedMachine::talosVersion),
            8);
    }

    void backsUp()
    {
        m_user->press(u"mode.operate"_s);
        m_user->press(u"backUpNow"_s);
        QCOMPARE(m_user->window().focusWidget()->accessibleName(), u"Backups"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"Backed up 1 of 1"_s);
        m_user->waitForText(u"backupAge"_s, u"Last backup"_s);
    }

    void destroysAndDeploysWithItsData()
    {
        const QStringList volumes = listedVolumes();
        QCOMPARE(volumes.size(), 1);
        m_user->press(u"destroyButton"_s);
        m_user->fill(u"consentName"_s, u"homelab"_s);
        confirmAndWait(RunReport::Kind::Destroyed);
        m_user->press(u"deployButton"_s);
        m_user->waitForText(u"consentVolumes"_s, u"restored"_s);
        confirmAndWait(RunReport::Kind::Deployed);
        QCOMPARE(listedVolumes(), volumes); // an empty volume would have a new name
    }

    void wroteNoSecretInPlaintext()
    {
        const QByteArrayList secrets {kPassphrase.toUtf8(),
            kBucketSecret.toUtf8(),
            m_lab.token.reveal().toByteArray().split('=').last(),
            contentOf(m_git.path(u"backup.agekey"_s)).trimmed()};
        for (const QString &folder : {m_git.path({}), qEnvironmentVariable("CASTELLO_HOME")}) {
            for (QDirIterator it(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
                it.hasNext();) {
                const QByteArray content = it.next().endsWith(u"backup.agekey")
                    ? QByteArray()
                    : contentOf(it.filePath());
                for (const QByteArray &secret : secrets) {
                    QVERIFY2(!content.contains(secret) && !content.contains(secret.toBase64()),
                        qPrintable(it.filePath()));
                }
            }
        }
    }
};

QTEST_MAIN(TestRealTarget)

} // namespace tst_realtarget

#include "tst_realtarget.moc"
