#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# macos.sh test | package: with Homebrew and its own LLVM; Apple's library lacks parts of C++23. Nobody has run this yet.
set -euo pipefail
cd "$(dirname "$0")/../.."
source app/packaging/fromsource.sh

# Imports MACOS_CERTIFICATE into a keychain that is deleted at the end, and sets the options of codesign.
prepare_signing() {
    signing=(--sign -)
    [ -n "${MACOS_CERTIFICATE:-}" ] || return 0
    keychain=$PWD/build/signing.keychain-db
    local password
    password=$(uuidgen)
    security create-keychain -p "$password" "$keychain"
    trap 'rm -f build/signing.p12; security delete-keychain "$keychain"' EXIT
    security set-keychain-settings "$keychain" # no timeout
    security unlock-keychain -p "$password" "$keychain"
    (umask 077 && printenv MACOS_CERTIFICATE | base64 --decode >build/signing.p12) # encrypted with its password
    security import build/signing.p12 -k "$keychain" -P "$MACOS_CERTIFICATE_PASSWORD" -T /usr/bin/codesign
    security set-key-partition-list -S apple-tool:,apple: -k "$password" "$keychain" >/dev/null
    security list-keychains -d user | xargs security list-keychains -d user -s "$keychain"
    signing=(--sign "Developer ID Application" --keychain "$keychain" --options runtime --timestamp)
}

case ${1:-} in
test)
    brew install age ccache cmake grpc kubernetes-cli kustomize libgit2 libyaml llvm ninja openssl@3 pkgconf protobuf qt qtkeychain yaml-cpp
    # Homebrew builds its libraries for the running version of macOS.
    MACOSX_DEPLOYMENT_TARGET=$(sw_vers -productVersion | cut -d . -f 1).0
    export MACOSX_DEPLOYMENT_TARGET
    python3 -m venv build/python && build/python/bin/pip install -q pyyaml # for the acceptance tests
    PATH=$PWD/build/python/bin:$PATH
    llvm=$(brew --prefix llvm)
    # Homebrew's libc++ needs its own libunwind. Source: the caveats of the formula llvm.
    export CC=$llvm/bin/clang CXX=$llvm/bin/clang++ LDFLAGS="-L$llvm/lib/c++ -L$llvm/lib/unwind -lunwind"
    from_source KDE/extra-cmake-modules v6.13.0 -DBUILD_DOC=OFF
    from_source KDE/syntax-highlighting v6.13.0 -DCMAKE_INSTALL_NAME_DIR="$libraries/lib" -DKDE_INSTALL_BUNDLEDIR="$libraries/bin"
    build_and_test
    ;;
package)
    app=build/image/Castello.app
    rm -rf build/image
    cmake --install build/release --prefix "$app/Contents/Resources"
    mv "$app/Contents/Resources/bin" "$app/Contents/MacOS"
    cp build/release/app/packaging/Info.plist "$app/Contents"
    sips -s format icns resources/desktop/org.castello.Castello.png --out "$app/Contents/Resources/castello.icns"
    macdeployqt "$app" -qmldir=qml -executable="$app/Contents/MacOS/castello-lab" \
        -libpath="$libraries/lib" -libpath="$(brew --prefix)/lib"
    python3 -B app/packaging/macbundle.py "$app"
    prepare_signing
    find "$app" -type f -name '*.dylib' -exec codesign --force "${signing[@]}" {} +
    codesign --force "${signing[@]}" "$app"/Contents/Frameworks/*.framework "$app/Contents/MacOS/castello-lab"
    codesign --force "${signing[@]}" --entitlements resources/desktop/entitlements.plist "$app"
    codesign --verify --deep --strict "$app"
    "$app/Contents/MacOS/castello" --self-test
    "$app/Contents/MacOS/castello" rehearse
    "$app/Contents/MacOS/castello" lab stop
    mkdir -p build/packages
    image=build/packages/castello-$(build/release/bin/castello --version)-macos-$(uname -m).dmg
    ln -s /Applications build/image/Applications
    hdiutil create -ov -volname Castello -srcfolder build/image -format UDZO "$image"
    [ -z "${MACOS_CERTIFICATE:-}" ] || codesign "${signing[@]}" "$image"
    if [ -n "${MACOS_CERTIFICATE:-}" ] && [ -n "${APPLE_ID:-}" ]; then
        xcrun notarytool submit "$image" --wait --apple-id "$APPLE_ID" --team-id "$APPLE_TEAM_ID" --password "$APPLE_APP_PASSWORD"
        xcrun stapler staple "$image" # fails if Apple refused the image
    fi
    ;;
*) echo "usage: $0 test | package" >&2; exit 1 ;;
esac
