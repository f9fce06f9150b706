// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/clouddeployment.h"

#include <cstdint>
#include <cstdlib>

/// A record that is read is written so that it reads the same.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace castello;
    const auto record = readDeployment({data, qsizetype(size)});
    if (record && readDeployment(writeDeployment(*record)).value() != *record) {
        std::abort();
    }
    return 0;
}
