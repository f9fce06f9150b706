// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/fuzz/importcheck.h"

#include <cstdint>

using namespace Qt::StringLiterals;

/// Sources, variables, a module, a template, and the variables of a project of our own.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    return castello::test::checkImport(
        QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)),
        {u"main.tf"_s,
            u"terraform.tfvars"_s,
            u"vm/main.tofu"_s,
            u"patch.tftpl"_s,
            u"castle.auto.tfvars"_s});
}
