# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# What all providers have in common; the engine links nothing else of them.
castello_add_library(castello_providers)
target_sources(castello_providers PRIVATE credentials.cpp provider.cpp)
target_link_libraries(castello_providers PUBLIC castello_imagefactory castello_secrets)

# Each provider adds its library to this one.
add_library(castello_all_providers INTERFACE)
add_subdirectory(aws)
add_subdirectory(proxmox)
