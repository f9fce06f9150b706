// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxdoctor.h"
#include "model/doctor/fluxunits.h"

#include <cstdint>
#include <cstdlib>

using namespace castello;

/// A repository: each file begins with `=== PATH`. Every finding says what to do.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    QMap<QString, QByteArray> files;
    const QString text = QString::fromUtf8(reinterpret_cast<const char *>(data), qsizetype(size));
    for (const QString &file : text.split(QStringLiteral("=== "))) {
        files.insert(file.section(u'\n', 0, 0), file.section(u'\n', 1).toUtf8());
    }
    for (const QString &folder : clusterFolders(files)) {
        for (const FluxFinding &finding : examineFlux(files, folder).findings) {
            if (finding.diagnostic.detail.isEmpty()) {
                std::abort();
            }
        }
    }
    return 0;
}
