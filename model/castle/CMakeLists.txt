# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    addressuse.cpp
    castle.cpp
    castlegrammar.cpp
    castlereader.cpp
    corrections.cpp
    cursor.cpp
    dualstack.cpp
    foreignaddresses.cpp
    leafwriter.cpp
    lifetime.cpp
    machine.cpp
    nearestkey.cpp
    neededsecrets.cpp
    providerkeys.cpp
    secretreferences.cpp
    shortforms.cpp
    sources.cpp
    valueforms.cpp
)
