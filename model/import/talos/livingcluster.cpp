// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/livingcluster.h"

#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/linkfacts.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Of a machine whose config names none: the one at which it was asked, unless that is shared.
void takeLentAddress(FoundMachine &machine, const LivingMachine &living, const QString &vip)
{
    QStringList addresses = living.addresses;
    addresses.removeIf([&vip](const QString &it) { return it.section(u'/', 0, 0) == vip; });
    const auto asked = std::ranges::find_if(addresses,
        [&living](const QString &it) { return it.section(u'/', 0, 0) == living.askedAt; });
    machine.isAddressLent
        = takeAddress(machine, asked != addresses.end() ? *asked : addresses.value(0));
    machine.gateway = living.gateway;
}

FoundMachine machineOfLiving(const LivingMachine &living, FoundCluster &found)
{
    FoundMachine machine;
    machine.place = {living.hostname.isEmpty() ? living.askedAt : living.hostname};
    const auto said = [&machine](const QString &text, const QString &subject) {
        return ForeignValue {text, machine.place, subject, std::nullopt};
    };
    found.tell(Fact::Talos, said(living.talosVersion, u"version"_s));
    machine.image.emplace();
    for (const QString &extension : living.extensions) {
        takeExtension(said(extension, {}), *machine.image, found);
    }
    const ForeignValue text = said(QString::fromUtf8(living.config.reveal()), u"config"_s);
    machine.config = configPartsOf(unwrappedConfig(documentsIn(text, found), found), found, true);
    takeConfigFacts(machine, found);
    machine.name = living.hostname;
    machine.cores = living.cores;
    machine.memory = living.memory;
    machine.systemDisk = living.systemDisk;
    machine.dataDisks = living.dataDisks;
    return machine;
}

} // namespace

void readLivingCluster(const QList<LivingMachine> &living, FoundCluster &found)
{
    if (living.isEmpty()) {
        return;
    }
    QList<FoundMachine> machines;
    for (const LivingMachine &one : living) {
        machines.append(machineOfLiving(one, found));
    }
    for (qsizetype i = 0; i < machines.size(); ++i) {
        if (!machines.at(i).address) {
            takeLentAddress(machines[i], living.at(i), found.told(Fact::Vip).text);
        }
    }
    found.addMachines(machines);
    found.closeRoll();
}

} // namespace castello
