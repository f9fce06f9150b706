// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/files/generate.h"
#include "backends/engine/files/sitesecrets.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/base/text.h"

#include <QFile>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMaximumBytes = 1024 * 1024;

} // namespace

Async<int> secretsImport(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    const QString source = arguments.positional.last();
    QFile file(source);
    if (!file.open(QIODevice::ReadOnly) || file.size() > kMaximumBytes) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("“%1” cannot be read; name a secrets.yaml of talosctl").arg(source));
    }
    const auto bundle = readSecretsYaml(Secret(file.readAll()));
    if (!bundle) {
        co_return std::unexpected(Error(bundle.error()).within(source));
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_CHECK(adoptSecrets(site, *bundle, stop));
    console->print(
        Text::tr("The castle has the cluster's secrets now, encrypted, in %1. Delete %2, "
                 "or keep it where nobody else reads it.")
            .arg(bundlePath(*site), source));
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
            Text::tr("there are no secrets at %1; the first deploy makes them")
                .arg(bundlePath(*site)));
    }
    const Secret text = writeSecretsYaml(site->access().bundle);
    console->print(QString::fromUtf8(text.reveal()).trimmed());
    co_return 0;
}

Async<int> talosconfig(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(file,
        clientTalosconfig(site, {arguments.role}, std::chrono::hours {arguments.hours}, stop));
    console->print(QString::fromUtf8(file.content).trimmed());
    co_return 0;
}

} // namespace castello::cli
