// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/arguments.h"
#include "app/cli/console.h"
#include "backends/async/async.h"
#include "model/base/diagnostic.h"
#include "model/castle/castle.h"

#include <stop_token>

/// One function per command, in commands/<name>.cpp. Each returns the exit code or an error.

namespace castello::cli {

[[nodiscard]] Async<int> validate(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> exportTofuProject(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> diagram(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> port(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> moveCastle(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> generate(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> plan(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> deploy(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> migrate(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> destroy(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> adopt(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> status(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> health(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> events(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> logs(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> top(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> operate(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> shell(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> forward(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> kubeconfig(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> snapshot(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> backup(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> backups(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> volumesList(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> upkeep(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> versions(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> recover(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> imagesList(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> imagesPrune(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> imagesAdd(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> report(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> rehearse(
    Arguments arguments, const Console *console, std::stop_token stop);
/// The part of `provider check` for the user's own servers: certificate, token, privileges,
/// storages.
[[nodiscard]] Async<QList<Diagnostic>> checkOwnServers(
    Arguments arguments, Castle castle, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> providerCheck(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> providerCommands(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> setValue(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> newCastle(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> importFiles(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> secretsImport(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> secretsExport(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> talosconfig(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> identityNew(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> identityShow(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> identityCluster(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> deployKey(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> renew(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> fluxReconcile(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> fluxDiff(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> fluxDoctor(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> fluxSuspend(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> fluxResume(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> secretSet(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> secretAllow(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> secretRemove(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labStatus(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labReset(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labExec(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labPush(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labAws(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> awsPolicy(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labStop(Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labAddVm(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labCloneVm(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labMishap(
    Arguments arguments, const Console *console, std::stop_token stop);
[[nodiscard]] Async<int> labOutage(
    Arguments arguments, const Console *console, std::stop_token stop);

} // namespace castello::cli
