# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    allfixes.cpp
    castledocument.cpp
    clipboard.cpp
    documentedit.cpp
    editplaces.cpp
    fieldchange.cpp
    patchfiles.cpp
    realpath.cpp
    textpaths.cpp
    textranges.cpp
    yamlblock.cpp
)
