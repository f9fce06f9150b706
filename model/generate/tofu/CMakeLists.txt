# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    hclwriter.cpp
    tofuproject.cpp
    tofuvariables.cpp
)
file(GLOB project_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/tofu/*)
qt_add_resources(castello_model tofu PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${project_files})
