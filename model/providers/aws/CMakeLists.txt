# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    awskeys.cpp
    awskind.cpp
    awslayout.cpp
    awsplanner.cpp
    awsporting.cpp
    awsrules.cpp
    instancetypes.cpp
)
