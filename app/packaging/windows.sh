#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# windows.sh test | zip: in the UCRT64 shell of MSYS2. Nobody has run this yet.
set -euo pipefail
cd "$(dirname "$0")/../.."
source app/packaging/fromsource.sh

case ${1:-} in
test)
    pacman -S --needed --noconfirm git zip \
        mingw-w64-ucrt-x86_64-{ccache,cmake,gcc,grpc,libgit2,libyaml,ninja,openssl,pkgconf,protobuf,python-yaml,yaml-cpp} \
        mingw-w64-ucrt-x86_64-{qt6-{base,declarative,svg,tools},qtkeychain-qt6,syntax-highlighting}
    export CXXFLAGS=-Wa,-mbig-obj # a folder's unit has more sections than a plain object file takes
    build_and_test
    ;;
zip)
    name=castello-$(build/release/bin/castello --version | tr -d '\r')-windows-x86_64
    bin=build/$name/bin
    rm -rf "build/$name"
    cmake --install build/release --prefix "build/$name" --strip
    PATH=$PATH:/ucrt64/share/qt6/bin windeployqt6 --qmldir qml --no-translations "$bin/castello.exe"
    install -D -t "$bin/tls" /ucrt64/share/qt6/plugins/tls/qopensslbackend.dll
    cp /ucrt64/bin/lib{ssl,crypto}-3*.dll "$bin"
    printf '[Paths]\nPrefix=.\nPlugins=.\nQmlImports=qml\n' >"$bin/qt.conf"
    # windeployqt brings Qt's own libraries only.
    find "$bin" \( -name '*.exe' -o -name '*.dll' \) -exec ldd {} \; | awk '$3 ~ "^/ucrt64/" {print $3}' | sort -u | xargs -r cp -t "$bin"
    cp -r /ucrt64/share/licenses "build/$name/share/doc/castello/third-party"
    (
        export PATH=/c/Windows/System32 # as on a computer without MSYS2
        "$bin/castello" --self-test
        "$bin/castello" rehearse
        "$bin/castello" lab stop
    )
    mkdir -p build/packages
    (cd build && zip -qr "packages/$name.zip" "$name")
    ;;
*) echo "usage: $0 test | zip" >&2; exit 1 ;;
esac
