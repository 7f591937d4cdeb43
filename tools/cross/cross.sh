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
    write_tool "$1-clang++" c++ -target $2 -g0 -w -fno-sanitize=undefined -U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS
    write_tool ar ar && write_tool ranlib ranlib
    # The other headers of that environment are for Linux.
    mkdir -p "$tools/include" && ln -sf "$portable"/include/{boost,CLI,fmt,pybind11,toml++} "$tools/include"
    CXXFLAGS='' LDFLAGS='' cmake -S "$root" -B "$root/build/$1" -G Ninja -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_CXX_COMPILER="$tools/$1-clang++" -DCMAKE_AR="$tools/ar" -DCMAKE_RANLIB="$tools/ranlib" \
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

# build_macos: compiles and links the program. Nothing here can run it, so it is not optimised.
build_macos() {
    configure_cross macos aarch64-macos.13.3 -DCMAKE_SYSTEM_NAME=Darwin -DCMAKE_SYSTEM_PROCESSOR=arm64 \
        -DBEZANT_CROSS="$environments/macos" -DBEZANT_MIMALLOC=OFF -DCMAKE_BUILD_TYPE=None -DCMAKE_INSTALL_NAME_TOOL=false &&
        cmake --build "$root/build/macos" --target bezant
}
