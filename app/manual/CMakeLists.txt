# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The table of `castello --help` as man page, shell completions and docs/commands.md. Each file in templates/ has the
# text around it.
castello_add_executable(castello-manual completions.cpp main.cpp pages.cpp)
set_target_properties(castello-manual PROPERTIES UNITY_BUILD ${CASTELLO_UNITY})
target_link_libraries(castello-manual PRIVATE castello_app)

set(made)
foreach(name _castello castello.1 castello.bash castello.fish commands.md)
    set(template ${CMAKE_CURRENT_SOURCE_DIR}/templates/${name})
    add_custom_command(OUTPUT ${name} COMMAND castello-manual ${template} ${name} DEPENDS castello-manual ${template} VERBATIM)
    list(APPEND made ${name})
endforeach()
add_custom_target(manual ALL DEPENDS ${made})
