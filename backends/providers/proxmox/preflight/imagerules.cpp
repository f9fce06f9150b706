// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imageformat.h"
#include "backends/providers/proxmox/preflight/judge.h"
#include "backends/providers/proxmox/preflight/storagecontent.h"
#include "model/base/shellword.h"
#include "model/base/text.h"

namespace castello::preflighting {

using namespace Qt::StringLiterals;

namespace {

/// Why machines are not simply given a copy of the disk image, which is quicker.
void explainIso(Judge &judge, const QString &host, const ProxmoxStorage &images)
{
    if (judge.provider.image == ImagePath::Iso || !images.content.contains("iso"_L1)) {
        return; // asked for, or impossible
    }
    judge.add(Severity::Hint,
        u"image"_s,
        u".image"_s,
        judge.server.canImportImages()
            ? Text::tr("on %1, Talos is installed from the ISO, because the storage %2 does not "
                       "allow importing disk images")
                  .arg(host, images.name)
            : Text::tr("on %1, Talos is installed from the ISO, because Proxmox VE %2 cannot "
                       "import disk images")
                  .arg(host, judge.view.release.version),
        judge.server.canImportImages()
            ? Text::tr("importing a disk image is faster than installing from the ISO; allow it "
                       "with “pvesm set %1 --content %2”")
                  .arg(shellWord(images.name), contentToAllow(judge.provider, judge.server, images))
            : Text::tr("importing a disk image is faster than installing from the ISO, and needs "
                       "Proxmox VE 8.4 or later"));
}

} // namespace

void judgeImages(Judge &judge, const QString &host, const ProxmoxStorage &images)
{
    if (imageWayOn(judge.provider, judge.server, images.content) == ImagePath::Iso) {
        requireContent(judge, images, u"iso"_s);
        explainIso(judge, host, images);
    } else if (judge.server.canImportImages()) {
        requireContent(judge, images, u"import"_s);
    } else {
        judge.error(u"release"_s,
            u".image"_s,
            Text::tr("Proxmox VE %1 cannot import disk images").arg(judge.view.release.version),
            Text::tr("upgrade Proxmox VE to 8.4 or later, or set image: auto to install Talos from "
                     "the ISO"));
    }
}

} // namespace castello::preflighting
