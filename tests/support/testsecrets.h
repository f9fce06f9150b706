// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/pki/talosbundle.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QSaveFile>

namespace castello::test {

/// Valid Talos secrets for a test cluster; each name has its own. Generating the RSA key takes
/// seconds, so all test processes share a file in the build folder. It is replaced every day,
/// because TLS checks the CAs against the real date.
[[nodiscard]] inline SecretsBundle testSecrets(const QString &name = QStringLiteral("cluster"))
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QString path = buildPath(QStringLiteral("tests/%1-secrets.yaml").arg(name));
    if (QFileInfo(path).lastModified().toUTC().date() == now.date()) {
        if (const auto kept = readSecretsYaml(Secret(contentOf(path)))) {
            return *kept;
        }
    }
    const SecretsBundle secrets = createSecretsBundle(now.addSecs(-3600)).value();
    if (QSaveFile file(path); file.open(QIODevice::WriteOnly)) {
        file.write(writeSecretsYaml(secrets).reveal().toByteArray());
        file.commit();
    }
    return secrets;
}

} // namespace castello::test
