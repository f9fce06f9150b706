# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The diagram in the window: its view model, its gestures, and the controls above it.
castello_add_library(castello_canvas MOC)
qt_add_qml_module(castello_canvas
    URI Castello.Canvas
    VERSION 1.0
    RESOURCE_PREFIX /qt/qml
    IMPORTS Castello.Theme
    DEPENDENCIES QtQuick
    SOURCES
        gestures/canvasgestures.h gestures/canvasgestures.cpp
        gestures/canvaskeys.h gestures/canvaskeys.cpp
        gestures/itemdrag.cpp
        gestures/rubberband.h gestures/rubberband.cpp
        models/arrange.cpp
        models/canvasitemsmodel.h models/canvasitemsmodel.cpp
        models/canvasviewmodel.h models/canvasviewmodel.cpp
        models/canvasviewport.h models/canvasviewport.cpp
        models/examples.h models/examples.cpp
        models/flowswitch.h
        models/hittest.cpp
        models/itemsearch.cpp
        models/paletteentries.cpp
        models/viewportproxymodel.h models/viewportproxymodel.cpp
        painting/ink.h painting/ink.cpp
        painting/legend.h painting/legend.cpp
        painting/minimap.h painting/minimap.cpp
        painting/scenepicture.h painting/scenepicture.cpp
    QML_FILES
        AttentionChip.qml
        Canvas.qml
        CanvasDelegate.qml
        CanvasMouse.qml
        CanvasText.qml
        CanvasTitle.qml
        CanvasWorld.qml
        Chip.qml
        ClickArea.qml
        CountStepper.qml
        EmptyState.qml
        FlowSwitches.qml
        GestureLayer.qml
        Guides.qml
        HoverTip.qml
        InkButton.qml
        Legend.qml
        Minimap.qml
        PendingChip.qml
        StartButton.qml
        TextButton.qml
        ZoomBar.qml
)
# What Qt makes for the types of QML includes their headers without a folder.
target_include_directories(castello_canvas PRIVATE gestures models painting)
target_link_libraries(castello_canvas PUBLIC castello_diagram castello_themeplugin Qt6::Quick)
set(samples ${CMAKE_SOURCE_DIR}/resources/samples)
qt_add_resources(castello_canvas examples PREFIX /examples BASE ${samples}
    FILES ${samples}/blog.castle.yaml ${samples}/homelab.castle.yaml ${samples}/hybrid.castle.yaml
        ${samples}/media.castle.yaml ${samples}/single.castle.yaml)
