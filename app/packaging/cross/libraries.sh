#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# libraries.sh FOLDER DEBIAN-ARCHIVE [LIBRARY..]: cross-builds Castello's dependencies for Windows into FOLDER/prefix.
# An interrupted build continues where it stopped. A library is built again when its sources or its function change.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
readonly here work=$1 archive=$2 prefix=$1/prefix
export CASTELLO_WINDOWS_PREFIX=$prefix GLIBC_TUNABLES=glibc.malloc.hugetlb=1

archives_of() { grep "/$1/" "$here/sources.txt" || true; }

# Downloads and unpacks $name into $source. Applies Debian's patches if sources.txt lists them.
unpack() {
    local sum path file
    [ "$(cat "$source/.archives" 2>/dev/null || echo none)" != "$(archives_of "$name")" ] || return 0
    rm -rf "$source" "$build"
    mkdir -p "$source" "$build"
    archives_of "$name" | while read -r sum path; do
        file=$build/${path##*/}
        /usr/lib/apt/apt-helper -o APT::Sandbox::User=root download-file "$archive/pool/main/$path" "$file" "SHA256:$sum"
        case $path in
        *.debian.*)
            tar -xf "$file" -C "$source" --no-same-owner
            grep -v '^#' "$source/debian/patches/series" | xargs -I {} patch -d "$source" -p1 -i debian/patches/{}
            ;;
        */rapidcheck/*) tar -xf "$file" -C "$source" --no-same-owner ;; # it has no top folder
        *) tar -xf "$file" -C "$source" --no-same-owner --strip-components 1 ;;
        esac
    done
    archives_of "$name" >"$source/.archives"
}

# OPTIMISATION [CMAKE OPTIONS..]. Only the libraries in which the tests spend their time are optimised.
configure() {
    cmake -S "$source" -B "$build" -G Ninja --toolchain "$work/toolchain.cmake" -DCMAKE_INSTALL_PREFIX="$prefix" \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_{C,CXX}_FLAGS_RELEASE="$1 -DNDEBUG -w" -DBUILD_TESTING=OFF "${@:2}"
}

configure_qt() { configure "$@" -DQT_UNITY_BUILD=ON -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON -DQT_GENERATE_SBOM=OFF; }

compile() { cmake --build "$build" --parallel "${CASTELLO_JOBS:-$(nproc)}" --target "$@"; }

# NAME LINKER-FLAGS: writes a file for pkg-config.
describe() {
    printf 'Name: %s\nDescription:\nVersion:\nCflags: -I%s\nLibs: -L%s %s\n' "$1" "$prefix/include" "$prefix/lib" "$2" \
        >"$prefix/lib/pkgconfig/$1.pc"
}

# conda-forge's C libraries were built with Microsoft's compiler. MinGW can use their import libraries.
build_prebuilt() {
    local from=$work/conda/Library library
    cp -rL "$from"/include/{libssh2*.h,openssl,pcre2.h,yaml.h,zconf.h,zlib.h} /usr/include/jsoncons{,_ext} "$prefix/include"
    cp "$from"/bin/{libcrypto-3-x64,libssh2,libssl-3-x64,pcre2-8,yaml,zlib}.dll "$prefix/bin"
    for library in libcrypto libssh2 libssl pcre2-8 yaml zlib; do
        cp "$from/lib/$library.lib" "$prefix/lib/lib${library#lib}.dll.a"
    done
    describe yaml-0.1 -lyaml
}

build_runtime() {
    local library
    for library in libgcc_s_seh-1.dll libstdc++-6.dll libwinpthread-1.dll; do
        x86_64-w64-mingw32ucrt-strip -o "$prefix/bin/$library" "$(x86_64-w64-mingw32ucrt-g++ -print-file-name=$library)"
    done
}

# Debian removes the headers that tabletevent needs.
build_qt6-base() {
    configure_qt -Og -DINPUT_openssl=runtime -DINPUT_opengl=no \
        -DFEATURE_{dbus,gif,jpeg,mdiarea,printsupport,sql,tabletevent,textodfwriter,tuiotouch,vulkan,xml}=OFF
    compile install
}

build_qt6-svg() {
    configure_qt -O0
    compile install
}

# The canvas imports only QtQuick. Qt has no options to leave out Controls and the developer tools.
build_qt6-declarative() {
    local unused='assets|effects|labs|particles|plugins|qml(compiler|dom|network|test|toolingsettings|typeregistrar|xmllistmodel)'
    unused+='|quick(controls|dialogs|layouts|nativestyle|shapes|templates|testutils|vectorimage).*'
    sed -i -E "/add_subdirectory\(($unused)\)/d" "$source/src/CMakeLists.txt"
    sed -i -E '/add_subdirectory\((qml|qmleasing|qmlscene)\)/d' "$source/tools/CMakeLists.txt"
    configure_qt -O0 -DFEATURE_qml_{debug,jit,xml_http_request}=OFF \
        -DFEATURE_quick_{animatedimage,canvas,designer,flipable,gridview,particles,pathview,sprite,tableview,treeview}=OFF
    compile install
}

build_kf6-syntax-highlighting() {
    # The indexer runs during the build, so it is built for this computer.
    cmake -S "$source" -B "$build/host" -G Ninja -DBUILD_TESTING=OFF -DKSYNTAXHIGHLIGHTING_USE_GUI=OFF -DCMAKE_BUILD_TYPE=None
    cmake --build "$build/host" --target katehighlightingindexer
    sed -i -E '/add_subdirectory\((cli|examples|quick)\)|ecm_install_po_files_as_qm/d' "$source"/{.,src}/CMakeLists.txt
    sed -i 's/Qt6::rcc --name/Qt6::rcc --no-zstd --name/' "$source/data/CMakeLists.txt" # this Qt has no zstd
    configure -O0 -DECM_DIR=/usr/share/ECM/cmake -DKDE_INSTALL_USE_QT_SYS_PATHS=OFF \
        -DKATEHIGHLIGHTINGINDEXER_EXECUTABLE="$build/host/bin/katehighlightingindexer"
    compile install
}

build_qtkeychain() {
    sed -i 's|/utf-8||' "$source/qtkeychain/CMakeLists.txt" # an option of Microsoft's compiler
    configure -O0 -DBUILD_WITH_QT6=ON -DBUILD_TRANSLATIONS=OFF
    compile install
}

build_qcoro() {
    configure -O0 -DQCORO_BUILD_EXAMPLES=OFF -DQCORO_WITH_{QML,QTDBUS,QTQUICK,QTWEBSOCKETS}=OFF
    compile install
}

build_yaml-cpp() {
    configure -O2 -DYAML_CPP_BUILD_{CONTRIB,TESTS,TOOLS}=OFF
    compile install
}

build_rapidcheck() {
    configure -Og -DCMAKE_UNITY_BUILD=ON
    compile install
}

build_http-parser() {
    x86_64-w64-mingw32ucrt-gcc -O1 -c "$source/http_parser.c" -o "$build/http_parser.o"
    x86_64-w64-mingw32ucrt-ar rcs "$prefix/lib/libhttp_parser.a" "$build/http_parser.o"
    cp "$source/http_parser.h" "$prefix/include"
}

# Schannel uses the certificate store of Windows.
build_libgit2() {
    configure -Og -DBUILD_{CLI,TESTS}=OFF -DUSE_HTTPS=Schannel -DUSE_SSH=libssh2 -DUSE_HTTP_PARSER=http-parser -DREGEX_BACKEND=pcre2
    compile install
    describe libgit2 -lgit2
}

build_protobuf() {
    configure -O0 -Dprotobuf_{BUILD_PROTOC_BINARIES,BUILD_TESTS,WITH_ZLIB}=OFF
    compile libprotobuf-lite
    cp "$build/libprotobuf-lite.a" "$prefix/lib"
    cp -r "$source/src/google" "$prefix/include"
    describe protobuf-lite -lprotobuf-lite
}

# gRPC compiles the parts that it needs.
build_abseil() { cp -r "$source/absl" "$prefix/include"; }

build_grpc() {
    mkdir -p "$source/third_party/opencensus-proto/src" # or gRPC downloads it
    configure -O0 -DCMAKE_PROJECT_grpc_INCLUDE="$work/grpc.cmake" -DCMAKE_CXX_STANDARD=17 -DABSL_ROOT_DIR="$work/sources/abseil" \
        -DgRPC_{BUILD_CODEGEN,INSTALL}=OFF -DgRPC_{SSL,ZLIB}_PROVIDER=package -DgRPC_{CARES,PROTOBUF,RE2}_PROVIDER=none
    compile grpc++
    cp -r "$source"/include/grpc{,pp} "$prefix/include"
    rm -f "$prefix/lib/libgrpc++.a"
    find "$build" -name '*.obj' -exec x86_64-w64-mingw32ucrt-ar qcs "$prefix/lib/libgrpc++.a" {} +
    describe grpc++ '-lgrpc++ -lssl -lcrypto -lzlib -lbcrypt -lcrypt32 -ldbghelp -liphlpapi -lws2_32'
}

libraries=("${@:3}")
[ $# -gt 2 ] || libraries=(prebuilt runtime qt6-base qt6-svg qt6-declarative kf6-syntax-highlighting qtkeychain qcoro yaml-cpp rapidcheck
    http-parser libgit2 protobuf abseil grpc)
mkdir -p "$prefix"/{bin,include,lib/pkgconfig} "$work"/{logs,stamps}
cp "$here"/*.cmake "$work" # all clones share the cache, so it must not refer to one of them
for name in "${libraries[@]}"; do
    source=$work/sources/$name build=$work/builds/$name log=$work/logs/$name.log
    recipe=$(archives_of "$name"; declare -f "build_$name")
    [ "$(cat "$work/stamps/$name" 2>/dev/null)" != "$recipe" ] || continue
    echo "Building $name for Windows. Its progress is in $log" >&2
    trap 'tail -n 30 "$log" >&2; echo "$name could not be built; see $log" >&2' EXIT
    (unpack; "build_$name") >"$log" 2>&1
    trap - EXIT
    echo "$recipe" >"$work/stamps/$name"
done
