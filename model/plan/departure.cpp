// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/departure.h"

namespace castello {

using namespace Qt::StringLiterals;

Plan departureOf(Plan destroy)
{
    using enum StepKind;
    destroy.steps.removeIf([](const Step &step) {
        return step.kind != KeepCertificates && step.kind != BackUpVolumes && step.kind != StopVm;
    });
    for (MachineChange &machine : destroy.machines) {
        machine
            = {machine.name, machine.id, Action::Update, {}, {}, {{u"power"_s, u"on"_s, u"off"_s}}};
    }
    destroy.notes.clear();
    return destroy;
}

} // namespace castello
