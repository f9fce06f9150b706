# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    palettepanel.cpp
    palettetile.cpp
    sidebarrail.cpp
)
