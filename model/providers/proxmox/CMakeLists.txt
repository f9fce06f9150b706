# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    connectionrules.cpp
    failures.cpp
    freevmids.cpp
    hardwarerules.cpp
    machinecards.cpp
    machinedevices.cpp
    machinedisks.cpp
    newprovider.cpp
    processortype.cpp
    providernamerules.cpp
    proxmoxkeys.cpp
    proxmoxkind.cpp
    proxmoxplanner.cpp
    proxmoxrules.cpp
    proxmoxtofu.cpp
    talosimage.cpp
    templaterules.cpp
    vmdrift.cpp
    vmidrules.cpp
    vmids.cpp
)
