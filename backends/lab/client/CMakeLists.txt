# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_lab_client)
target_sources(castello_lab_client PRIVATE
    attachedclock.cpp
    labaddressmap.cpp
    labclient.cpp
    labcontrol.cpp
    labkeystore.cpp
    labpaths.cpp
    labprocess.cpp)
target_link_libraries(castello_lab_client PUBLIC castello_async castello_http castello_model castello_secrets Qt6::Network QCoro6::Network)
