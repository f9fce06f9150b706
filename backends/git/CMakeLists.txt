# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_git)
target_sources(castello_git PRIVATE
    gitaccess.cpp
    gitcopy.cpp
    giterror.cpp
    gitlogin.cpp
    gitobjects.cpp
    gitupdate.cpp
    gitwire.cpp
    knownhosts.cpp
    worktree.cpp
)
target_link_libraries(castello_git PUBLIC castello_async PRIVATE castello_log PkgConfig::LibGit2)
