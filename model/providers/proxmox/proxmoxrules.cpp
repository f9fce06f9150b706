// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxrules.h"

#include "model/base/text.h"
#include "model/validate/quickfixes.h"

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array kEntries = std::to_array<RuleEntry>({
    {"bridge-missing",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a network in use that has no bridge on a provider")},
    {"cpu-type",
        Severity::Error,
        "Talos",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a processor type on which Talos does not run")},
    {"device-mapping",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a PCI or USB device that is not a resource mapping, or too many devices on a VM")},
    {"linked-clone-unused",
        Severity::Warning,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "linkedClone set without a template")},
    {"provider-authority",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "a value that is not a certificate")},
    {"provider-fingerprint",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "a value that is not a SHA-256 fingerprint")},
    {"provider-names",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a pool, storage, bridge or host name that is not valid in Proxmox")},
    {"provider-url",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a Proxmox server address that does not start with https://")},
    {"template-and-image",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "Talos image settings that have no effect when machines are cloned from a template")},
    {"template-name",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a value that is not a valid template name or VMID")},
    {"template-one-host",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a template specified by VMID, with machines on other hosts")},
    {"vmids-bounds",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "VMIDs outside the range that Proxmox allows")},
    {"vmids-overlap",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "groups of one provider that share VMIDs")},
    {"vmids-too-few",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a VMID range smaller than the group's number of machines")},
});

/// QEMU's types that lack what x86-64-v2 asks for (SSE 4.2, POPCNT), and what Proxmox calls its
/// default. Source: x86-64 psABI, micro-architecture levels; Talos v1.13 system requirements.
bool isOldProcessor(const QString &type)
{
    static const QStringList old {u"486"_s,
        u"athlon"_s,
        u"Conroe"_s,
        u"core2duo"_s,
        u"coreduo"_s,
        u"kvm32"_s,
        u"kvm64"_s,
        u"Opteron_G1"_s,
        u"Opteron_G2"_s,
        u"Opteron_G3"_s,
        u"Penryn"_s,
        u"pentium"_s,
        u"pentium2"_s,
        u"pentium3"_s,
        u"phenom"_s,
        u"qemu32"_s,
        u"qemu64"_s};
    return old.contains(type);
}

void checkProcessors(const Castle &castle, Findings &findings)
{
    for (const Group &group : groupsOnProxmox(castle)) {
        if (isOldProcessor(group.proxmox.cpuType)) {
            const QStringList path {u"groups"_s, group.key, u"cpuType"_s};
            findings.error("cpu-type",
                path,
                Text::tr("Talos does not run on a processor like %1").arg(group.proxmox.cpuType),
                {},
                quickfix::remove(path, Text::tr("Use the default CPU type")));
        }
    }
}

} // namespace

void checkProxmox(const Castle &castle, Findings &findings)
{
    for (const Rule rule : {checkConnections,
             checkProviderNames,
             checkVmids,
             checkProcessors,
             checkHardware,
             checkTemplates}) {
        rule(castle, findings);
    }
}

std::span<const RuleEntry> proxmoxRules()
{
    return kEntries;
}

} // namespace castello
