// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/generators.h"

#include "model/generate/flux/generateflux.h"
#include "model/generate/site/generatesites.h"
#include "model/generate/talos/generatetalos.h"

#include <array>

namespace castello {

namespace {

using Files = Result<QList<GeneratedFile>>;

/// The castle without machines that have no address yet: a machine config needs one.
Castle withAddressedMachines(Castle castle)
{
    castle.groups.removeIf([](const Group &group) {
        return group.addresses.isEmpty()
            || std::ranges::any_of(group.addresses, [&group](const AddressList &range) {
                   return group.count > 0 && !range.at(quint64(group.count - 1));
               });
    });
    return castle;
}

Files talosFiles(const GeneratorInput &input)
{
    return generateTalos(withAddressedMachines(input.castle),
        input.secrets,
        input.talosAdmin,
        {input.extraSans, input.logins});
}

constexpr auto kGenerators = std::to_array<Generator>({
    {kInfrastructureFolder, talosFiles},
    {kWorkloadsFolder,
        [](const GeneratorInput &in) -> Files {
            return generateFlux(in.castle, {in.fluxManifest});
        }},
    {kSitesFolder, [](const GeneratorInput &in) -> Files { return generateSites(in.castle); }},
});

} // namespace

std::span<const Generator> generators()
{
    return kGenerators;
}

} // namespace castello
