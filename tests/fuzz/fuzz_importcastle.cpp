// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/fuzz/importcheck.h"

#include <cstdint>

using namespace Qt::StringLiterals;

/// talhelper, machine configs and their layers, a talosconfig.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    return castello::test::checkImport(
        QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)),
        {u"a.yaml"_s, u"talenv.yaml"_s, u"10-all.yaml"_s, u"talosconfig"_s});
}
