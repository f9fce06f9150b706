# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The diagram of a castle: its content, its layout and its drawing. No QML and no window.
castello_add_library(castello_diagram)
target_sources(castello_diagram PRIVATE
    canvaslook.cpp
    content/hostcapacity.cpp
    content/machineitems.cpp
    content/networkitems.cpp
    content/problems.cpp
    content/serviceitems.cpp
    diagramexport.cpp
    drawing/carddrawing.cpp
    drawing/diagramcolors.cpp
    drawing/drawscene.cpp
    drawing/itemdrawer.cpp
    drawing/marks.cpp
    drawing/paintersurface.cpp
    drawing/svgsurface.cpp
    itemtip.cpp
    layout/freeplace.cpp
    layout/machinegrid.cpp
    layout/metrics.cpp
    layout/router.cpp
    layout/scenelayout.cpp
    layout/servicelayout.cpp
    scene.cpp
    scenebuilder.cpp
)
target_link_libraries(castello_diagram PUBLIC castello_workspace castello_theme)
