# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    catalogue.cpp
    extensions.cpp
    kubernetesversions.cpp
    locks.cpp
    offers.cpp
    removedapis.cpp
    talosrelease.cpp
)
qt_add_resources(castello_model versions PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
    FILES ${CMAKE_SOURCE_DIR}/resources/versions.yaml ${CMAKE_SOURCE_DIR}/resources/extensions.yaml)
