# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    cilium.cpp
    generators.cpp
    proxy.cpp
    storagemachines.cpp
)
add_subdirectory(flux)
add_subdirectory(site)
add_subdirectory(talos)
add_subdirectory(tofu)
