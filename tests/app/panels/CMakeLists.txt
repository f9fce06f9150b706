# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(text)
add_subdirectory(outline)
add_subdirectory(palette)
add_subdirectory(problems)
add_subdirectory(canvas)
add_subdirectory(inspector)
add_subdirectory(living)
add_subdirectory(preview)
add_subdirectory(plan)
add_subdirectory(runview)
add_subdirectory(history)
