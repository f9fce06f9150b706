# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    commandbox.cpp
    imagesdialog.cpp
    loginbox.cpp
    offerbox.cpp
    providerconnector.cpp
    providerdialog.cpp
    providerjobs.cpp
    proxmoxui.cpp
    serverbox.cpp
    verdictbox.cpp
)
