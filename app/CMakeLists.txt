# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# Everything but main() is a library, so that tests can link it.
castello_add_library(castello_app MOC)
target_sources(castello_app PRIVATE
    cli/application.cpp
    cli/arguments.cpp
    cli/commandhelp.cpp
    cli/help/backuphelp.cpp
    cli/help/castlehelp.cpp
    cli/help/clusterhelp.cpp
    cli/help/fluxhelp.cpp
    cli/help/inspecthelp.cpp
    cli/help/keyhelp.cpp
    cli/help/labhelp.cpp
    cli/help/operatehelp.cpp
    cli/help/providerhelp.cpp
    cli/help/starthelp.cpp
    cli/commands/backups.cpp
    cli/commands/deploy.cpp
    cli/commands/diagram.cpp
    cli/commands/edit.cpp
    cli/commands/etcd.cpp
    cli/commands/exporttofu.cpp
    cli/commands/generate.cpp
    cli/commands/gitops.cpp
    cli/commands/health.cpp
    cli/commands/import.cpp
    cli/commands/keys.cpp
    cli/commands/kubeconfig.cpp
    cli/commands/lab.cpp
    cli/commands/migrate.cpp
    cli/commands/operate.cpp
    cli/commands/plan.cpp
    cli/commands/podaccess.cpp
    cli/commands/port.cpp
    cli/commands/rehearse.cpp
    cli/commands/report.cpp
    cli/commands/secrets.cpp
    cli/commands/status.cpp
    cli/commands/upkeep.cpp
    cli/commands/validate.cpp
    cli/console.cpp
    cli/inputreader.cpp
    cli/interrupt.cpp
    cli/opencastle.cpp
    cli/optionhelp.cpp
    cli/progress.cpp
    cli/runsite.cpp
    cli/savedplan.cpp
    cli/secretinput.cpp
    cli/showdoctor.cpp
    cli/showhealth.cpp
    cli/showimport.cpp
    cli/showplan.cpp
    cli/showport.cpp
    cli/showstatus.cpp
    cli/terminal.cpp
    cli/writefiles.cpp
    import/importfiles.cpp
    import/importjob.cpp
    qttexts.cpp
    startup.cpp
    tlsselftest.cpp
)
target_link_libraries(castello_app PUBLIC castello_opening PRIVATE castello_archive castello_diagram)
qt_add_resources(castello_app samples PREFIX /samples BASE ${CMAKE_SOURCE_DIR}/resources/samples
    FILES ${CMAKE_SOURCE_DIR}/resources/samples/tazlab.castle.yaml)

# The window: a library too, so that tests drive it in process.
castello_add_library(castello_window MOC)
add_subdirectory(panels)
add_subdirectory(providers)
add_subdirectory(run)
add_subdirectory(widgets)
add_subdirectory(window)
target_link_libraries(castello_window
    PUBLIC castello_canvas castello_canvasplugin castello_workspace castello_theme castello_app Qt6::Widgets
    PRIVATE castello_archive Qt6::QuickWidgets Qt6::Concurrent KF6::SyntaxHighlighting)
if(CASTELLO_HAS_MOLD)
    # At every start, the loader searches the libraries for each symbol in the order of the link line.
    # These define the most symbols, but CMake would put them behind the libraries that use them.
    target_link_options(castello_window INTERFACE
        $<TARGET_FILE:Qt6::Core> $<TARGET_FILE:Qt6::Gui> $<TARGET_FILE:Qt6::Widgets>)
endif()
if(UNIX AND NOT APPLE)
    find_package(Qt6 REQUIRED COMPONENTS DBus)
    target_link_libraries(castello_window PRIVATE Qt6::DBus)
endif()

castello_add_executable(castello main.cpp)
target_link_libraries(castello PRIVATE castello_app castello_window)
# The lab is started from beside us.
add_dependencies(castello castello-lab)

# On Windows a program has a console or has none: castello is the command line, this one is for the Start menu.
if(WIN32)
    castello_add_executable(castello-window WIN32 main.cpp)
    add_dependencies(castello castello-window)
    target_link_libraries(castello-window PRIVATE castello_app castello_window)
    foreach(program castello castello-window castello-lab)
        target_sources(${program} PRIVATE ${CMAKE_SOURCE_DIR}/resources/desktop/castello.rc)
    endforeach()
else()
    add_subdirectory(manual)
endif()

add_subdirectory(packaging)
