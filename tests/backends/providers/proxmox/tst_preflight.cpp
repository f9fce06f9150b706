// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/site.h"
#include "backends/engine/preflight/secretscheck.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/providerview.h"
#include "backends/secrets/keystores/environmentkeystore.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/memorykeystore.h"
#include "tests/support/sample.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace tst_preflight {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kTebibyte = 1024LL * 1024 * 1024 * 1024;

ProxmoxStorage storage(const QString &name, const QStringList &content)
{
    return {name, u"dir"_s, content, true, 8 * kTebibyte, 10 * kTebibyte};
}

const QString kToken = u"castello@pve!app"_s;

ProxmoxHost host(const QString &name)
{
    return {name, true, 16, Mebibytes::fromGibibytes(64), Mebibytes::fromGibibytes(4)};
}

QMap<QString, bool> spreading(const QStringList &privileges)
{
    QMap<QString, bool> rights;
    for (const QString &privilege : privileges) {
        rights.insert(privilege, true);
    }
    return rights;
}

/// A provider that can take the sample, with exactly the rights that it needs.
ProviderView goodProvider()
{
    ProviderView view;
    view.token = kToken;
    view.release = {u"9.2.11"_s, u"9.2"_s};
    for (const RequiredRight &right : requiredRights(CastleBuilder().castle(), u"home"_s)) {
        view.permissions.insert(right.path, spreading(right.privileges));
    }
    view.hosts = {host(u"pve"_s), host(u"pve2"_s)};
    view.storages = {{u"pve"_s,
        {storage(u"local"_s, {u"import"_s, u"iso"_s}), storage(u"local-lvm"_s, {u"images"_s})}}};
    view.bridges = {{u"pve"_s, {u"vmbr0"_s}}};
    view.processorFlags
        = {{u"pve"_s, u"aes cx16 fpu lahf_lm popcnt sse4_1 sse4_2 ssse3"_s.split(u' ')}};
    return view;
}

QList<Diagnostic> judged(const ProviderView &view)
{
    const Castle castle = CastleBuilder().castle();
    return judgeProvider(castle, u"home"_s, machinesOf(castle), view);
}

} // namespace

using Spoil = std::function<void(ProviderView &)>;

class TestPreflight : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void castlesShareNoSecrets();
    void aGoodProviderHasNoFindings();
    void rightsCountAsTheServerCounts();
    void commandsGiveTokenAndUserTheRights();
    void commandsAreQuoted();
    void rolesOfOneNameAreTheSame();
    void vnetsHaveTheirZone();
    void oneStorageForBothIsOneRight();
    void commandsForOneStorageSayTheSame_data();
    void commandsForOneStorageSayTheSame();
    void saysWhyTalosIsInstalled();
    void anImportThatIsAskedForMustBePossible();
    void findsWhatIsMissing_data();
    void findsWhatIsMissing();
    void secretsNeedAnOperatorWhoIsHere();
};

void TestPreflight::aGoodProviderHasNoFindings()
{
    const auto findings = judged(goodProvider());
    QVERIFY2(
        findings.isEmpty(), qPrintable(findings.isEmpty() ? QString() : findings.first().summary));
}

void TestPreflight::rightsCountAsTheServerCounts()
{
    ProviderView view = goodProvider();
    const auto onHost = view.permissions.take(u"/nodes/pve"_s);
    QCOMPARE(judged(view).size(), 1);
    view.permissions.insert(u"/nodes/pv"_s, onHost); // not the beginning of a name
    QCOMPARE(judged(view).size(), 1);
    view.permissions.insert(u"/"_s, onHost);
    QVERIFY(judged(view).isEmpty());
    view.permissions.insert(u"/nodes"_s, spreading({u"Sys.Audit"_s})); // replaces what is above
    QCOMPARE(judged(view).size(), 1);
    view.permissions[u"/nodes"_s] = {{u"Sys.Audit"_s, true}, {u"Sys.AccessNetwork"_s, false}};
    QCOMPARE(judged(view).size(), 1); // only there, not below
    view.permissions[u"/nodes"_s] = onHost;
    QVERIFY(judged(view).isEmpty());
}

