// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/volumes/volumelist.h"

#include <cstdint>
#include <cstdlib>

/// What is read is Longhorn's and nothing else, and is written so that it reads the same.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace castello;
    const auto list = readVolumeList({data, qsizetype(size)});
    if (!list) {
        return 0;
    }
    const auto again = readVolumeList(writeVolumeList(*list));
    const auto isForeign
        = [](const KeptVolume &it) { return it.persistentVolumeSpec.contains(u"hostPath"); };
    if (!again || writeVolumeList(*again) != writeVolumeList(*list)
        || std::ranges::any_of(list->volumes, isForeign)) {
        std::abort();
    }
    return 0;
}
