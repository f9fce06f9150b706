#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# windows.sh test | package: in the UCRT64 shell of MSYS2. Nobody has run this yet.
set -euo pipefail
cd "$(dirname "$0")/../.."
source app/packaging/fromsource.sh

case ${1:-} in
test)
    # This libgit2 uses the certificate store of Windows. The one with OpenSSL would trust no server outside of MSYS2.
    pacman -S --needed --noconfirm git unzip \
        mingw-w64-ucrt-x86_64-{ccache,cmake,gcc,grpc,libgit2-winhttp,libyaml,ninja,nsis,openssl,pkgconf,protobuf,python-yaml,yaml-cpp} \
        mingw-w64-ucrt-x86_64-{qt6-{base,declarative,svg,tools},qtkeychain-qt6,syntax-highlighting}
    build_and_test
    ;;
package)
    signing=()
    if [ -n "${WINDOWS_CERTIFICATE:-}" ]; then
        # The key goes from the environment into the user's certificate store, and is removed at the end.
        # shellcheck disable=SC2016 # for PowerShell
        thumbprint=$(powershell -NoProfile -Command '$ErrorActionPreference = "Stop"
            $bytes = [Convert]::FromBase64String($env:WINDOWS_CERTIFICATE)
            $certificate = [Security.Cryptography.X509Certificates.X509Certificate2]::new($bytes, $env:WINDOWS_CERTIFICATE_PASSWORD, "PersistKeySet")
            $store = Get-Item Cert:\CurrentUser\My; $store.Open("ReadWrite"); $store.Add($certificate); $certificate.Thumbprint' | tr -d '\r')
        trap 'powershell -NoProfile -Command "Remove-Item -DeleteKey -Path Cert:\\CurrentUser\\My\\$thumbprint"' EXIT
        kits=("/c/Program Files (x86)/Windows Kits/10/bin"/10.*/x64)
        PATH=$PATH:${kits[-1]}
        signing=(--sign "signtool sign -sha1 $thumbprint -fd SHA256 -td SHA256 -tr http://timestamp.digicert.com")
    fi
    python -B app/packaging/windowspackage.py build/release build/packages --libraries /ucrt64/bin --qt /ucrt64/share/qt6 \
        --system /c/Windows/System32 --licences /ucrt64/share/licenses "${signing[@]}"
    rm -rf build/unpacked
    unzip -q build/packages/*.zip -d build/unpacked
    (
        cd build/unpacked/*/bin
        export PATH=/c/Windows/System32 # as on a computer without MSYS2
        ./castello --self-test
        ./castello rehearse
        ./castello lab stop
    )
    ;;
*) echo "usage: $0 test | package" >&2; exit 1 ;;
esac
