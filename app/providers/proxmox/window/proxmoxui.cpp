// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/proxmoxui.h"

#include "app/providers/proxmox/window/providerdialog.h"
#include "backends/http/formencoding.h"
#include "model/base/text.h"
#include "model/providers/providerkind.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

ConnectDialog *makeDialog(Workspace *workspace, const QString &key, QWidget *parent)
{
    return new ProviderDialog(workspace, key, parent);
}

/// Source: pve-manager, www/manager6/StateProvider.js: what is left out stays as it was last.
QUrl pageOf(const ProviderSettings &provider, const VmRef &place)
{
    const QString resource
        = place.id.isEmpty() ? u"node/"_s + place.host.host : u"qemu/"_s + place.id;
    QUrl page(serverOf(provider));
    page.setPort(page.port(kProxmoxPort));
    page.setPath(u"/"_s);
    page.setFragment(u"v1:0:="_s + QString::fromLatin1(QUrl::toPercentEncoding(resource)));
    return page;
}

/// Source: pve-manager, www/manager6/Utils.js, openVNCViewer.
QUrl consoleOf(const ProviderSettings &provider, const VmRef &place)
{
    QUrl page = pageOf(provider, place).adjusted(QUrl::RemoveFragment);
    page.setQuery(
        QString::fromLatin1(encodeForm({{u"console"_s, place.id.isEmpty() ? u"shell"_s : u"kvm"_s},
            {u"novnc"_s, u"1"_s},
            {u"vmid"_s, place.id},
            {u"node"_s, place.host.host},
            {u"resize"_s, u"scale"_s}})));
    return page;
}

} // namespace

ProviderUi proxmoxUi()
{
    return {
        .kind = ProxmoxSettings::kind(),
        .connectText = Text::tr("&Connect to Proxmox VE…"),
        .connectButton = Text::tr("Connect to Pro&xmox VE…"),
        .connectPurpose = Text::tr("Adds the hosts of a Proxmox server to the castle, and sets up "
                                   "its certificate, token, privileges and storages"),
        .connect = makeDialog,
        .openText = Text::tr("Open &in Proxmox"),
        .page = pageOf,
        .console = consoleOf,
    };
}

} // namespace castello
