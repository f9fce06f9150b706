# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    assess.cpp
    backuphealth.cpp
    castleevent.cpp
    challenges.cpp
    drill.cpp
    fluxhealth.cpp
    healthitem.cpp
    healthreport.cpp
    itemstates.cpp
    loglines.cpp
    machinehealth.cpp
    observedcastle.cpp
    publishing.cpp
    rootcauses.cpp
    storagehealth.cpp
    upkeep.cpp
    usage.cpp
    workloadhealth.cpp
    workloads.cpp
)
