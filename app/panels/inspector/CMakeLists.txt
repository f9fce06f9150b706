# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_window PRIVATE
    deployedfields.cpp
    extensionsdialog.cpp
    factbox.cpp
    fieldrow.cpp
    fields/amountfield.cpp
    fields/choicefield.cpp
    fields/fieldeditor.cpp
    fields/linefield.cpp
    fields/numberfield.cpp
    fields/switchfield.cpp
    findingbox.cpp
    findingcard.cpp
    helpbox.cpp
    inspectoredits.cpp
    inspectorfacts.cpp
    inspectorform.cpp
    inspectorpanel.cpp
    nowbox.cpp
    yamlblockdialog.cpp
    yamltab.cpp
)
