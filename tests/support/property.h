// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

// With libc++, rapidcheck lacks an include and uses what C++23 deprecates.
#include <exception>
QT_WARNING_PUSH
QT_WARNING_DISABLE_DEPRECATED
#include <rapidcheck.h>
QT_WARNING_POP

#include <string>
#include <utility>

namespace castello::test {

/// Runs a rapidcheck property; false when a counter-example was found (printed, with its seed).
/// The seed is fixed so that a run can be repeated; RC_PARAMS in the environment overrides it:
/// RC_PARAMS="seed=7 max_success=10000".
template <class Property>
[[nodiscard]] bool holds(const std::string &description, Property &&property)
{
    if (!qEnvironmentVariableIsSet("RC_PARAMS")) {
        const QByteArray cases = qgetenv("CASTELLO_PROPERTY_CASES"); // see castello_many_cases
        qputenv("RC_PARAMS", "seed=20261122 max_success=" + (cases.isEmpty() ? "200" : cases));
    }
    return rc::check(description, std::forward<Property>(property));
}

} // namespace castello::test
