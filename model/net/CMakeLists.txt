# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    addresslist.cpp
    addressrange.cpp
    cidr.cpp
    ipaddress.cpp
    macaddress.cpp
)
