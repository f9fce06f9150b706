# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    backupcomponents.cpp
    changereasons.cpp
    charts.cpp
    fluxapps.cpp
    fluxcharts.cpp
    fluxcomponents.cpp
    fluxitems.cpp
    fluxmanifest.cpp
    fluxobjects.cpp
    fluxparts.cpp
    generateflux.cpp
    gitversions.cpp
    imagelogins.cpp
    imageupdates.cpp
    ingresscomponents.cpp
    environmentpatch.cpp
    manifestfolder.cpp
    manifestmerge.cpp
    observability.cpp
    partlists.cpp
    renovate.cpp
)
