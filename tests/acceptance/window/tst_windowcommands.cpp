// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/labcontrol.h"
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/passphrasekeystore.h"
#include "model/document/castledocument.h"
#include "tests/acceptance/window/windowuser.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"

#include <QClipboard>
#include <QDialog>
#include <QDir>
#include <QFile>
#include <QGuiApplication>
#include <QJsonArray>
#include <QObject>
#include <QTest>

namespace tst_windowcommands {

using namespace castello;
using namespace Qt::StringLiterals;

using namespace castello::test;

/// The commands that the window shares with the command line, found with Ctrl+K, on one cluster in
/// the lab.
class TestWindowCommands : public QObject
{
    Q_OBJECT

    std::optional<WindowUser> m_user;

    [[nodiscard]] Workspace &workspace() { return *m_user->window().workspace(); }
    [[nodiscard]] static LabClient lab() { return await(connectToLab(labFolder(), {})).value(); }
    [[nodiscard]] static QString home(const QString &name) { return QDir::home().filePath(name); }
    void deploy()
    {
        m_user->press(u"deployButton"_s);
        m_user->press(u"consentGo"_s);
        m_user->waitUntil(
            u"deployed"_s, [this] { return m_user->hasEnded(RunReport::Kind::Deployed); });
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_user.emplace();
        const QString file = home(u"a.castle.yaml"_s);
        QVERIFY(writeFile(file,
            sampleCastleText()
                .replace("count: 3", "count: 1")
                .replace("replicas: 3", "replicas: 1")
                .replace("\nproviders:\n",
                    "\nproviders:\n  cloud: {type: aws, region: eu-central-1}\n")));
        QVERIFY(m_user->window().openFile(file));
        deploy();
    }
    void cleanup()
    {
        for (QDialog *dialog : m_user->window().findChildren<QDialog *>()) {
            dialog->close();
        }
        while (m_user->see(u"closeMessage"_s) != nullptr) {
            m_user->click(u"closeMessage"_s);
        }
    }
    void cleanupTestCase() { m_user.reset(); }

    void savesAllFiles()
    {
        m_user->command(u"save all"_s);
        m_user->choosePath(QDir::homePath());
        m_user->waitForText(u"exportMessage"_s, u"The generated files are in"_s);
        QVERIFY(contentOf(home(u"generated-lab/infrastructure/talos/machines/worker-1.sops.yaml"_s))
                .contains("ENC["));
    }

    void savesTheTalosconfig()
    {
        m_user->command(u"talosconfig"_s);
        m_user->choosePath(home(u"talosconfig"_s));
        m_user->waitForText(u"exportMessage"_s, u"Only you"_s);
        QVERIFY(contentOf(home(u"talosconfig"_s)).contains("contexts:"));
        QVERIFY(test::isPrivateFile(home(u"talosconfig"_s)));
    }

    void showsTheReportBeforeSavingIt()
    {
        m_user->command(u"create a bug"_s);
        m_user->waitForText(u"formText"_s, u"worker-1"_s);
        m_user->press(u"formAccept"_s);
        m_user->choosePath(home(u"report.tar.gz"_s));
        QVERIFY(contentOf(home(u"report.tar.gz"_s)).startsWith("\x1f\x8b"));
    }

    void examinesTheRepository()
    {
        m_user->command(u"flux doctor"_s);
        m_user->waitForText(u"doctorDialog"_s, u"1 HelmRelease"_s);
    }

    void listsImages()
    {
        m_user->command(u"talos images"_s);
        m_user->waitForText(u"formText"_s, u"in use by this castle"_s);
        QVERIFY(!m_user->see(u"pruneImages"_s)->isEnabled());
    }

    void runsUpkeep()
    {
        m_user->command(u"upkeep"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"No scheduled maintenance is due"_s);
    }

