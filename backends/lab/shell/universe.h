// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/factory/imagefactory.h"
#include "backends/lab/core/pve/pveapi.h"
#include "backends/lab/core/wiremap.h"
#include "backends/lab/core/world.h"
#include "backends/lab/guests/guestpark.h"
#include "backends/lab/shell/cloud.h"
#include "backends/lab/shell/githost.h"

#include <QJsonArray>
#include <QJsonObject>

namespace castello::lab {

/// Everything that is simulated, on one virtual clock: what `reset` throws away and makes anew.
class Universe
{
public:
    /// `repositories`: the folder of its Git server; empty = it has none.
    explicit Universe(Scheduler::Time start, const QString &repositories = {});
    Universe(const Universe &) = delete;
    Universe &operator=(const Universe &) = delete;

    Scheduler scheduler;
    ImageFactory factory;
    GitHost git;
    WireMap wires;
    GuestPark guests;
    World world;
    PveApi api;
    Cloud cloud {scheduler, guests};
};

/// Whose rights the lab hands out: one user with one token.
[[nodiscard]] Identity labUser();
[[nodiscard]] Identity labToken();
/// Of another user, with the rights of `castello provider commands --for tofu`.
[[nodiscard]] Identity labTofuToken();

/// Puts in what a castle needs, generously, as often as one likes: `{hosts: [{name}], storages:
/// [{name, content: [..], shared: false}], bridges: [..], pools: [..], templates: [as
/// addTemplate]}`. The token gets exactly the rights of the least-privilege table, so that a deploy
/// which needs more fails here as it would at home. Errors: the text of what is wrong with the
/// request.
[[nodiscard]] QString furnish(World &world, const QJsonObject &request);

/// A person with the rights of the lab's user: `{user, password, totp: base32, recovery: [..]}`;
/// the last two may be missing.
[[nodiscard]] QString addUser(World &world, const QJsonObject &request);

/// A VM that is nobody's: `{vmid, name, host, tags, description, running}`.
[[nodiscard]] QString addForeignVm(World &world, const QJsonObject &request);

} // namespace castello::lab
