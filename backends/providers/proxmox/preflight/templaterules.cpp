// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/judge.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello::preflighting {

using namespace Qt::StringLiterals;

namespace {

const auto kSystemDisk = u"scsi0"_s;
/// Storages on which nothing can be linked to a disk; on all others of Proxmox VE it can. Source:
/// volume_has_feature of each storage plugin, pve-storage 9.1.
const QStringList kNoLinks {u"iscsi"_s, u"iscsidirect"_s, u"lvm"_s};

QList<SeenTemplate> templatesOn(const Judge &judge, const QString &host)
{
    QList<SeenTemplate> found = judge.view.templates;
    found.removeIf([&host](const SeenTemplate &seen) { return seen.vm.host.host != host; });
    return found;
}

void complain(Judge &judge, const QString &summary, const QString &remedy)
{
    judge.error(u"template"_s, u".template"_s, summary, remedy);
}

/// No template on a host that needs one: what is nearest to it?
void explainMissing(Judge &judge, const QString &host, const QList<SeenTemplate> &here)
{
    const QString wanted = judge.provider.templateVm;
    if (!here.isEmpty()) {
        const int vmid = here.first().vm.vmid;
        complain(judge,
            Text::tr("VM %1 (%2) on %3 is not a template")
                .arg(vmid)
                .arg(here.first().vm.name, host),
            Text::tr("shut the VM down, then run “qm template %1” on that host to convert it; this "
                     "cannot be undone")
                .arg(vmid));
        return;
    }
    const auto elsewhere = std::ranges::find_if(
        judge.view.templates, [](const SeenTemplate &seen) { return seen.vm.isTemplate; });
    if (elsewhere != judge.view.templates.cend()) {
        complain(judge,
            Text::tr("the template %1 is on the host %2, but not on %3")
                .arg(wanted, elsewhere->vm.host.host, host),
            Text::tr("a clone is created on the host of its template. Create a template with the "
                     "same name on %1 and refer to it by name, or place the machines on %2")
                .arg(host, elsewhere->vm.host.host));
        return;
    }
    QString remedy = Text::tr(
        "create a template from a Talos disk image (nocloud) with a cloud-init drive, correct the "
        "template's name, or remove the template setting so that Castello downloads an image");
    const QString show = grantCommand(u"/vms/VMID"_s, judge.view.token, u"PVETemplateUser"_s);
    if (!show.isEmpty()) {
        remedy += u"; "_s
            + Text::tr("to let the token see a template, run as an administrator: %1").arg(show);
    }
    complain(judge,
        Text::tr("%1 has no template %2 that is visible to the token").arg(host, wanted),
        remedy);
}

/// Rights on a VM are also those on its pool.
void judgeTemplateRights(Judge &judge, const SeenTemplate &seen)
{
    QList<RequiredRight> rights
        = rightsOnTemplate(seen, judge.provider.linkedClone.value_or(true), judge.zones);
    const QString pool = u"/pool/"_s + seen.vm.pool;
    RequiredRight &onVm = rights.first();
    onVm.privileges.removeIf([&](const QString &privilege) {
        return !seen.vm.pool.isEmpty() && judge.may(pool, privilege);
    });
    requireRights(judge, rights);
}

void judgeLinks(Judge &judge, const QString &host, const SeenTemplate &seen)
{
    if (!judge.provider.linkedClone.value_or(false)) {
        return; // where it may be either, Proxmox is asked
    }
    for (const ProxmoxStorage &storage : judge.view.storages.value(host)) {
        if (seen.content->storages.contains(storage.name) && kNoLinks.contains(storage.type)) {
            judge.error(u"template"_s,
                u".linkedClone"_s,
                Text::tr("the storage %1 of the template %2 does not support linked clones (%3)")
                    .arg(storage.name, seen.vm.name, storage.type),
                Text::tr(
                    "remove the linkedClone setting so that full clones are used where necessary, "
                    "or move the template's disk to a storage that supports linked clones"));
        }
    }
}

void judgeContent(Judge &judge, const QString &host, const SeenTemplate &seen)
{
    const ProxmoxTemplate &content = *seen.content;
    const QString called = u"%1 (%2)"_s.arg(seen.vm.vmid).arg(seen.vm.name);
    if (content.disks.keys() != QStringList {kSystemDisk}) {
        complain(judge,
            content.disks.isEmpty()
                ? Text::tr("the template %1 on %2 has no disk").arg(called, host)
                : Text::tr("the template %1 on %2 has the wrong disks: %3")
                      .arg(called, host, content.disks.keys().join(u", "_s)),
            Text::tr("the template must have exactly one disk, scsi0, with Talos on it; Castello "
                     "creates the data disks"));
    }
    const Mebibytes size = content.disks.value(kSystemDisk);
    QStringList tooSmall;
    for (const Machine &machine : judge.machinesOn(host)) {
        if (machine.systemDisk < size) {
            tooSmall.append(machine.name);
        }
    }
    if (!tooSmall.isEmpty()) {
        complain(judge,
            Text::tr(
                "the disk of the template %1 is %2, larger than the system disk requested for %3")
                .arg(called, size.toString(), tooSmall.join(u", "_s)),
            Text::tr("disks cannot shrink; set systemDisk to %1 or more").arg(size.toString()));
    }
    if (content.hasOwnCloudInit) {
        complain(judge,
            Text::tr("the template %1 has custom cloud-init files (cicustom)").arg(called),
            Text::tr("the template's clones would not get their IP addresses; remove the setting "
                     "with “qm set %1 --delete cicustom”")
                .arg(seen.vm.vmid));
    }
    if (content.bridges.size() > 1) {
        judge.add(Severity::Warning,
            u"template"_s,
            u".template"_s,
            Text::tr(
                "the template %1 has %n network interface(s); only the first one gets an address",
                nullptr,
                int(content.bridges.size()))
                .arg(called),
            Text::tr("remove the other network interfaces from the template"));
    }
    judgeLinks(judge, host, seen);
}

} // namespace

void judgeTemplates(Judge &judge)
{
    if (judge.provider.templateVm.isEmpty()) {
        return;
    }
    for (const QString &host : judge.hosts) {
        const QList<SeenTemplate> here = templatesOn(judge, host);
        QList<SeenTemplate> templates = here;
        templates.removeIf([](const SeenTemplate &seen) { return !seen.vm.isTemplate; });
        if (templates.isEmpty()) {
            explainMissing(judge, host, here);
        } else if (templates.size() > 1) {
            QStringList vmids;
            for (const SeenTemplate &seen : std::as_const(templates)) {
                vmids.append(QString::number(seen.vm.vmid));
            }
            complain(judge,
                Text::tr("%n template(s) on %1 are called %2", nullptr, int(templates.size()))
                    .arg(host, judge.provider.templateVm),
                Text::tr("set “template” to the VMID of the template to use: %1")
                    .arg(vmids.join(u", "_s)));
        } else {
            judgeTemplateRights(judge, templates.first());
            if (templates.first().content) {
                judgeContent(judge, host, templates.first());
            }
        }
    }
}

} // namespace castello::preflighting
