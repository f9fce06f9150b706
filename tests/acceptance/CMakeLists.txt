# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# The real executables, run as a person runs them, each test with a lab of its own.
function(castello_add_acceptance_test name)
    castello_add_python_test(${name} FULL PROPERTIES LABELS acceptance COST 20 ${ARGN})
endfunction()

castello_add_python_test(tst_firstcastle PROPERTIES LABELS acceptance COST 60)
castello_add_acceptance_test(tst_clearerrors)
castello_add_python_test(tst_manual PROPERTIES LABELS acceptance)
castello_add_acceptance_test(tst_tutorial)
castello_add_acceptance_test(tst_comeandgo)
castello_add_acceptance_test(tst_importing)
castello_add_acceptance_test(tst_verbose DEPENDS castello-reveal)
castello_add_acceptance_test(tst_manymachines)
castello_add_acceptance_test(tst_leastprivilege)
castello_add_acceptance_test(tst_threehosts)
castello_add_acceptance_test(tst_template)
castello_add_acceptance_test(tst_bothskies)
castello_add_acceptance_test(tst_blogcommands)
castello_add_acceptance_test(tst_exporttofu)
castello_add_acceptance_test(tst_livingchanges)
castello_add_acceptance_test(tst_lookinginside)
castello_add_acceptance_test(tst_etcdcommands)
castello_add_acceptance_test(tst_ownsources)
castello_add_acceptance_test(tst_report)
castello_add_acceptance_test(tst_doctorcommand)
castello_add_acceptance_test(tst_upgrading)
castello_add_acceptance_test(tst_risingwithdata)
castello_add_acceptance_test(tst_untrustedcastle)
castello_add_acceptance_test(tst_fieldcases)
castello_add_acceptance_test(tst_hardwarecommands)

castello_add_executable(castello-reveal castello-reveal.cpp)
target_link_libraries(castello-reveal PRIVATE castello_opening)

add_subdirectory(window)

# The others need strace, /proc, signals or the Linux desktop.
if(NOT LINUX)
    return()
endif()
castello_add_acceptance_test(tst_installed DEPENDS manual)
castello_add_acceptance_test(tst_portal DEPENDS castello-onscreen)
castello_add_acceptance_test(tst_quietness DEPENDS castello-reveal)
castello_add_acceptance_test(tst_canaries DEPENDS castello-reveal)

# Thirty kills at seeded moments; ./dev soak does one after every event.
castello_add_test_command(tst_killanywhere FULL DEPENDS castello PROPERTIES LABELS acceptance TIMEOUT 1200 COST 60
    COMMAND python3 -B ${CMAKE_SOURCE_DIR}/tests/soak/kill_anywhere.py --castello $<TARGET_FILE:castello> --kills 30 --per-round 6)

# A reader of the accessibility bus, for tst_screenreader.
find_package(Qt6 REQUIRED COMPONENTS DBus)
castello_add_executable(castello-screenreader MOC
    screenreader/accessibilitybus.cpp screenreader/castello-screenreader.cpp)
target_link_libraries(castello-screenreader PRIVATE castello_test_places castello_model Qt6::DBus Qt6::Test)
castello_add_acceptance_test(tst_screenreader TIMEOUT 1200 COST 100 DEPENDS castello-screenreader)

# What is on the screen and where, for tst_realwindow.
castello_add_executable(castello-onscreen screenreader/accessibilitybus.cpp screenreader/castello-onscreen.cpp)
target_link_libraries(castello-onscreen PRIVATE Qt6::DBus)
castello_add_acceptance_test(tst_realwindow TIMEOUT 900 COST 100 DEPENDS castello-onscreen)
