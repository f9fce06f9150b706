// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/storagecontent.h"

namespace castello {

using namespace Qt::StringLiterals;

QString contentToAllow(const ProxmoxSettings &provider,
    const ProxmoxCapabilities &server,
    const ProxmoxStorage &storage)
{
    QStringList content = storage.content;
    content.removeAll(u"none"_s); // stands for an empty list
    if (storage.name == provider.diskStorage) {
        content.append(u"images"_s);
    }
    if (storage.name == provider.imageStorage && provider.templateVm.isEmpty()) {
        const bool isImported = server.canImportImages() && provider.image != ImagePath::Iso;
        content.append(isImported ? u"import"_s : u"iso"_s);
    }
    content.removeDuplicates();
    return content.join(u',');
}

} // namespace castello
