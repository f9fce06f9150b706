// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/document/clipboard.h"
#include "model/edit/newcastle.h"

#include <cstdint>
#include <cstdlib>

/// Whatever is pasted leaves a castle that can be read.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace castello;
    static const CastleDocument target = [] {
        CastleDocument document = CastleDocument::fromText(newCastleText(QStringLiteral("fuzz")));
        std::ignore = document.change(addSmallCluster(*document.castle()).value());
        return document;
    }();
    const auto pasted
        = pasteItems(*target.castle(), QByteArrayView(data, qsizetype(size)).toByteArray());
    if (CastleDocument after = target; pasted && after.change(pasted->change) && !after.castle()) {
        std::abort();
    }
    return 0;
}
