# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    porting.cpp
    clouddeployment.cpp
    providerkind.cpp
)
add_subdirectory(proxmox)
add_subdirectory(aws)
