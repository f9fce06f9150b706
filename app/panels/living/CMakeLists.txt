# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    backupcard.cpp
    drillmodel.cpp
    drillpanel.cpp
    eventspanel.cpp
    healthpanel.cpp
    livingpanel.cpp
    livingtable.cpp
    logspanel.cpp
    logview.cpp
    rootcauseview.cpp
    usagechart.cpp
    usagemodel.cpp
    usagepanel.cpp
)
