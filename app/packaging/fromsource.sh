# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# For macos.sh and windows.sh: builds what their package managers lack into build/libraries.
libraries=$PWD/build/libraries

# GITHUB-PROJECT REVISION [CMAKE OPTIONS..]
from_source() {
    local folder=$libraries/sources/${1#*/}
    git init -q "$folder"
    git -C "$folder" fetch -q --depth 1 "https://github.com/$1" "$2"
    git -C "$folder" checkout -q FETCH_HEAD
    cmake -S "$folder" -B "$folder.build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DBUILD_TESTING=OFF \
        -DCMAKE_INSTALL_PREFIX="$libraries" -DCMAKE_PREFIX_PATH="$libraries" -DCMAKE_POLICY_VERSION_MINIMUM=3.5 "${@:3}"
    cmake --build "$folder.build" --target install
}

build_and_test() {
    from_source qcoro/qcoro v0.12.0 -DQCORO_BUILD_EXAMPLES=OFF -DQCORO_WITH_QTDBUS=OFF -DQCORO_WITH_QTWEBSOCKETS=OFF \
        -DQCORO_WITH_QTQUICK=OFF -DQCORO_WITH_QML=OFF
    from_source emil-e/rapidcheck master # it has no releases; for tests only
    from_source danielaparker/jsoncons v1.3.2 -DJSONCONS_BUILD_TESTS=OFF
    cmake --preset release -DCASTELLO_WERROR=OFF -DCMAKE_CXX_FLAGS_RELWITHDEBINFO='-O2 -DNDEBUG' -DCMAKE_PREFIX_PATH="$libraries"
    cmake --build --preset release -- -k 0 # the programs, even where a test does not compile
    ctest --preset release --parallel 3 -LE '^full$'
}
