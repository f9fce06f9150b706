// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/providerview.h"
#include "backends/providers/proxmox/preflight/rights.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

#include <functional>

namespace tst_templaterules {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kTebibyte = 1024LL * 1024 * 1024 * 1024;

Castle clonedCastle()
{
    Castle castle = CastleBuilder().castle();
    proxmoxOf(castle.providers[u"home"_s]).templateVm = u"talos"_s;
    return castle;
}

SeenTemplate seen(int vmid, const QString &host = u"pve"_s)
{
    SeenTemplate found;
    found.vm.host = {u"home"_s, host};
    found.vm.vmid = vmid;
    found.vm.name = u"talos"_s;
    found.vm.isTemplate = true;
    found.content = ProxmoxTemplate {
        {{u"scsi0"_s, Mebibytes::fromGibibytes(10)}}, {u"local-lvm"_s}, {u"vmbr0"_s}, false};
    return found;
}

void give(ProviderView &view, const QList<RequiredRight> &rights)
{
    for (const RequiredRight &right : rights) {
        for (const QString &privilege : right.privileges) {
            view.permissions[right.path].insert(privilege, true);
        }
    }
}

/// A provider with a template on its host and exactly the rights that cloning it needs.
ProviderView goodProvider(const Castle &castle)
{
    ProviderView view;
    view.token = u"castello@pve!app"_s;
    view.release = {u"9.2.11"_s, u"9.2"_s};
    view.templates = {seen(9000)};
    give(view, requiredRights(castle, u"home"_s));
    give(view, rightsOnTemplate(view.templates.first(), true));
    view.hosts = {{u"pve"_s, true, 16, Mebibytes::fromGibibytes(64), Mebibytes::fromGibibytes(4)}};
    view.storages = {{u"pve"_s,
        {{u"local-lvm"_s, u"lvmthin"_s, {u"images"_s}, true, 8 * kTebibyte, 10 * kTebibyte}}}};
    view.bridges = {{u"pve"_s, {u"vmbr0"_s}}};
    return view;
}

QList<Diagnostic> judged(const Castle &castle, const ProviderView &view)
{
    return judgeProvider(castle, u"home"_s, machinesOf(castle), view);
}

} // namespace

using Spoil = std::function<void(ProviderView &, Castle &)>;

class TestTemplateRules : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aGoodTemplateNeedsNoImageStorage();
    void namesAndVmids();
    void rightsOfThePoolCount();
    void findsWhatIsWrong_data();
    void findsWhatIsWrong();
};

void TestTemplateRules::aGoodTemplateNeedsNoImageStorage()
{
    const Castle castle = clonedCastle();
    const auto findings = judged(castle, goodProvider(castle));
    QVERIFY2(
        findings.isEmpty(), qPrintable(findings.isEmpty() ? QString() : findings.first().summary));
    for (const RequiredRight &right : requiredRights(castle, u"home"_s)) {
        QVERIFY2(!right.privileges.contains(u"Sys.AccessNetwork"_s)
                && !right.privileges.contains(u"Datastore.AllocateTemplate"_s),
            qPrintable(right.path));
    }
}

void TestTemplateRules::namesAndVmids()
{
    const auto vm = [](int vmid, const QString &name) {
        VmSummary summary;
        summary.vmid = vmid;
        summary.name = name;
        return summary;
    };
    const QList<VmSummary> vms {vm(900, u"talos"_s), vm(901, u"900"_s), vm(902, u"talos"_s)};
    QCOMPARE(namedForTemplate(u"talos"_s, vms).size(), 2);
    QCOMPARE(namedForTemplate(u"900"_s, vms).size(), 1); // not the VM of that name
    QCOMPARE(namedForTemplate(u"900"_s, vms).first().vmid, 900);
    QVERIFY(namedForTemplate(u"Talos"_s, vms).isEmpty());
}

void TestTemplateRules::rightsOfThePoolCount()
{
    const Castle castle = clonedCastle();
    ProviderView view = goodProvider(castle);
    view.permissions.remove(u"/vms/9000"_s);
    QCOMPARE(judged(castle, view).size(), 1);
    view.templates.first().vm.pool = u"templates"_s;
    give(view, {{u"/pool/templates"_s, {u"VM.Audit"_s, u"VM.Clone"_s}, {}}});
    QVERIFY(judged(castle, view).isEmpty());
}

