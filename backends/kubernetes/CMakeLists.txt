# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_kubernetes MOC)
target_sources(castello_kubernetes PRIVATE
    channelsocket.cpp
    kubeconfig.cpp
    kubernetesapi.cpp
    kubernetesclient.cpp
    kubernetesdrain.cpp
    kubernetesjson.cpp
    kubernetesobjects.cpp
    kubernetesstreams.cpp
    outofservice.cpp
    podstreams.cpp
)
target_link_libraries(castello_kubernetes PUBLIC castello_http)
