# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# The real executables, run as a person runs them, each test with a lab of its own.
function(castello_add_acceptance_test name)
    add_test(NAME ${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
    set_tests_properties(${name} PROPERTIES
        LABELS acceptance
        ENVIRONMENT "CASTELLO_SOURCE_DIR=${CMAKE_SOURCE_DIR};CASTELLO_BINARY_DIR=${CMAKE_BINARY_DIR}")
endfunction()

castello_add_acceptance_test(tst_firstcastle)
castello_add_acceptance_test(tst_clearerrors)
castello_add_acceptance_test(tst_comeandgo)
castello_add_acceptance_test(tst_importing)
castello_add_acceptance_test(tst_quietness)
castello_add_acceptance_test(tst_canaries)
castello_add_acceptance_test(tst_manymachines)
castello_add_acceptance_test(tst_leastprivilege)
castello_add_acceptance_test(tst_threehosts)
castello_add_acceptance_test(tst_template)
castello_add_acceptance_test(tst_bothskies)
castello_add_acceptance_test(tst_exporttofu)
castello_add_acceptance_test(tst_livingchanges)
castello_add_acceptance_test(tst_lookinginside)
castello_add_acceptance_test(tst_etcdrescue)
castello_add_acceptance_test(tst_installed)
castello_add_acceptance_test(tst_portal)
castello_add_acceptance_test(tst_ownsources)
castello_add_acceptance_test(tst_report)
castello_add_acceptance_test(tst_doctorcommand)
castello_add_acceptance_test(tst_upgrading)
castello_add_acceptance_test(tst_risingwithdata)
castello_mostly_waits(tst_firstcastle tst_manymachines tst_quietness tst_upgrading)

# Thirty kills at seeded moments; ./dev soak does one after every event.
add_test(NAME tst_killanywhere COMMAND python3 -B ${CMAKE_SOURCE_DIR}/tests/soak/kill_anywhere.py
    --castello $<TARGET_FILE:castello> --kills 30 --per-round 6)
set_tests_properties(tst_killanywhere PROPERTIES LABELS acceptance TIMEOUT 1200)

qt_add_executable(castello-reveal castello-reveal.cpp)
target_link_libraries(castello-reveal PRIVATE castello_settings castello_opening)

# A reader of the accessibility bus, for tst_screenreader.
find_package(Qt6 REQUIRED COMPONENTS DBus)
qt_add_executable(castello-screenreader
    screenreader/accessibilitybus.cpp screenreader/castello-screenreader.cpp)
target_link_libraries(castello-screenreader PRIVATE castello_settings castello_test_places castello_model Qt6::DBus Qt6::Test)
castello_add_acceptance_test(tst_screenreader)
set_tests_properties(tst_screenreader PROPERTIES TIMEOUT 1200 COST 1000)
add_subdirectory(window)

# What is on the screen and where, for tst_realwindow.
qt_add_executable(castello-onscreen screenreader/accessibilitybus.cpp screenreader/castello-onscreen.cpp)
target_link_libraries(castello-onscreen PRIVATE castello_settings Qt6::DBus)
castello_add_acceptance_test(tst_realwindow)
set_tests_properties(tst_realwindow PROPERTIES TIMEOUT 900)
