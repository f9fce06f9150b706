# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    fluxchecks.cpp
    fluxdoctor.cpp
    fluxneeds.cpp
    fluxorder.cpp
    fluxunits.cpp
    helmfiles.cpp
    knowncharts.cpp
    routedhosts.cpp
)
