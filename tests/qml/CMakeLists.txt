# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_qml)
add_subdirectory(workspace)
add_subdirectory(canvas)
add_subdirectory(diagram)
