# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Functions for the build that needs only glibc 2.28, of which tools/release makes the archive and tools/wheel the wheels.
# Its environments are in the user's cache folder, so that the compiler's cache serves every checkout.
# shellcheck source=tools/environment.sh
source "$(dirname "${BASH_SOURCE[0]}")/environment.sh"

readonly environments=${XDG_CACHE_HOME:-$HOME/.cache}/bezant/conda portable_build=$root/build/portable
readonly portable=$environments/portable pythons=(3.10 3.11 3.12 3.13 3.14)
readonly sysroot=$portable/x86_64-conda-linux-gnu/sysroot

can_build_portable() { [[ $(uname -m) == x86_64 ]] && conda_program >/dev/null; }

# require_environment NAME FILE WHAT: makes an environment. The unpacked packages stay beside it: they have the licences.
require_environment() {
    mkdir -p "$root/build"
    CONDA_OVERRIDE_GLIBC=2.28 CONDA_PKGS_DIRS=$environments/packages \
        with_lock "$environments.lock" make_conda_environment "$environments/$1" "$2" "$3" || exit
}

# require_python VERSION [NAME TESTED]: makes an environment. Tests install the wheels with the oldest and the newest, or TESTED.
require_python() {
    local recipe=$root/build/python-$1.yml packages="python=$1, pip"
    if [[ $1 == "${3:-${pythons[0]}}" || $1 == "${3:-${pythons[-1]}}" ]]; then packages+=", cloudpickle, pandas, tqdm"; fi
    mkdir -p "$root/build"
    printf '%s\n' "channels: [conda-forge, nodefaults]" "dependencies: [$packages]" >"$recipe"
    require_environment "${2:-$1}" "$recipe" "Python $1"
}

# build_portable TARGET...: builds `bezant`, or modules such as `python3.10`. The caller locks the build folder.
build_portable() {
    local python headers=
    require_environment portable "$root/tools/portable.yml" "the compiler and libraries for glibc 2.28"
    for python in "${pythons[@]}"; do
        require_python "$python"
        headers+="$environments/$python/include/python$python;"
    done
    if ! cmp -s "$portable/made" "$portable_build/made-with"; then rm -rf "$portable_build"; fi
    install -D -m 644 "$portable/made" "$portable_build/made-with"
    CXXFLAGS='' LDFLAGS=-Wl,--as-needed PKG_CONFIG_PATH='' PKG_CONFIG_LIBDIR=$portable/lib/pkgconfig \
        cmake -S "$root" -B "$portable_build" -G Ninja -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_C_COMPILER="$portable/bin/x86_64-conda-linux-gnu-cc" \
        -DCMAKE_CXX_COMPILER="$portable/bin/x86_64-conda-linux-gnu-c++" -DCMAKE_PREFIX_PATH="$portable" \
        -DCMAKE_FIND_ROOT_PATH="$portable;$sysroot" -DCMAKE_FIND_ROOT_PATH_MODE_{INCLUDE,LIBRARY,PACKAGE}=ONLY \
        -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER -DBEZANT_{PORTABLE,PYTHON,UNITY}=ON -D{BEZANT_MPI,BUILD_TESTING}=OFF \
        -DBEZANT_PYTHON_HEADERS="$headers" && cmake --build "$portable_build" --target "$@"
}

# libraries_of FILE: prints the shared libraries of the environment that a built file loads.
libraries_of() { LD_LIBRARY_PATH='' ldd "$1" | sed -n 's/.* => \(.*\) (0x.*/\1/p' | grep -F "$portable/"; }

# collect_licences OUTPUT FILE PATH...: writes the licences of the simulator, of what a built file loads, and of the paths.
collect_licences() {
    local loaded
    mapfile -t loaded < <(libraries_of "$2")
    "$root/tools/licences.sh" "$1" "${loaded[@]}" "${@:3}" \
        "$portable"/include/{boost/version.hpp,fast_float/fast_float.h,fmt/format.h,toml++/toml.h} \
        "$portable/lib/libstdc++.so.6" "$sysroot/usr/include/stdio.h" "$system_react"/{react,react-dom,scheduler}
}
