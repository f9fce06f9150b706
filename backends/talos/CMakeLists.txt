# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(proto)

castello_add_library(castello_talos)
target_sources(castello_talos PRIVATE
    archivedfile.cpp
    clustersurvey.cpp
    configdifference.cpp
    containers.cpp
    etcdcalls.cpp
    etcdsnapshot.cpp
    etcddata.cpp
    grpccall.cpp
    grpcstatus.cpp
    grpcstream.cpp
    kubeconfigarchive.cpp
    talosclient.cpp
    talosprobe.cpp
    talosresource.cpp
    talosstate.cpp
    talostroubles.cpp
    upgradecalls.cpp
)
target_link_libraries(castello_talos
    PUBLIC castello_http
    PRIVATE castello_talos_proto ZLIB::ZLIB)
