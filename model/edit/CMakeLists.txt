# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    adding.cpp
    alterations.cpp
    castlechange.cpp
    components.cpp
    connecting.cpp
    counting.cpp
    discard.cpp
    freeplaces.cpp
    itempath.cpp
    links.cpp
    castlewriter.cpp
    newcastle.cpp
    operators.cpp
    owndomain.cpp
    placing.cpp
    presets.cpp
    removing.cpp
    rename.cpp
)