void TestPreflight::commandsGiveTokenAndUserTheRights()
{
    const QStringList commands
        = grantCommands(requiredRights(CastleBuilder().castle(), u"home"_s), u"castello@pve!app"_s);
    QVERIFY(commands.contains(
        u"pveum role add CastelloNetwork --privs \"SDN.Use\" || pveum role modify "
        u"CastelloNetwork --privs \"SDN.Use\""_s));
    QVERIFY(commands.contains(u"pveum acl modify /pool/tazlab --users castello@pve --tokens "
                              u"'castello@pve!app' --roles CastelloVm"_s));
    QCOMPARE(commands.size(), 5 + 5);
    const QStringList others
        = grantCommands(requiredRights(CastleBuilder().castle(), u"home"_s), u"tom@pam!x"_s);
    QCOMPARE(others.size(), 5 + 5);
    QVERIFY2(!others.join(u'\n').contains("--users"_L1), qPrintable(others.join(u'\n')));
}

void TestPreflight::commandsAreQuoted()
{
    Castle castle = CastleBuilder().castle();
    ProxmoxSettings &home = proxmoxOf(castle.providers[u"home"_s]);
    home.pool = u"a; reboot"_s;
    home.diskStorage = u"$(reboot)"_s;
    home.imageStorage = u"it's"_s;
    home.bridges = {{u"lan"_s, u"x\nreboot"_s}};
    const QString commands = setupCommands(home, {u"`reboot`"_s}, u"a@pve!b"_s).join(u'\n');
    for (const QString &quoted : {u"pveum pool add 'a; reboot'\n"_s,
             u"modify '/pool/a; reboot' "_s,
             u"modify '/storage/$(reboot)' "_s,
             u"modify '/storage/it'\\''s' "_s,
             u"modify '/sdn/zones/localnetwork/x reboot' "_s,
             u"modify '/nodes/`reboot`' "_s}) {
        QVERIFY2(commands.contains(quoted), qPrintable(quoted + u" in\n"_s + commands));
    }
}

void TestPreflight::rolesOfOneNameAreTheSame()
{
    Castle cloned = CastleBuilder().castle();
    proxmoxOf(cloned.providers[u"home"_s]).templateVm = u"talos"_s;
    Castle oneStorage = CastleBuilder().castle();
    proxmoxOf(oneStorage.providers[u"home"_s]).imageStorage = u"local-lvm"_s;
    QMap<QString, QStringList> roles;
    for (const Castle &castle : {CastleBuilder().castle(), cloned, oneStorage}) {
        for (const RequiredRight &right : requiredRights(castle, u"home"_s)) {
            QCOMPARE(roles.value(right.role, right.privileges), right.privileges);
            roles.insert(right.role, right.privileges);
        }
    }
}

void TestPreflight::vnetsHaveTheirZone()
{
    Castle castle = CastleBuilder().castle();
    proxmoxOf(castle.providers[u"home"_s]).bridges = {{u"lan"_s, u"blue"_s}};
    const auto judge = [&castle](const ProviderView &view) {
        return judgeProvider(castle, u"home"_s, machinesOf(castle), view);
    };
    ProviderView view = goodProvider();
    view.bridges[u"pve"_s] = {u"blue"_s};
    QVERIFY(judge(view).isEmpty()); // listed, and nobody may audit it: so it may be used
    view.vnets = {{u"blue"_s, u"office"_s}};
    QCOMPARE(judge(view).size(), 1);
    QVERIFY(judge(view).first().detail.contains("modify /sdn/zones/office/blue "_L1));
    view.permissions.insert(u"/sdn/zones/office"_s, spreading({u"SDN.Use"_s}));
    QVERIFY(judge(view).isEmpty());
    view.bridges[u"pve"_s].clear();
    QCOMPARE(judge(view).size(), 1);
    QCOMPARE(judge(view).first().rule, u"preflight-bridge"_s);
}

