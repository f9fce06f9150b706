# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_log)
target_sources(castello_log PRIVATE calllog.cpp logfile.cpp)
target_link_libraries(castello_log PUBLIC castello_model)
