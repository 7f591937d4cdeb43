# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Functions that build the program without full nodes for Windows and macOS, with zig and the libraries of conda-forge.
# shellcheck source=tools/portable.sh
source "$(dirname "${BASH_SOURCE[0]}")/../portable.sh"

readonly windows_build=$root/build/windows windows=$environments/windows/Library zig=$environments/zig/bin/zig
readonly tested_on_windows=3.11

for_windows() { CONDA_SUBDIR=win-64 CONDA_OVERRIDE_WIN=10 "$@"; }
for_macos() { CONDA_SUBDIR=osx-arm64 CONDA_OVERRIDE_OSX=13.3 "$@"; }

# write_tool NAME WORD...: writes a command that calls zig with these words, because CMake wants one word for each tool.
write_tool() {
    local file=$environments/zig/tools/$1 text
    text=$(printf '#!/bin/sh\nexec %s "$@"' "$(printf '%q ' "$zig" "${@:2}")")
    holds "$file" "$text" || install -D /dev/stdin "$file" <<<"$text"
}

# configure_cross SYSTEM TARGET CMAKE_OPTION...: prepares build/SYSTEM for a target of zig.
configure_cross() {
    local tools=$environments/zig/tools
    require_environment portable "$root/tools/portable.yml" "the libraries in C++"
    require_environment zig "$root/tools/cross/zig.yml" "the compiler for Windows and macOS"
    "for_$1" require_environment "$1" "$root/tools/cross/libraries.yml" "the libraries for $1"
    # shellcheck disable=SC2086  # a target and its flags
    write_tool "$1-clang" cc -target $2 -g0 -w -fno-sanitize=undefined
    # shellcheck disable=SC2086
    write_tool "$1-clang++" c++ -target $2 -g0 -w -fno-sanitize=undefined -U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS
    write_tool ar ar && write_tool ranlib ranlib
    # The other headers of that environment are for Linux.
    mkdir -p "$tools/include" && ln -sf "$portable"/include/{boost,CLI,fast_float,fmt,pybind11,toml++} "$tools/include"
    CXXFLAGS='' LDFLAGS='' cmake -S "$root" -B "$root/build/$1" -G Ninja -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_C_COMPILER="$tools/$1-clang" -DCMAKE_CXX_COMPILER="$tools/$1-clang++" \
        -DCMAKE_AR="$tools/ar" -DCMAKE_RANLIB="$tools/ranlib" \
        -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY -DBEZANT_PORTABLE_HEADERS="$tools/include" \
        -DBEZANT_{PORTABLE,UNITY}=ON -D{BEZANT_MPI,BUILD_TESTING}=OFF "${@:3}"
}

# build_windows TARGET...: builds `bezant`, or modules such as `python3.10`. The caller locks the build folder.
build_windows() {
    local python folders=
    for python in "${pythons[@]}"; do
        for_windows require_python "$python" "windows-python/python$python" $tested_on_windows
        folders+="$environments/windows-python/python$python;"
    done
    configure_cross windows "x86_64-windows-gnu -mevex512" -DCMAKE_SYSTEM_NAME=Windows -DCMAKE_SYSTEM_PROCESSOR=AMD64 \
        -DBEZANT_CROSS="$windows" -DCMAKE_{EXE,MODULE}_LINKER_FLAGS=-s -DBEZANT_PYTHON=ON -DBEZANT_PYTHON_HEADERS="$folders" &&
        cmake --build "$windows_build" --target "$@"
}

# build_macos: compiles and links the program. Nothing here can run it, so it is not optimised. zig lacks two kinds of headers
# that mimalloc includes: those of CommonCrypto, which it leaves out for an old macOS, and sys/syscall.h, of which it uses nothing.
build_macos() {
    local absent=$root/build/macos-headers
    install -D -m 644 /dev/null "$absent/sys/syscall.h"
    configure_cross macos aarch64-macos.13.3 -DCMAKE_SYSTEM_NAME=Darwin -DCMAKE_SYSTEM_PROCESSOR=arm64 \
        -DBEZANT_CROSS="$environments/macos" -DCMAKE_BUILD_TYPE=None -DCMAKE_INSTALL_NAME_TOOL=true \
        -DCMAKE_CXX_FLAGS="-idirafter $absent -DMAC_OS_X_VERSION_MIN_REQUIRED=1090 -DMAC_OS_X_VERSION_MAX_ALLOWED=1090" &&
        cmake --build "$root/build/macos" --target bezant
}

# build_pages LOG: builds the program for Debian, with the pages and the manual that every release takes from it.
build_pages() {
    require_packages run package site manual
    has_command npm || require_packages page
    echo "Building the program, the site and the manual; the first build takes some minutes." >&2
    build_preset release "$1" "bezant site lab_site manual" || fail_with_log "$1" "The build failed."
}

# add_pages FOLDER: adds the pages for browsers and the manual beside a program. They come from the build for Debian.
add_pages() { cp -r --no-preserve=mode "$root"/build/release/{site_files,manual} "$1"; }

# add_windows_program FOLDER PATH...: adds the program, its libraries, and their licences with those of the paths. The licence of
# vcruntime140.dll does not let us pass it on.
add_windows_program() {
    local dlls=("$windows"/bin/{libsodium,lib{crypto,ssl}-3-x64,libexpat,sqlite3,iconv,charset,libcurl,libssh2,zlib}.dll)
    local runtime=$windows_build/licences
    install -D -t "$1" "$windows_build/bezant.exe" "${dlls[@]}" && add_pages "$1" &&
        install -D "$environments/zig/lib/zig/libcxx/LICENSE.TXT" "$runtime/libc++/LICENSE" &&
        install -D "$environments/zig/lib/zig/libc/mingw/COPYING" "$runtime/mingw-w64/LICENSE" &&
        "$root/tools/licences.sh" "$1/licences.txt" "${dlls[@]}" "${@:2}" "$runtime"/* "$zig" \
            "$windows_build"/libraries/{cctz,mimalloc,utf8proc,qr-code-generator} /usr/share/zoneinfo/tzdata.zi \
            "$portable"/include/{boost/version.hpp,fast_float/fast_float.h,fmt/format.h,toml++/toml.h,CLI/CLI.hpp} \
            "$system_react"/{react,react-dom,scheduler}
}

# make_windows_zip FOLDER: the caller locks the build folder.
make_windows_zip() {
    local name
    name=bezant-$("$root/build/release/bezant" --version | sed 's/^bezant //; s/+.*//')-windows-x86_64
    build_windows bezant && rm -rf "${windows_build:?}/$name" && add_windows_program "$windows_build/$name" &&
        cp -r "$root"/{scenarios,data} "$windows_build/$name" &&
        (cd "$windows_build" && cmake -E tar cf "$1/$name.zip" --format=zip "$name")
}
