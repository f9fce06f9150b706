# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    libyamlevents.cpp
    sourcetext.cpp
    syntaxerrors.cpp
    yamlcomments.cpp
    yamlemitter.cpp
    yamljson.cpp
    yamlpath.cpp
    yamlreader.cpp
    yamlscalar.cpp
    yamlschema.cpp
    yamlvalue.cpp
)
