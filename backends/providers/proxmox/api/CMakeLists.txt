# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_proxmox_api)
target_sources(castello_proxmox_api PRIVATE
    drivechange.cpp
    hostaddresses.cpp
    overview.cpp
    propertystring.cpp
    proxmoxcapabilities.cpp
    proxmoxclient.cpp
    proxmoxerror.cpp
    proxmoxlogins.cpp
    proxmoxpower.cpp
    proxmoxreads.cpp
    proxmoxtask.cpp
    proxmoxvmreads.cpp
    tasktext.cpp
    proxmoxwire.cpp
    upid.cpp
    vmwire.cpp
)
target_link_libraries(castello_proxmox_api PUBLIC castello_http)
