// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/generate/talos/schematic.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/proxmoxrules.h"
#include "model/validate/rules.h"
#include "model/versions/talosrelease.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// Source: Proxmox VE API 9.2, hostpci[n], usb[n] and the format pve-configid.
void checkDevices(
    const QStringList &pci, const QStringList &usb, const QStringList &owner, Findings &findings)
{
    static const QRegularExpression form(uR"(\A[A-Za-z][\w-]+\z)"_s);
    for (const auto &[key, mappings, most] :
        {std::tuple(u"pciDevices"_s, pci, 16), std::tuple(u"usbDevices"_s, usb, 14)}) {
        const QStringList path = owner + QStringList {key};
        if (mappings.size() > most) {
            findings.error("device-mapping",
                path,
                Text::tr("A VM can have at most %1 devices of this type (PCI or USB)").arg(most));
        }
        for (const QString &mapping : mappings) {
            if (!form.match(mapping).hasMatch()) {
                findings.error("device-mapping",
                    path,
                    Text::tr("“%1” is not the name of a resource mapping").arg(mapping),
                    Text::tr("An API token may not use device IDs. Create a mapping in Proxmox "
                             "under Datacenter, Resource Mappings, and write its name."));
            }
        }
    }
}

void checkClonedImage(const Castle &castle, const Group &group, Findings &findings)
{
    const auto clones = [&castle](const HostRef &host) {
        return !proxmoxOf(castle.providers.value(host.provider)).templateVm.isEmpty();
    };
    if (std::ranges::none_of(group.hosts, clones)) {
        return;
    }
    if (group.hasSecureBoot) {
        findings.error("template-and-image",
            {u"groups"_s, group.key, u"secureBoot"_s},
            Text::tr("Secure Boot installs from the signed ISO; remove the provider's template"));
    }
    if (hasCustomImage(castle, group.key) && minorVersion(castle.versions.talos) < 13) {
        findings.error("template-and-image",
            {u"groups"_s, group.key, u"extensions"_s},
            Text::tr("Clones of a template can install extensions and kernel arguments from Talos "
                     "v1.13 on; upgrade Talos, or remove the provider's template"));
    }
}

} // namespace

void checkHardware(const Castle &castle, Findings &findings)
{
    for (const Group &group : groupsOnProxmox(castle)) {
        checkClonedImage(castle, group, findings);
        checkDevices(group.pciDevices, group.usbDevices, {u"groups"_s, group.key}, findings);
        for (const auto &[ordinal, own] : group.overrides.asKeyValueRange()) {
            checkDevices(own.pciDevices.value_or(QStringList()),
                own.usbDevices.value_or(QStringList()),
                {u"groups"_s, group.key, u"machines"_s, machineKey(group.key, ordinal)},
                findings);
        }
    }
}

} // namespace castello
