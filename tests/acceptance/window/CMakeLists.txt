# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# The window, driven in process as a person drives it, against labs of its own.
castello_add_library(castello_test_window)
target_sources(castello_test_window PRIVATE randomhand.cpp windowdriver.cpp)
target_link_libraries(castello_test_window PUBLIC castello_window castello_test_places Qt6::QuickWidgets Qt6::Test)

castello_add_test_program(tests_acceptance)
add_dependencies(tests_acceptance castello)
set(options LINK castello_test_window PROPERTIES LABELS acceptance TIMEOUT 1200)
castello_add_test(tst_windowmouse ${options} COST 60)
castello_add_test(tst_drawhomelab FULL ${options} COST 60)
castello_add_test(tst_randomedits FULL ${options} COST 200)
castello_add_test(tst_windowkeyboard FULL ${options} COST 60)
castello_add_test(tst_windowwatchdog FULL ${options} COST 200)
castello_add_test(tst_realtarget FULL ${options} COST 200)
castello_add_test(tst_windowcommands FULL ${options} COST 100)
castello_add_test(tst_blogwindow FULL ${options} COST 40)

# For README: ./dev screenshots
castello_add_executable(castello-animation castello-animation.cpp)
target_link_libraries(castello-animation PRIVATE castello_test_window)
