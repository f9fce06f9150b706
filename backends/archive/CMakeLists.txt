# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_archive)
target_sources(castello_archive PRIVATE gzip.cpp targz.cpp)
target_link_libraries(castello_archive PUBLIC castello_model PRIVATE ZLIB::ZLIB)
target_compile_definitions(castello_archive PRIVATE ZLIB_CONST)
