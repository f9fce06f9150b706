# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The HTTP server alone, for whoever shows something of the lab over HTTP.
castello_add_library(castello_lab_http MOC)
target_sources(castello_lab_http PRIVATE
    
    httpconnection.cpp
    httpmessage.cpp
    httpserver.cpp)
target_link_libraries(castello_lab_http PUBLIC castello_model Qt6::Network)

castello_add_library(castello_lab_shell MOC)
target_sources(castello_lab_shell PRIVATE
        cloud.cpp
    controlsocket.cpp

    drills.cpp
    githost.cpp
    idleclients.cpp
    lablog.cpp
    labproxy.cpp
    labservers.cpp
    labshell.cpp
    labtemplate.cpp
    requesttally.cpp
    universe.cpp)
target_link_libraries(castello_lab_shell
    PUBLIC castello_lab_core castello_lab_guests castello_lab_guests_face castello_lab_http
    PRIVATE castello_http castello_lab_client castello_secrets PkgConfig::LibGit2)

castello_add_executable(castello-lab main.cpp)
target_link_libraries(castello-lab PRIVATE castello_http castello_lab_shell castello_lab_client castello_secrets)
