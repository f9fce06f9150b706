# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_http)
target_sources(castello_http PRIVATE
    addressmap.cpp
    fetching.cpp
    formencoding.cpp
    httpclient.cpp
    httpexchange.cpp
    httpmessage.cpp
    httpproxy.cpp
    httpresponseparser.cpp
    serverlook.cpp
    tcpprobe.cpp
    tlskeys.cpp
    tlsprobe.cpp
    tlstrust.cpp
    websocketframes.cpp
)
target_link_libraries(castello_http PUBLIC castello_async castello_log Qt6::Network QCoro6::Network PRIVATE OpenSSL::Crypto)
