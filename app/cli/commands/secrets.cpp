// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/base/text.h"

#include <QFileInfo>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> secretsImport(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    if ((arguments.positional.size() == 2) != arguments.cluster.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("specify either the secrets file, or a talosconfig with --from-cluster"));
    }
    const QString source = arguments.positional.value(1, arguments.cluster);
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    const ImportAccess access {site->keys, site->addresses};
    OpenedFile file;
    if (arguments.cluster.isEmpty()) {
        CASTELLO_CO_TRY(read, openImportedFile(source, access));
        file = read;
    } else {
        CASTELLO_CO_TRY(config, controlPlaneConfigOf(source, access, stop));
        file.text = config;
    }
    const auto bundle = readSecretsYaml(controlPlaneConfigIn(file.text));
    if (!bundle) {
        co_return std::unexpected(Error(bundle.error()).within(source));
    }
    CASTELLO_CO_CHECK(adoptSecrets(site, *bundle, stop));
    console->print(
        Text::tr("The cluster's secrets are now stored, encrypted, in %1.").arg(bundlePath(*site)));
    if (arguments.cluster.isEmpty() && !file.wasEncrypted && QFileInfo(source).isFile()
        && !source.startsWith("/dev/"_L1)) {
        console->print(Text::tr("%1 still contains the secrets in plaintext: store that file where "
                                "nobody else can read it.")
                .arg(source));
    }
    co_return 0;
}

Async<int> secretsExport(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(hasSecrets, loadAccess(site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("there are no secrets at %1; the first deploy creates them")
                .arg(bundlePath(*site)));
    }
    const Secret text = writeSecretsYaml(site->access().bundle);
    console->print(QString::fromUtf8(text.reveal()).trimmed());
    co_return 0;
}

} // namespace castello::cli
