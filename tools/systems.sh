#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Tries Bezant on other systems than this one. Needs root, Debian on x86-64, and the network.
#
#   tools/systems.sh [SYSTEM...]    all, or only these:
#     debian12   a minimal Debian 12: a clone of HEAD, ./run, ./check, the other commands of README.md
#     image      the Containerfile builds on a minimal Debian 12, and its program has site and class
#     files      package and archive of tools/release work in a minimal Debian 12; needs micromamba
#     debian13   a new Debian 13: a clone of HEAD, ./run, real nodes, the release tests
#     conda      the same as a user without root and without Debian's libraries; needs micromamba
#     arm        the simulator for 64-bit Arm, under qemu, gives the same digests
#     libcxx     simulator, page and sweeps build with Clang 19 and libc++, and give the same digests
#     windows    zip and wheel for Windows work under Wine; needs micromamba
#     macos      the program for macOS on Arm compiles and links; needs micromamba
#
# Each works in a folder of its name in build/systems, or in $BEZANT_SYSTEMS_FOLDER, and empties it first.
set -euo pipefail
# shellcheck source=tools/wheel
source "$(dirname "${BASH_SOURCE[0]}")/wheel"

readonly all_systems=(debian12 image files debian13 conda arm libcxx windows macos)
readonly first_steps='./run && bin/bezant up --rounds 2 && ./check release'
# What an installed program must be able to do. A class runs until it is stopped.
readonly first_uses='cd /tmp && bezant simulate | grep "10 of 10 agree" && bezant up --rounds 1 && bezant site bezant.html &&
    { timeout 5 bezant class --listen 127.0.0.1:7391; test $? = 124; }'
readonly compared_runs=(classroom hundred compact selfish partition race stormy)

# isolated FUNCTION ARGUMENT...: calls a function of this file with mounts and processes of its own, which end with it.
isolated() {
    # shellcheck disable=SC2016  # expanded by the inner shell
    unshare --mount --pid --fork --kill-child --mount-proc bash -c 'source "$1" && "${@:2}"; exit' - "$root/tools/systems.sh" "$@"
}

# clone_into FOLDER: clones the commit that is checked out here.
clone_into() { git clone --quiet --no-hardlinks "$root" "$1"; }

# new_debian RELEASE ROOT: installs a minimal Debian. Of this machine it gets only the certificates that a proxy may need.
new_debian() {
    debootstrap --variant=minbase --include=ca-certificates "$1" "$2"
    sed -i -E 'p; s/ (\S+) main$/-security \1-security main/' "$2/etc/apt/sources.list"  # as Debian's installer does
    cp -r /usr/local/share/ca-certificates "$2/usr/local/share"
    isolated in_debian "$2" update-ca-certificates
}

# in_new_clone RELEASE ROOT COMMANDS: runs commands in a clone in a new Debian.
in_new_clone() {
    new_debian "$1" "$2"
    clone_into "$2/bezant"
    isolated in_debian "$2" "cd /bezant && $3"
}

try_debian12() { in_new_clone bookworm "$1/root" './run | grep "10 of 10 agree" && ./check && ./check doors readme'; }
try_debian13() { in_new_clone trixie "$1/root" "$first_steps"; }

try_files() {
    new_debian bookworm "$1/root"
    "$root/tools/release" "$1/root/release"
    isolated in_debian "$1/root" "tar -xf /release/*.tar.gz -C /opt --strip-components 1 && PATH+=:/opt/bin && $first_uses"
    isolated in_debian "$1/root" "rm -r /opt/* /tmp/* && apt-get update && apt-get install -y /release/*.deb && $first_uses"
}

try_image() {
    new_debian bookworm "$1/root"
    clone_into "$1/bezant"
    isolated build_and_use_image "$1"
}

# The new Debian stands in for each image that the Containerfile begins with, so no registry is needed.
build_and_use_image() {
    local base name recipe=$1/bezant/deploy/container/Containerfile
    local buildah=(buildah --root "$1/images" --runroot "$1/running" --storage-driver vfs)
    export BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker
    base=$("${buildah[@]}" from scratch)
    "${buildah[@]}" copy "$base" "$1/root" /
    awk '$1 == "FROM" { print $2 }' "$recipe" | while read -r name; do "${buildah[@]}" commit "$base" "$name"; done
    "${buildah[@]}" build --pull-never -f "$recipe" -t bezant "$1/bezant"
    "${buildah[@]}" run "$("${buildah[@]}" from --pull-never bezant)" bash -c "$first_uses"
}

# in_debian ROOT COMMANDS: runs commands in that system, with none of this shell's variables but those of a proxy.
in_debian() {
    mount --bind "$1" "$1"  # tests that mount need the root to be a mount point
    mount -t proc proc "$1/proc"
    mount --rbind /sys "$1/sys"
    mount --rbind /dev "$1/dev"
    chroot "$1" /usr/bin/env -i HOME=/root LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin \
        ${http_proxy:+"http_proxy=$http_proxy"} ${https_proxy:+"https_proxy=$https_proxy"} bash -o pipefail -c "$2"
}

