// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/preflight/preflight.h"

#include "backends/engine/core/site.h"
#include "backends/engine/preflight/addresscheck.h"
#include "backends/engine/preflight/imagecheck.h"
#include "backends/engine/preflight/secretscheck.h"

namespace castello {

namespace {

QList<Machine> machinesWith(
    StepKind kind, const Cluster &cluster, const Plan &plan, const QString &provider)
{
    QList<Machine> machines;
    for (const Step &step : plan.steps) {
        const Machine *machine = step.kind == kind ? cluster.findMachine(*step.machine) : nullptr;
        if (machine != nullptr && machine->host.provider == provider) {
            machines.append(*machine);
        }
    }
    return machines;
}

} // namespace

Async<QList<Diagnostic>> preflight(ClusterPointer cluster, Plan plan, std::stop_token stop)
{
    std::vector<Async<QList<Diagnostic>>> checks;
    for (const QString &provider : cluster->site->providers.keys()) {
        const ProviderPointer there = cluster->site->providers.value(provider);
        if (const auto created = machinesWith(StepKind::CreateVm, *cluster, plan, provider);
            !created.isEmpty()) {
            checks.push_back(there->preflight(created, stop));
        }
        const auto migrated = machinesWith(StepKind::MigrateVm, *cluster, plan, provider);
        if (!migrated.isEmpty()) {
            checks.push_back(there->preflightMigrations(migrated, stop));
        }
        auto changed = machinesWith(StepKind::ConfigureVm, *cluster, plan, provider);
        changed.removeIf(
            [&migrated](const Machine &machine) { return migrated.contains(machine); });
        if (!changed.isEmpty()) {
            checks.push_back(there->preflightChanges(changed, stop));
        }
    }
    checks.push_back(checkAddresses(cluster, plan, stop));
    Plan fetching = plan; // an image that is arriving needs no Image Factory
    fetching.steps.removeIf([&cluster](const Step &step) {
        return step.host && cluster->world.hostsReceivingImage.contains(*step.host);
    });
    checks.push_back(checkImage(cluster->site, fetching, stop));
    checks.push_back(checkExtensionNames(cluster->site, plan, stop));
    checks.push_back(checkSecrets(cluster, plan, stop));
    QList<Diagnostic> findings;
    std::optional<Error> error;
    for (auto &check : checks) { // every one of them, so that none is left behind
        const auto found = co_await check;
        if (found) {
            findings += *found;
        } else if (!error) {
            error = found.error();
        }
    }
    if (error) {
        co_return std::unexpected(*error);
    }
    QList<Diagnostic> distinct; // new and changed machines may lack the same
    std::ranges::copy_if(findings,
        std::back_inserter(distinct),
        [&distinct](const Diagnostic &finding) { return !distinct.contains(finding); });
    co_return distinct;
}

} // namespace castello
