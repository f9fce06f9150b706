# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    diagramexcerpt.cpp
    filecontent.cpp
    fileowner.cpp
    filepage.cpp
    filetree.cpp
    filetreemodel.cpp
    previewpanel.cpp
    previewsecrets.cpp
    previewsource.cpp
    previewstate.cpp
)
