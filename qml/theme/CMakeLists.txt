# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# Colours and measures, for QML (import Castello.Theme) and for widgets.
castello_add_library(castello_theme MOC)
qt_add_qml_module(castello_theme
    URI Castello.Theme
    VERSION 1.0
    RESOURCE_PREFIX /qt/qml
    DEPENDENCIES QtQuick
    SOURCES glyphimage.cpp palette.h palette.cpp theme.h theme.cpp
)
target_link_libraries(castello_theme PUBLIC Qt6::Gui Qt6::Qml)
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(castello_theme icons PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${icons})
