# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    changelist.cpp
    deployoutlook.cpp
    impactcards.cpp
    labnote.cpp
    reviewsheet.cpp
)
