# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_app PRIVATE providercheck.cpp)
target_sources(castello_window PRIVATE connectdialog.h providerpage.cpp providerui.cpp)

add_subdirectory(aws)
add_subdirectory(proxmox)
