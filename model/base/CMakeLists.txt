# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    diagnostic.cpp
    duration.cpp
    error.cpp
    printable.cpp
    remedy.cpp
    shellword.cpp
    units.cpp
)
