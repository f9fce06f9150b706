# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_opening)
target_sources(castello_opening PRIVATE
    lab/furniture.cpp
    lab/rehearsal.cpp
    lab/standins.cpp
    makesite.cpp
    openprovider.cpp
    opensite.cpp
    setup/gitchecks.cpp
    setup/keyentries.cpp
    setup/publishingsteps.cpp
    setup/setupchecks.cpp
    target.cpp
    tokens.cpp
)
target_link_libraries(castello_opening PUBLIC
    castello_engine castello_lab_client castello_all_providers)
