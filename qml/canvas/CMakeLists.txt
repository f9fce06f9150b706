# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The drawing: what is drawn (scene/, plain values), its models, and QML that shows them.
castello_add_library(castello_canvas MOC)
set_source_files_properties(Tones.qml PROPERTIES QT_QML_SINGLETON_TYPE TRUE)
qt_add_qml_module(castello_canvas
    URI Castello.Canvas
    VERSION 1.0
    RESOURCE_PREFIX /qt/qml
    IMPORTS Castello.Theme
    DEPENDENCIES QtQuick
    SOURCES
        models/arrange.cpp
        gestures/canvasgestures.h gestures/canvasgestures.cpp
        models/canvasitemsmodel.h models/canvasitemsmodel.cpp
        gestures/canvaskeys.h gestures/canvaskeys.cpp
        painting/canvaslook.h painting/canvaslook.cpp
        models/canvasviewmodel.h models/canvasviewmodel.cpp
        models/canvasviewport.h models/canvasviewport.cpp
        painting/capacitybar.h
        painting/dotgrid.h painting/dotgrid.cpp
        painting/edgecurve.cpp
        painting/edges.h painting/edges.cpp
        painting/farview.h painting/farview.cpp
        painting/ink.h painting/ink.cpp
        gestures/itemdrag.cpp
        models/itemsearch.cpp
        painting/legend.h painting/legend.cpp
        painting/marks.cpp
        painting/minimap.h painting/minimap.cpp
        models/paletteentries.cpp
        gestures/rubberband.h gestures/rubberband.cpp
        scene/automaticlayout.cpp
        scene/canvasitem.cpp
        scene/hostcapacity.cpp
        scene/hostdrawing.cpp
        scene/hostitems.cpp
        scene/itemtip.cpp
        scene/networkitems.cpp
        scene/problems.cpp
        scene/scenebuilder.cpp
        scene/serviceitems.cpp
        painting/viewpicture.h painting/viewpicture.cpp
        models/viewportproxymodel.h models/viewportproxymodel.cpp
    QML_FILES
        AttentionChip.qml
        Backdrop.qml
        Badge.qml
        Canvas.qml
        CanvasDelegate.qml
        CanvasMouse.qml
        CanvasText.qml
        CanvasTitle.qml
        CanvasWorld.qml
        CapacityMeter.qml
        Chip.qml
        ClickArea.qml
        CountStepper.qml
        EmptyState.qml
        EndpointBadge.qml
        GestureLayer.qml
        GroupHeader.qml
        Guides.qml
        HostItem.qml
        HoverTip.qml
        InkButton.qml
        ItemFrame.qml
        Legend.qml
        MachineCard.qml
        Minimap.qml
        NetworkBus.qml
        ProblemMark.qml
        ServiceCard.qml
        StartButton.qml
        StateMark.qml
        TextButton.qml
        Tones.qml
        ZoomBar.qml
)
# What Qt makes for the types of QML includes their headers without a folder.
target_include_directories(castello_canvas PRIVATE gestures models painting)
target_link_libraries(castello_canvas PUBLIC castello_workspace castello_theme castello_themeplugin Qt6::Quick)
