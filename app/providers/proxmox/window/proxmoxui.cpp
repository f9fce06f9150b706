// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/proxmoxui.h"

#include "app/providers/proxmox/window/providerdialog.h"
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

} // namespace

ProviderUi proxmoxUi()
{
    return {
        .kind = ProxmoxSettings::kind(),
        .connectText = Text::tr("&Connect to Proxmox VE…"),
        .connectButton = Text::tr("Connect to Pro&xmox VE…"),
        .connectPurpose = Text::tr("Brings a Proxmox server's hosts into the castle: certificate, "
                                   "token, rights, storages"),
        .connect = makeDialog,
        .openText = Text::tr("Open &in Proxmox"),
        .page = pageOf,
    };
}

} // namespace castello
