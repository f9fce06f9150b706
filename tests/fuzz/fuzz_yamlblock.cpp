// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/document/yamlblock.h"
#include "model/edit/newcastle.h"

#include <cstdint>
#include <cstdlib>

/// Helm values that the editor accepts can be applied, and change nothing when applied again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace castello;
    static const CastleDocument target
        = CastleDocument::fromText(newCastleText(QStringLiteral("fuzz"))
            + "charts:\n  db:\n    repository: https://charts.example.org\n    version: 1.0.0\n"
              "    values:\n      size: 1\n      image: {tag: old}\n");
    const QString path = QStringLiteral("charts.db.values");
    const QString text = QString::fromUtf8(QByteArrayView(data, qsizetype(size)));
    const YamlBlockEdit edit = editYamlBlock(target, path, text);
    if (CastleDocument after = target; !hasErrors(edit.findings)
        && (!after.change(edit.change) || !after.castle()
            || !editYamlBlock(after, path, text).change.edits.isEmpty())) {
        std::abort();
    }
    return 0;
}