void TestPreflight::oneStorageForBothIsOneRight()
{
    Castle castle = CastleBuilder().castle();
    proxmoxOf(castle.providers[u"home"_s]).imageStorage = u"local-lvm"_s;
    const auto rights = requiredRights(castle, u"home"_s);
    const auto at = std::ranges::find(rights, u"/storage/local-lvm"_s, &RequiredRight::path);
    QVERIFY(at != rights.end());
    QCOMPARE(at->privileges,
        (QStringList {
            u"Datastore.AllocateSpace"_s, u"Datastore.AllocateTemplate"_s, u"Datastore.Audit"_s}));
    QCOMPARE(rights.size(), 4);
}

void TestPreflight::commandsForOneStorageSayTheSame_data()
{
    QTest::addColumn<QStringList>("content");
    QTest::addColumn<QString>("allowed");
    QTest::newRow("neither") << QStringList {u"rootdir"_s, u"snippets"_s}
                             << u"rootdir,snippets,images,import"_s;
    QTest::newRow("ISOs only") << QStringList {u"iso"_s} << u"iso,images,import"_s;
    QTest::newRow("nothing") << QStringList {u"none"_s} << u"images,import"_s;
}

void TestPreflight::commandsForOneStorageSayTheSame()
{
    QFETCH(QStringList, content);
    Castle castle = CastleBuilder().castle();
    proxmoxOf(castle.providers[u"home"_s]).diskStorage = u"local"_s;
    ProviderView view = goodProvider();
    view.permissions.insert(u"/storage/local"_s,
        spreading(
            {u"Datastore.AllocateSpace"_s, u"Datastore.AllocateTemplate"_s, u"Datastore.Audit"_s}));
    view.storages[u"pve"_s].first().content = content;
    static const QRegularExpression command(u"pvesm set local --content ([a-z,]+)"_s);
    QStringList allowed;
    for (const Diagnostic &finding : judgeProvider(castle, u"home"_s, machinesOf(castle), view)) {
        if (const auto match = command.match(finding.detail); match.hasMatch()) {
            allowed.append(match.captured(1));
        }
    }
    QCOMPARE(allowed.size(), 2); // for the disks and for the image
    allowed.removeDuplicates();
    QTEST(allowed.join(u' '), "allowed");
}

void TestPreflight::saysWhyTalosIsInstalled()
{
    ProviderView old = goodProvider();
    old.release = {u"8.3.5"_s, u"8.3"_s};
    ProviderView isosOnly = goodProvider();
    isosOnly.storages[u"pve"_s].first().content = {u"iso"_s};
    for (const auto &[view, reason] :
        {std::pair(old, u"Proxmox VE 8.3.5 cannot import disk images"_s),
            std::pair(isosOnly, u"pvesm set local --content iso,import"_s)}) {
        const auto findings = judged(view);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().severity, Severity::Hint);
        const QString words = findings.first().summary + findings.first().detail;
        QVERIFY2(words.contains(reason), qPrintable(words));
    }
}

void TestPreflight::anImportThatIsAskedForMustBePossible()
{
    ProviderView view = goodProvider();
    view.release = {u"8.3.5"_s, u"8.3"_s};
    Castle castle = CastleBuilder().castle();
    proxmoxOf(castle.providers[u"home"_s]).image = ImagePath::Import;
    const auto findings = judgeProvider(castle, u"home"_s, machinesOf(castle), view);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Error);
    QVERIFY(findings.first().detail.contains("image: auto"_L1));
    proxmoxOf(castle.providers[u"home"_s]).image = ImagePath::Iso;
    QVERIFY(judgeProvider(castle, u"home"_s, machinesOf(castle), view).isEmpty());
}

