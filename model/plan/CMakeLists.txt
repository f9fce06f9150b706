# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    changesteps.cpp
    clustersteps.cpp
    departure.cpp
    destroyplan.cpp
    diagnosis.cpp
    drift.cpp
    etcdmembers.cpp
    filechange.cpp
    gitopssteps.cpp
    hiddenvm.cpp
    lifespan.cpp
    machinesteps.cpp
    migration.cpp
    observed.cpp
    ownership.cpp
    plan.cpp
    plandraft.cpp
    planjson.cpp
    planner.cpp
    plannotes.cpp
    plansummary.cpp
    plantime.cpp
    removalsteps.cpp
    replicasteps.cpp
    runevent.cpp
    stepchain.cpp
    stepkinds.cpp
    tofusteps.cpp
    trouble.cpp
    upgrademark.cpp
    upgraderoute.cpp
    upgradesteps.cpp
    versionchecks.cpp
    volumesteps.cpp
)
