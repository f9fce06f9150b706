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
            "castello::RuleCatalogue", "a used network without a bridge at a provider")},
    {"cpu-type",
        Severity::Error,
        "Talos",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a processor type on which Talos does not run")},
    {"device-mapping",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a device that is not a resource mapping, or too many devices")},
    {"linked-clone-unused",
        Severity::Warning,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "linked clones of no template")},
    {"provider-authority",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "text that is no certificate")},
    {"provider-fingerprint",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "text that is no SHA-256 fingerprint")},
    {"provider-names",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a pool, storage, bridge or host called as nothing in Proxmox can be")},
    {"provider-url",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "an address that is not https://")},
    {"template-and-image",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a template, and an image that would not be used")},
    {"template-name",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "text that is neither name nor VMID of a template")},
    {"template-one-host",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a template by VMID, and machines on other hosts")},
    {"vmids-bounds",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "VMIDs that Proxmox does not have")},
    {"vmids-overlap",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "groups of one provider that share VMIDs")},
    {"vmids-too-few",
        Severity::Error,
        "Proxmox VE",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "a VMID range smaller than the count")},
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
                quickfix::remove(path, Text::tr("Use the default type")));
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
