# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# What the canvas, the panels and the window share about the castle that is open.
castello_add_library(castello_workspace MOC)
target_sources(castello_workspace PRIVATE
    canvaslayout.cpp
    documentsession.cpp
    itemedits.cpp
    livestate.cpp
    pendingedits.cpp
    selection.cpp
    sessioncommands.cpp
)
target_link_libraries(castello_workspace PUBLIC Qt6::Gui castello_model)