    void managesTheKeyStore()
    {
        PassphraseKeyStore store(home(u"keys.age"_s), [](auto) { return Secret("phrase"); }, 10);
        QVERIFY(await(store.write(u"old"_s, Secret("x"))));
        workspace().access.setKeyStore(u"file:"_s + home(u"keys.age"_s));
        m_user->command(u"secret remove"_s);
        m_user->fill(u"secretEntry"_s, u"AGE-operator"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"formError"_s, u"your age key"_s);
        m_user->fill(u"secretEntry"_s, u"old"_s);
        m_user->press(u"formAccept"_s);
        m_user->fill(u"passphrase"_s, u"phrase"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"secretMessage"_s, u"no longer"_s);

        m_user->command(u"connect to aws"_s);
        m_user->press(u"awsPolicy"_s);
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"ec2:RunInstances"));
        m_user->fill(u"awsKeyId"_s, QString(20, u'A'));
        m_user->fill(u"awsSecret"_s, QString(40, u'b'));
        m_user->press(u"formAccept"_s);
        m_user->waitUntil(u"saved"_s, [this] {
            return workspace().session.text().contains("credentials: aws-tazlab-cloud");
        });
        QVERIFY(!await(store.read(u"old"_s)).value());
        QCOMPARE(KeptLogin::parse(await(store.read(u"aws-tazlab-cloud"_s))->value()).servers,
            QStringList {u"amazonaws.com:443"_s});
    }

    void refusesToRecoverAHealthyEtcd()
    {
        m_user->command(u"recover etcd"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"has quorum and needs no recovery"_s);
        QVERIFY(!m_user->see(u"recoverDialog"_s));
    }

    void recoversALostEtcd()
    {
        m_user->command(u"back up etcd"_s);
        m_user->waitForText(u"snapshotMessage"_s, u"saved"_s);
        const QJsonArray vms {u"400"_s};
        QVERIFY(await(askLab(labSocketPath(labFolder()),
            {{u"request"_s, u"drill"_s}, {u"kind"_s, u"lost-etcd"_s}, {u"vms"_s, vms}},
            {})));
        // The quorum is already lost while the machine reboots, but recovery needs its answer.
        m_user->waitUntil(u"the control plane is back without etcd"_s, [this] {
            return std::ranges::any_of(
                workspace().monitor.health()->troubles(), [](const HealthItem &item) {
                    return item.name == u"controlplane-1/etcd" && item.reason == u"Preparing";
                });
        });
        m_user->command(u"recover etcd"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"formError"_s, u"does not match"_s);
        m_user->fill(u"recoverName"_s, u"tazlab"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"etcd is recovered"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"one at a time: worker-1"_s);
    }

    void movesToTheCloud()
    {
        QVERIFY(await(lab().cloneVm(400, 450, u"copy"_s, {}))); // stays, and is adopted next
        m_user->command(u"move to another"_s);
        m_user->press(u"formAccept"_s);
        m_user->waitForText(u"impact.cost"_s, u"a month"_s);
        m_user->press(u"consentGo"_s);
        m_user->waitForText(
            u"moveMessage"_s, u"now runs on the new provider, under the name tazlab-cloud"_s);
        const LabStatus status = await(lab().status({})).value();
        QVERIFY(!std::ranges::contains(status.vms, 400, &LabVm::vmid));
        QVERIFY(!status.aws.isEmpty());
    }

    void adoptsAVm()
    {
        m_user->waitUntil(u"no machines"_s, [this] {
            return workspace().live.world() && workspace().live.world()->ownership.ours.isEmpty();
        });
        m_user->command(u"adopt"_s);
        m_user->fill(u"adoptVm"_s, u"450"_s);
        m_user->press(u"formAccept"_s);
        m_user->press(u"adoptGo"_s);
        m_user->waitForText(u"maintenanceMessage"_s, u"VM 450 is now machine controlplane-1"_s);
    }
};

QTEST_MAIN(TestWindowCommands)

} // namespace tst_windowcommands

#include "tst_windowcommands.moc"
