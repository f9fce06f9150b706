# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_run)
target_sources(castello_run PRIVATE durablefile.cpp history.cpp journal.cpp patience.cpp planrunner.cpp schedule.cpp)
target_link_libraries(castello_run PUBLIC castello_async castello_model PRIVATE castello_log)
