# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_accessibility LINK castello_window)
castello_add_test(tst_castlefiles LINK castello_window)
castello_add_test(tst_importcommand LINK castello_window)
castello_add_test(tst_keyboard LINK castello_window Qt6::QuickWidgets)
castello_add_test(tst_machabits LINK castello_window Qt6::QuickWidgets)
castello_add_test(tst_mainwindow LINK castello_window)
castello_add_test(tst_notices LINK castello_window)
castello_add_test(tst_smallcomforts LINK castello_window)
castello_add_test(tst_workbench LINK castello_window)
foreach(name tst_cloudwindow tst_firstminute tst_livingwindow tst_runends tst_revealedsecrets tst_snapshotcommand) # with labs of their own
    castello_add_test(${name} FULL LINK castello_window Qt6::QuickWidgets PROPERTIES COST 30)
endforeach()
if(UNIX AND NOT APPLE)
    find_package(Qt6 REQUIRED COMPONENTS DBus)
    castello_add_test(tst_desktopnotifier LINK castello_window Qt6::DBus)
endif()
castello_add_test(tst_palette LINK castello_theme)
castello_add_test(tst_checklist LINK castello_window)
castello_add_test(tst_counterparts LINK castello_window)
castello_add_test(tst_cutlabels LINK castello_window)
castello_add_test(tst_designmode LINK castello_window)
castello_add_test(tst_guidance LINK castello_window)

# For the documentation: ./dev screenshots
castello_add_executable(castello-pictures castello-pictures.cpp ../providers/proxmox/providerpicture.cpp)
target_link_libraries(castello-pictures PRIVATE castello_window Qt6::Test)
