// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/runevent.h"

namespace castello {

using namespace Qt::StringLiterals;

QString nameOf(StepState state)
{
    switch (state) {
    case StepState::Waiting:
        return u"waiting"_s;
    case StepState::Running:
        return u"running"_s;
    case StepState::Succeeded:
        return u"succeeded"_s;
    case StepState::Failed:
        return u"failed"_s;
    case StepState::Cancelled:
        return u"cancelled"_s;
    case StepState::Blocked:
        return u"blocked"_s;
    case StepState::Skipped:
        return u"skipped"_s;
    }
    Q_UNREACHABLE_RETURN({});
}

} // namespace castello
