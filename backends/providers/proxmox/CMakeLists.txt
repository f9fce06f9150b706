# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(api)
castello_add_library(castello_proxmox)
target_sources(castello_proxmox PRIVATE
    claims.cpp
    hostcapacities.cpp
    images/imagecache.cpp
    images/imagefile.cpp
    images/imageformat.cpp
    images/imagestate.cpp
    images/imagesteps.cpp
    interruptedrun.cpp
    keeplogin.cpp
    look.cpp
    openproxmox.cpp
    orphanedvolumes.cpp
    preflight/capacityrules.cpp
    preflight/devicerules.cpp
    preflight/grants.cpp
    preflight/hostaddresses.cpp
    preflight/hostrules.cpp
    preflight/imagerules.cpp
    preflight/judge.cpp
    preflight/migrationrules.cpp
    preflight/preflight.cpp
    preflight/questions.cpp
    preflight/rights.cpp
    preflight/rightsrules.cpp
    preflight/storagecontent.cpp
    preflight/survey.cpp
    preflight/templaterules.cpp
    proxmoxcluster.cpp
    proxmoxprovider.cpp
    stepattempts.cpp
    steps/createvm.cpp
    steps/migratevm.cpp
    steps/proxmoxtasks.cpp
    steps/stepvm.cpp
    steps/vmsteps.cpp
    templates.cpp
    vmplaces.cpp
)
target_link_libraries(castello_proxmox PUBLIC castello_proxmox_api castello_providers)
target_link_libraries(castello_all_providers INTERFACE castello_proxmox)
