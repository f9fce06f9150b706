# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_executable(castello-bench castello-bench.cpp)
target_link_libraries(castello-bench PRIVATE castello_model castello_test_places)

castello_add_executable(castello-window-probe castello-window-probe.cpp)
target_link_libraries(castello-window-probe PRIVATE castello_window Qt6::QuickWidgets)
castello_add_executable(castello-window-bench castello-window-bench.cpp)
target_link_libraries(castello-window-bench PRIVATE castello_test_places)
add_dependencies(castello-window-bench castello-window-probe)

castello_add_executable(castello-canvas-bench castello-canvas-bench.cpp)
target_link_libraries(castello-canvas-bench PRIVATE castello_test_places castello_app castello_canvas castello_canvasplugin
    castello_themeplugin Qt6::QuickWidgets)

castello_add_executable(castello-engine-bench castello-engine-bench.cpp authorsreplay.cpp)
target_link_libraries(castello-engine-bench PRIVATE castello_test_castlestage Qt6::Test)

castello_add_executable(castello-living-bench castello-living-bench.cpp)
target_link_libraries(castello-living-bench PRIVATE castello_window castello_test_places Qt6::Test)
add_dependencies(castello-living-bench castello-lab)

castello_add_executable(castello-snapshot-bench castello-snapshot-bench.cpp)
target_link_libraries(castello-snapshot-bench PRIVATE castello_talos castello_talos_proto castello_test_grpc castello_test_places Qt6::Test)
