# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_lab)
add_subdirectory(core)
add_subdirectory(guests)
add_subdirectory(replay)
add_subdirectory(shell)
