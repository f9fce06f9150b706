// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/providers/providerkind.h"
#include "model/providers/proxmox/proxmoxrules.h"
#include "model/validate/quickfixes.h"

#include <QRegularExpression>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Hosts of a provider on which machines are placed, each once.
QStringList usedHosts(const Castle &castle, const QString &provider)
{
    QStringList hosts;
    const auto add = [&](const HostRef &host) {
        if (host.provider == provider && !hosts.contains(host.host)) {
            hosts.append(host.host);
        }
    };
    for (const Group &group : castle.groups) {
        for (const HostRef &host : group.hosts) {
            add(host);
        }
        for (const MachineOverride &difference : group.overrides) {
            if (difference.host) {
                add(*difference.host);
            }
        }
    }
    return hosts;
}

void refuseBoth(const QStringList &path, const QString &key, Findings &findings)
{
    const QStringList other = path + QStringList {key};
    findings.error("template-and-image",
        other,
        Text::tr("The machines are cloned from a template, so “%1” has no effect; remove either "
                 "that setting or the template")
            .arg(key),
        {},
        quickfix::remove(other, Text::tr("Remove the “%1” setting").arg(key)));
}

void checkTemplate(
    const Castle &castle, const QString &key, const ProxmoxSettings &provider, Findings &findings)
{
    // Source: Proxmox VE API, format dns-name.
    static const QRegularExpression name(uR"(\A[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?\z)"_s);
    static const QRegularExpression digits(u"\\A[0-9]+\\z"_s);
    const QStringList path {u"providers"_s, key};
    const QStringList place = path + QStringList {u"template"_s};
    if (!name.match(provider.templateVm).hasMatch()) {
        findings.error("template-name",
            place,
            Text::tr("“%1” is not a valid template name; enter the template's name or VMID")
                .arg(provider.templateVm));
    }
    const QStringList hosts = usedHosts(castle, key);
    if (digits.match(provider.templateVm).hasMatch() && hosts.size() > 1) {
        findings.error("template-one-host",
            place,
            Text::tr(
                "The template with VMID %1 exists on only one host, but there are machines on %2")
                .arg(provider.templateVm, hosts.join(u", "_s)),
            Text::tr("a clone is created on the host of its template. Create a template with the "
                     "same name on each of these hosts, and refer to it by name"));
    }
    if (provider.image != ImagePath::Auto) {
        refuseBoth(path, u"image"_s, findings);
    }
    if (provider.imageTransfer != ImageTransfer::Auto) {
        refuseBoth(path, u"imageTransfer"_s, findings);
    }
}

} // namespace

void checkTemplates(const Castle &castle, Findings &findings)
{
    const auto providers = providersOf<ProxmoxSettings>(castle);
    for (const auto &[key, provider] : providers.asKeyValueRange()) {
        if (!provider.templateVm.isEmpty()) {
            checkTemplate(castle, key, provider, findings);
        } else if (provider.linkedClone) {
            const QStringList path {u"providers"_s, key, u"linkedClone"_s};
            findings.warning("linked-clone-unused",
                path,
                Text::tr("This setting has no effect without a VM template"),
                {},
                quickfix::remove(path, Text::tr("Remove “linkedClone”")));
        }
    }
}

} // namespace castello
