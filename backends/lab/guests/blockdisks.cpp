// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/blockdisks.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

QList<BlockDisk> blockDisks(const GuestHardware &hardware)
{
    QList<BlockDisk> found;
    const auto &disks = hardware.disks;
    for (auto it = disks.begin(); it != disks.end(); ++it) {
        if (it.key().startsWith(u"scsi")) {
            found.append({{}, it.key(), it.value().count << 20, it.key() == u"scsi0"});
        }
    }
    std::ranges::sort(
        found, {}, [](const BlockDisk &disk) { return QStringView(disk.drive).mid(4).toInt(); });
    for (qsizetype i = 0; i < found.size(); ++i) {
        found[i].device = u"sd"_s + QChar(u'a' + static_cast<char16_t>(i));
    }
    return found;
}

} // namespace castello::lab
