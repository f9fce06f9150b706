# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_aws_api)
target_sources(castello_aws_api PRIVATE
    accesskeys.cpp
    account.cpp
    answer.cpp
    balancers.cpp
    calls.cpp
    catalog.cpp
    client.cpp
    instances.cpp
    keyprocess.cpp
    keysource.cpp
    network.cpp
    permissions.cpp
    profiles.cpp
    refusals.cpp
    securitygroups.cpp
    services.cpp
    session.cpp
    signature.cpp
    xmlelement.cpp
)
target_link_libraries(castello_aws_api PUBLIC castello_http PRIVATE castello_providers)
