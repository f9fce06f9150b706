# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    browser.cpp
    codehighlighter.cpp
    codelayout.cpp
    confirmation.cpp
    emptypage.cpp
    flowlayout.cpp
    focus.cpp
    formdialog.cpp
    lazypanel.cpp
    noticebar.cpp
    codeview.cpp
    elidedlabel.cpp
    differenceview.cpp
    messagearea.cpp
    paneltabs.cpp
    parts.cpp
    segments.cpp
    sentence.cpp
    spokenlabel.cpp
    steadyscroll.cpp
    style/appstyle.cpp
    style/icons.cpp
    findbar.cpp
    itemmarks.cpp
)
file(GLOB_RECURSE style CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/style/*)
qt_add_resources(castello_window look PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${style})