void TestPreflight::findsWhatIsMissing_data()
{
    QTest::addColumn<Spoil>("spoil");
    QTest::addColumn<QString>("rule");
    QTest::addColumn<Severity>("severity");
    QTest::addColumn<QString>("says"); ///< somewhere in summary or remedy
    const auto row = [](const char *name, Spoil spoil, const QString &rule, const QString &says) {
        QTest::newRow(name) << std::move(spoil) << rule << Severity::Error << says;
    };
    const auto warning
        = [](const char *name, Spoil spoil, const QString &rule, const QString &says) {
              QTest::newRow(name) << std::move(spoil) << rule << Severity::Warning << says;
          };
    row(
        "an old release",
        [](ProviderView &view) { view.release = {u"7.4-17"_s, u"7.4"_s}; },
        u"release"_s,
        u"8.0"_s);
    row(
        "a token without rights",
        [](ProviderView &view) { view.permissions.clear(); },
        u"rights"_s,
        u"privilege separation"_s);
    row(
        "one right less on the pool",
        [](ProviderView &view) { view.permissions[u"/pool/tazlab"_s].remove(u"VM.Allocate"_s); },
        u"rights"_s,
        u"castello@pve!app lacks VM.Allocate on the path /pool/tazlab of provider home"_s);
    row(
        "no right to the bridge",
        [](ProviderView &view) {
            view.permissions.remove(u"/sdn/zones/localnetwork/vmbr0"_s);
            view.bridges[u"pve"_s].clear(); // then it is not listed either
        },
        u"rights"_s,
        u"/sdn/zones/localnetwork/vmbr0"_s);
    row(
        "no pool",
        [](ProviderView &view) { view.hasPool = false; },
        u"pool"_s,
        u"pveum pool add tazlab"_s);
    row(
        "a host that is not there",
        [](ProviderView &view) { view.hosts.removeFirst(); },
        u"host"_s,
        u"pve2"_s);
    row(
        "a host that is off",
        [](ProviderView &view) { view.hosts.first().isOnline = false; },
        u"host"_s,
        u"not online"_s);
    row(
        "no such storage",
        [](ProviderView &view) { view.storages[u"pve"_s].removeLast(); },
        u"storage"_s,
        u"local-lvm"_s);
    row(
        "a storage that is not active",
        [](ProviderView &view) { view.storages[u"pve"_s].last().isActive = false; },
        u"storage"_s,
        u"pvesm status"_s);
    row(
        "an image storage that takes neither",
        [](ProviderView &view) { view.storages[u"pve"_s].first().content = {u"backup"_s}; },
        u"storage"_s,
        u"pvesm set local --content backup,import"_s);
    row(
        "an image storage that takes no ISOs where nothing else helps",
        [](ProviderView &view) {
            view.release = {u"8.3.5"_s, u"8.3"_s};
            view.storages[u"pve"_s].first().content = {u"import"_s};
        },
        u"storage"_s,
        u"pvesm set local --content import,iso"_s);
    warning(
        "less room than the disks may take",
        [](ProviderView &view) { view.storages[u"pve"_s].last().availableBytes = kTebibyte / 4; },
        u"space"_s,
        u"256 GiB"_s);
    row(
        "less room than the disks take at once",
        [](ProviderView &view) {
            view.storages[u"pve"_s].last().type = u"lvm"_s;
            view.storages[u"pve"_s].last().availableBytes = kTebibyte / 4;
        },
        u"space"_s,
        u"256 GiB"_s);
    warning(
        "less memory free than the machines take",
        [](ProviderView &view) { view.hosts.first().usedMemory = Mebibytes::fromGibibytes(29); },
        u"memory"_s,
        u"36 GiB"_s);
    row(
        "less memory than the machines take",
        [](ProviderView &view) { view.hosts.first().memory = Mebibytes::fromGibibytes(32); },
        u"memory"_s,
        u"32 GiB"_s);
    row(
        "fewer cores than a machine has",
        [](ProviderView &view) { view.hosts.first().cores = 3; },
        u"cores"_s,
        u"worker-1, worker-2, worker-3"_s);
    row(
        "an old processor",
        [](ProviderView &view) { view.processorFlags[u"pve"_s].removeOne(u"sse4_2"_s); },
        u"processor"_s,
        u"sse4_2"_s);
    row(
        "a host that does not answer",
        [](ProviderView &view) {
            view.storages.clear();
            view.bridges.clear();
            view.troubles.insert(u"pve"_s, {ErrorCode::Unreachable, u"No route to host"_s, {}, {}});
        },
        u"host"_s,
        u"No route to host"_s);
    row(
        "a clock that is ahead",
        [](ProviderView &view) { view.clockAhead = std::chrono::seconds {61}; },
        u"clock"_s,
        u"61"_s);
    row(
        "a clock that is behind",
        [](ProviderView &view) { view.clockAhead = std::chrono::seconds {-90}; },
        u"clock"_s,
        u"90 second(s) behind"_s);
    row(
        "no such bridge",
        [](ProviderView &view) { view.bridges[u"pve"_s] = {u"vmbr1"_s}; },
        u"bridge"_s,
        u"vmbr1"_s);
}

