// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/storageservice.h"

#include "backends/lab/guests/blockdisks.h"

namespace castello::lab {

grpc::Status StorageService::Disks(
    grpc::ServerContext *context, const ::common::Empty *, storage::DisksResponse *response)
{
    const auto disks = m_access.call(*context,
        MachineMethod::ReadResource,
        [](GuestPark &, TalosMachine &machine) -> CallResult<QList<BlockDisk>> {
            return blockDisks(machine.hardware());
        });
    return reply(disks, [response](const QList<BlockDisk> &all) {
        storage::Disks *message = response->add_messages();
        for (const BlockDisk &disk : all) {
            storage::Disk *told = message->add_disks();
            told->set_size(quint64(disk.bytes));
            told->set_model("QEMU HARDDISK");
            told->set_device_name("/dev/" + disk.device.toStdString());
            told->set_system_disk(disk.isSystem);
        }
    });
}

} // namespace castello::lab
