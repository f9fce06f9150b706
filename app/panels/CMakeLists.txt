# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(canvas)
add_subdirectory(history)
add_subdirectory(inspector)
add_subdirectory(living)
add_subdirectory(outline)
add_subdirectory(palette)
add_subdirectory(plan)
add_subdirectory(preview)
add_subdirectory(problems)
add_subdirectory(review)
add_subdirectory(runview)
add_subdirectory(setup)
add_subdirectory(text)
target_sources(castello_window PRIVATE shippedschema.cpp)
qt_add_resources(castello_window schema PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
    FILES ${CMAKE_SOURCE_DIR}/resources/castle.schema.json)
