// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/departure.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

Plan departureOf(Plan destroy)
{
    using enum StepKind;
    // Every destroy without a last backup lists the volumes, which helps only while machines run.
    const bool stops = std::ranges::contains(destroy.steps, StopVm, &Step::kind);
    destroy.steps.removeIf([stops](const Step &step) {
        return step.kind != KeepCertificates && step.kind != BackUpVolumes && step.kind != StopVm
            && !(step.kind == ListVolumes && stops);
    });
    for (MachineChange &machine : destroy.machines) {
        machine
            = {machine.name, machine.id, Action::Update, {}, {}, {{u"power"_s, u"on"_s, u"off"_s}}};
    }
    destroy.notes.clear();
    return destroy;
}

} // namespace castello