void TestTemplateRules::findsWhatIsWrong_data()
{
    QTest::addColumn<Spoil>("spoil");
    QTest::addColumn<QString>("rule");
    QTest::addColumn<Severity>("severity");
    QTest::addColumn<QString>("says");
    const auto row = [](const char *name, const QString &rule, const QString &says, Spoil spoil) {
        QTest::newRow(name) << std::move(spoil) << rule << Severity::Error << says;
    };
    row("none in sight",
        u"template"_s,
        u"pveum acl modify /vms/VMID --users castello@pve --tokens 'castello@pve!app'"_s,
        [](ProviderView &view, Castle &) { view.templates.clear(); });
    row("a VM that is no template",
        u"template"_s,
        u"qm template 9000"_s,
        [](ProviderView &view, Castle &) { view.templates.first().vm.isTemplate = false; });
    row("two of the name", u"template"_s, u"9000, 9001"_s, [](ProviderView &view, Castle &) {
        view.templates.append(seen(9001));
    });
    row("one on another host",
        u"template"_s,
        u"the template talos is on the host pve2, but not on pve"_s,
        [](ProviderView &view, Castle &) { view.templates = {seen(9000, u"pve2"_s)}; });
    row("no right to clone it",
        u"rights"_s,
        u"lacks VM.Clone on the path /vms/9000"_s,
        [](ProviderView &view, Castle &) {
            view.permissions[u"/vms/9000"_s].remove(u"VM.Clone"_s);
        });
    row("no right to its bridge",
        u"rights"_s,
        u"SDN.Use on the path /sdn/zones/localnetwork/vmbr7"_s,
        [](ProviderView &view, Castle &) {
            view.templates.first().content->bridges = {u"vmbr7"_s};
        });
    row("no right to its storage",
        u"rights"_s,
        u"/storage/fast"_s,
        [](ProviderView &view, Castle &) {
            view.templates.first().content->storages = {u"fast"_s};
        });
    row("a disk on the wrong place", u"template"_s, u"virtio0"_s, [](ProviderView &view, Castle &) {
        view.templates.first().content->disks = {{u"virtio0"_s, Mebibytes::fromGibibytes(10)}};
    });
    row("no disk", u"template"_s, u"has no disk"_s, [](ProviderView &view, Castle &) {
        view.templates.first().content->disks.clear();
    });
    row("a disk that is too large", u"template"_s, u"33GiB"_s, [](ProviderView &view, Castle &) {
        view.templates.first().content->disks[u"scsi0"_s] = Mebibytes::fromGibibytes(33);
    });
    row("cloud-init files of its own",
        u"template"_s,
        u"qm set 9000 --delete cicustom"_s,
        [](ProviderView &view, Castle &) {
            view.templates.first().content->hasOwnCloudInit = true;
        });
    row("links on a storage that has none",
        u"template"_s,
        u"linked clones (lvm)"_s,
        [](ProviderView &view, Castle &castle) {
            view.storages[u"pve"_s].first().type = u"lvm"_s;
            proxmoxOf(castle.providers[u"home"_s]).linkedClone = true;
        });
    QTest::newRow("a second card") << Spoil([](ProviderView &view, Castle &) {
        view.templates.first().content->bridges = {u"vmbr0"_s, u"vmbr0"_s};
    }) << u"template"_s << Severity::Warning
                                   << u"2 network interface(s)"_s;
}

void TestTemplateRules::findsWhatIsWrong()
{
    QFETCH(Spoil, spoil);
    QFETCH(QString, rule);
    QFETCH(Severity, severity);
    QFETCH(QString, says);
    Castle castle = clonedCastle();
    ProviderView view = goodProvider(castle);
    spoil(view, castle);
    const auto findings = judged(castle, view);
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().rule, u"preflight-"_s + rule);
    QCOMPARE(findings.first().severity, severity);
    const QString words = findings.first().summary + findings.first().detail;
    QVERIFY2(words.contains(says), qPrintable(words));
}

QTEST_GUILESS_MAIN(TestTemplateRules)

} // namespace tst_templaterules

#include "tst_templaterules.moc"
