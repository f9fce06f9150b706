# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    castlesettings.cpp
    classicconfig.cpp
    commonconfig.cpp
    generatetalos.cpp
    kubedocuments.cpp
    machineconfig.cpp
    networkdocuments.cpp
    registries.cpp
    schematic.cpp
    talosconfig.cpp
    taloscontract.cpp
    talospatch.cpp
    tokenissuer.cpp
    volumedocuments.cpp
)
