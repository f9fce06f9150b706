// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/providerui.h"

#include "app/providers/aws/window/credentialsdialog.h"
#include "app/providers/proxmox/window/imagesdialog.h"
#include "app/providers/proxmox/window/proxmoxui.h"
#include "model/providers/providerkind.h"

namespace castello {

using namespace Qt::StringLiterals;

QList<ProviderUi> providerUis()
{
    return {proxmoxUi()};
}

QString ProviderUi::connectCommand() const
{
    return kind == &usualKind() ? u"castle.connect"_s : u"castle.connect.%1"_s.arg(kind->type);
}

QList<ProviderTool> providerTools()
{
    return {awsCredentialsTool(), imageCacheTool()};
}

} // namespace castello
