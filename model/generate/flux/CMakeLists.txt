# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    charts.cpp
    fluxapps.cpp
    fluxcomponents.cpp
    fluxitems.cpp
    fluxmanifest.cpp
    fluxobjects.cpp
    generateflux.cpp
    imageupdates.cpp
    manifestfolder.cpp
)