void TestPreflight::findsWhatIsMissing()
{
    QFETCH(Spoil, spoil);
    QFETCH(QString, rule);
    QFETCH(Severity, severity);
    QFETCH(QString, says);
    ProviderView view = goodProvider();
    spoil(view);
    const auto findings = judged(view);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().rule, u"preflight-"_s + rule);
    QCOMPARE(findings.first().severity, severity);
    const QString words = findings.first().summary + findings.first().detail;
    QVERIFY2(words.contains(says), qPrintable(words));
    QVERIFY(findings.first().subject.startsWith("providers.home"_L1));
}

void TestPreflight::secretsNeedAnOperatorWhoIsHere()
{
    const auto site = std::make_shared<Site>();
    site->castle = CastleBuilder().castle();
    site->keys = std::make_shared<EnvironmentKeyStore>();
    Plan plan;
    const auto findings
        = [&] { return await(checkSecrets(std::make_shared<Cluster>(site), plan, {})).value(); };
    QVERIFY(findings().isEmpty()); // nothing to do, nothing to encrypt
    plan.steps.append(Step());
    QVERIFY(findings().first().summary.contains("no age identity"_L1));
    const auto identity = AgeIdentity::create();
    QVERIFY(identity.has_value());
    qputenv("SOPS_AGE_KEY", identity->toText().reveal().toByteArray());
    const auto clean = qScopeGuard([] { qunsetenv("SOPS_AGE_KEY"); });
    const QString me = identity->recipient().toString();

    QVERIFY(findings().first().summary.contains("names no operator"_L1));
    QVERIFY(findings().first().detail.contains(me));
    site->operators = site->castle.secrets.operators = {u"age1somebody"_s};
    QVERIFY(findings().first().summary.contains("you are not one of the castle's operators"_L1));
    const auto fix = findings().first().fix;
    QVERIFY(fix && fix->edits.first().yaml == u"[age1somebody, %1]"_s.arg(me));
    site->operators.append(me);
    QVERIFY(findings().isEmpty());
}

void TestPreflight::castlesShareNoSecrets()
{
    const QTemporaryDir folder;
    const QByteArray id = "name: twin\n  id: 3c9b7a52-0f0e-4d8e-9a55-0c1d2e3f4a5b";
    QVERIFY(writeFile(
        folder.filePath(u"twin.castle.yaml"_s), sampleCastleText().replace("name: tazlab", id)));
    const auto site = std::make_shared<Site>();
    site->castle = CastleBuilder().castle();
    site->castleId = QUuid::createUuid();
    site->filesFolder = folder.path();
    site->keys = std::make_shared<MemoryKeyStore>();
    Plan plan;
    plan.steps.append(Step {});
    const auto findings = await(checkSecrets(std::make_shared<Cluster>(site), plan, {}));
    QVERIFY(
        findings && findings->first().summary.startsWith(u"the castle file twin.castle.yaml"_s));
    QCOMPARE(findings->first().severity, Severity::Error);
}

QTEST_GUILESS_MAIN(TestPreflight)

} // namespace tst_preflight

#include "tst_preflight.moc"
