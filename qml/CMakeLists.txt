# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(workspace)
add_subdirectory(theme)
add_subdirectory(diagram)
add_subdirectory(canvas)