try_conda() {
    mkdir "$1/bin"
    cp "$(type -P micromamba)" "$1/bin"
    clone_into "$1/bezant"
    chown -R nobody: "$1"
    isolated without_root "$1" "$first_steps && test -e build/conda/recipe"
}

# without_root HOME COMMANDS: runs commands in the clone of that folder, as a user who sees no headers, no packages, and
# nothing by which CMake finds a library of the system.
without_root() {
    local folder
    mount --bind "$1" /mnt  # the user may not be allowed into the folders above it
    for folder in /usr/include /usr/{lib,lib/*-linux-gnu,share}/{cmake,pkgconfig} "$system_react" /var/lib/dpkg; do
        if [[ -d $folder ]]; then mount -t tmpfs -o ro none "$folder"; fi
    done
    setpriv --reuid nobody --regid nogroup --clear-groups --no-new-privs \
        env -u TMPDIR -u XDG_CACHE_HOME -u CCACHE_DIR -u MAMBA_ROOT_PREFIX HOME=/mnt USER=nobody PATH=/mnt/bin:/usr/bin:/bin \
        bash -c "cd /mnt/bezant && $2"
}

# build_without_nodes FOLDER TARGET CMAKE_OPTION...: builds the sources of this checkout as the preset `release` does.
build_without_nodes() {
    cmake -S "$root" --preset release -B "$1" -DBEZANT_NODES=OFF -DBEZANT_MPI=OFF -DBUILD_TESTING=OFF "${@:3}"
    ninja -C "$1" "$2"
}

# digest_of RUN PROGRAM...: prints the digest of a simulation, which covers all its events.
digest_of() {
    # shellcheck disable=SC2086  # a scenario and its flags
    "${@:2}" simulate $1 --seed 1 --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["digest"])'
}

# compare_digests PROGRAM...: checks that the program simulates as the one of this checkout does.
compare_digests() {
    local run expected found
    for run in "${compared_runs[@]}"; do
        expected=$(digest_of "$run" "$root/bin/bezant")
        found=$(digest_of "$run" "$@")
        [[ $found == "$expected" ]] || fail "$run: the digest is $found, but $expected with the program of this checkout"
        echo "$found $run"
    done
}

# simulator_libraries APT_OPTION...: prints the packages of the simulator's libraries, with those that they depend on. The
# standard libraries come with the cross compiler.
simulator_libraries() {
    local entry names=()
    for entry in $(packages_of run); do names+=("$(offered_package "$entry")"); done
    apt-cache "$@" depends --recurse --important "${names[@]}" |
        grep -E '^(lib(boost|cctz|cli11|curl4|expat|fast-float|fmt|mimalloc|qrcodegen|sodium|spdlog|sqlite3|ssl|tomlplusplus|utf8proc|zstd)|zlib1g)' | sort -u
}

# fetch_arm_libraries FOLDER: unpacks the libraries into FOLDER/libraries. The lists of packages are kept in the folder, too,
# so the machine's own stay as they are.
fetch_arm_libraries() {
    local file packages apt=(-o "Dir::State::Lists=$1/lists" -o Dir::State::status=/dev/null -o "Dir::Cache=$1/cache"
        -o APT::Architecture=arm64 -o APT::Architectures=arm64)
    mkdir -p "$1/lists/partial" "$1/cache/archives/partial" "$1/packages"
    apt-get "${apt[@]}" update
    packages=$(simulator_libraries "${apt[@]}")
    (cd "$1/packages" && xargs apt-get "${apt[@]}" download <<<"$packages")
    for file in "$1"/packages/*.deb; do dpkg -x "$file" "$1/libraries"; done
    find "$1/libraries" -lname '/*' | while read -r file; do ln -sfn "$1/libraries$(readlink "$file")" "$file"; done
}

try_arm() {
    fetch_arm_libraries "$1"
    build_and_compare_arm "$1"
}

build_and_compare_arm() {
    local libraries=$1/libraries machine=aarch64-linux-gnu
    local folders=$libraries/usr/lib/$machine:$libraries/lib/$machine
    PKG_CONFIG_SYSROOT_DIR=$libraries PKG_CONFIG_LIBDIR=$libraries/usr/lib/$machine/pkgconfig \
        build_without_nodes "$1/build" bezant_simulate -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 \
        -DCMAKE_CXX_COMPILER=$machine-g++ -DCMAKE_FIND_ROOT_PATH="$libraries" -DBEZANT_WARNINGS_ARE_ERRORS=OFF \
        -DCMAKE_FIND_ROOT_PATH_MODE_{INCLUDE,LIBRARY,PACKAGE}=ONLY -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER \
        -DCMAKE_CXX_FLAGS="-isystem $libraries/usr/include/$machine" -DCMAKE_EXE_LINKER_FLAGS="-Wl,-rpath-link,$folders"
    compare_digests qemu-aarch64 -L /usr/$machine -E "LD_LIBRARY_PATH=/usr/$machine/lib:$folders" "$1/build/bezant_simulate"
}

# Debian's libraries in C++ are built for GCC's standard library. So the program takes their code from their headers, and
# compiles cctz.
try_libcxx() {
    local from_headers="-DFMT_HEADER_ONLY -UFMT_SHARED"
    printf '#include <%s>\n' boost/json/src.hpp toml++/toml.h |
        clang++-19 -stdlib=libc++ -std=c++23 -O1 -DTOML_HEADER_ONLY=0 -DTOML_IMPLEMENTATION -c -x c++ - -o "$1/libraries.o"
    build_without_nodes "$1/build" bezant -DCMAKE_CXX_COMPILER=clang++-19 -DCMAKE_CXX_FLAGS="-stdlib=libc++ $from_headers" \
        -DCMAKE_EXE_LINKER_FLAGS="-Wl,--as-needed $1/libraries.o" -DBEZANT_CCTZ=OFF
    compare_digests "$1/build/bezant"
}

try_macos() { require_packages package && build_macos; }

try_windows() {
    require_packages wine browser
    build_pages "$1/build.log"
    with_lock "$windows_build.lock" make_windows_zip "$1"
    write_wheels "$1" windows
    (cd "$root/page" && npm ci --prefer-offline --ignore-scripts --no-audit --no-fund)
    isolated use_under_wine "$1"  # `wineserver --kill` does not always find the server
}

# use_under_wine FOLDER: tries the zip and the wheels in that folder. Wine gets no browser, and downloads nothing.
use_under_wine() (
    home="$1/Łódź 张" tests=$root/tests/systems
    export WINEPREFIX=$1/wine WINEDEBUG=-all WINEDLLOVERRIDES=mscoree,mshtml,winebrowser.exe,winemenubuilder.exe= LC_ALL=C.UTF-8
    export PATH=/usr/lib/wine:$PATH BEZANT=$1/bezant BEZANT_LINUX=$root/build/release/bezant DIGESTS=$1/digests.json
    export BEZANT_PYTHON=Z:$home/python/python.exe
    mkdir "$home" "$WINEPREFIX" && cd "$home" && cmake -E tar xf "$1"/*.zip
    cp -rL "$environments/windows-python/python$tested_on_windows" python
    # An installer on Linux puts the packages that are for every system where Linux has them.
    cp -r python/lib/python*/site-packages python/Lib && rm -r python/lib
    printf '#!/bin/bash\nexec wine64 %q "$@"\n' "$home"/bezant-*/bezant.exe | install /dev/stdin "$BEZANT"
    wineserver --persistent >"$1/wine.log" 2>&1
    wine64 winecfg -v win10 >>"$1/wine.log" 2>&1
    BEZANT=$BEZANT_LINUX python3 "$tests/foreign_program.py" --digests >"$DIGESTS"
    python3 "$tests/foreign_program.py" --verbose
    for test in browser/run class/lesson; do "$root/page/test/run" "$root/page/test/$test.test.ts"; done
    # Python needs a pipe for its output. Wine's desktop may inherit that pipe and stay, so nothing waits for its end.
    wine64 "$BEZANT_PYTHON" -m pip install --no-index --no-deps --find-links .. bezant &> >(cat)
    # NumPy needs functions that Wine's C library lacks, and its MKL finds no threads outside an activated environment.
    WINEDLLOVERRIDES="$WINEDLLOVERRIDES;ucrtbase=n,b" MKL_THREADING_LAYER=SEQUENTIAL \
        wine64 "$BEZANT_PYTHON" "$tests/installed_wheel.py" --verbose &> >(cat)
    python3 "$tests/foreign_program.py" --speed
)

main() {
    local system work=${BEZANT_SYSTEMS_FOLDER:-$root/build/systems}
    if (($# == 0)); then set -- "${all_systems[@]}"; fi
    for system in "$@"; do
        declare -F "try_$system" >/dev/null || fail "There is no system '$system'. The systems are: ${all_systems[*]}"
    done
    ((EUID == 0)) || fail "This check makes other systems, which needs root."
    if [[ " $* " == *" conda "* ]]; then type -P micromamba >/dev/null || fail "The system conda needs micromamba on the PATH."; fi
    require_packages run
    if printf '%s\n' "$@" | grep -qvxE 'windows|macos'; then require_packages systems; fi
    mkdir -p "$work"
    work=$(cd "$work" && pwd)
    for system in "$@"; do
        echo "== $system"
        rm -rf --one-file-system "${work:?}/$system"
        mkdir "$work/$system"
        "try_$system" "$work/$system" </dev/null
        echo "== $system: good"
    done
}

if [[ ${BASH_SOURCE[0]} == "$0" ]]; then main "$@"; fi
