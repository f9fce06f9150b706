// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/fuzz/importcheck.h"

#include <cstdint>

using namespace Qt::StringLiterals;

/// topf with a Go template.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    return castello::test::checkImport(
        QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)),
        {u"topf.yaml"_s, u"all/a.yaml.tpl"_s});
}
