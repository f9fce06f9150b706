#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# macos.sh test | zip: with Homebrew and its own LLVM; Apple's library lacks parts of C++23. Nobody has run this yet.
set -euo pipefail
cd "$(dirname "$0")/../.."
source app/packaging/fromsource.sh

case ${1:-} in
test)
    brew install age ccache cmake grpc kubernetes-cli kustomize libgit2 libyaml llvm ninja openssl@3 pkgconf protobuf qt qtkeychain yaml-cpp
    llvm=$(brew --prefix llvm)
    export CC=$llvm/bin/clang CXX=$llvm/bin/clang++ LDFLAGS="-L$llvm/lib/c++"
    from_source KDE/extra-cmake-modules v6.13.0 -DBUILD_DOC=OFF
    from_source KDE/syntax-highlighting v6.13.0 -DCMAKE_INSTALL_NAME_DIR="$libraries/lib" -DKDE_INSTALL_BUNDLEDIR="$libraries/bin"
    build_and_test
    ;;
zip)
    app=build/Castello.app
    rm -rf "$app"
    cmake --install build/release --prefix "$app/Contents/Resources"
    mv "$app/Contents/Resources/bin" "$app/Contents/MacOS"
    cp build/release/app/packaging/Info.plist "$app/Contents"
    sips -s format icns resources/desktop/org.castello.Castello.png --out "$app/Contents/Resources/castello.icns"
    macdeployqt "$app" -qmldir=qml -executable="$app/Contents/MacOS/castello-lab" \
        -libpath="$libraries/lib" -libpath="$(brew --prefix)/lib"
    codesign --force --deep --sign - "$app"
    "$app/Contents/MacOS/castello" --self-test
    "$app/Contents/MacOS/castello" rehearse
    "$app/Contents/MacOS/castello" lab stop
    mkdir -p build/packages
    ditto -c -k --keepParent "$app" "build/packages/castello-$(build/release/bin/castello --version)-macos-$(uname -m).zip"
    ;;
*) echo "usage: $0 test | zip" >&2; exit 1 ;;
esac
