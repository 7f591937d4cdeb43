# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Functions to install packages and to build a preset; docs/install.md says what they do on which system. `bin/bezant` and
# `check` source this file. It needs only Bash 3.2 and the tools of POSIX, as macOS has them.

readonly environment_error=4
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
readonly root
readonly conda_folder="$root/build/conda" react_folder="$root/build/react" system_react=/usr/share/nodejs
cd_root() { cd "$root" || fail "cannot enter $root"; }

fail() {
    printf '%s\n' "$@" >&2
    exit $environment_error
}

# fail_with_log LOG MESSAGE: prints the end of the log and the message, and exits.
fail_with_log() {
    tail -n 15 "$1" >&2
    fail "$2 The whole output is in $1"
}

has_command() { command -v "$1" >/dev/null; }

# holds FILE TEXT: whether the file exists and has this content.
holds() { [[ -e $1 && $(<"$1") == "$2" ]]; }

# show_progress [TEXT]: shows the text on a terminal in place of the last one, or removes it. Does nothing elsewhere.
show_progress() {
    if [[ -t 2 ]]; then printf '\r\033[K%s' "${1:-}" >&2; fi
}

# log_with_progress LOG WORD: appends the output of Ninja or CTest to the log, and shows how far they are. A WebAssembly module has
# a count of its own (cmake/BezantSite.cmake). Without a terminal it prints a line when they have advanced, at most every ten
# seconds, so that a build with nothing to do is silent.
log_with_progress() {
    local line count='^[[ ]*([0-9]+)/([0-9]+)(\]| +Test) (([a-z]+\.wasm): )?' shown=$SECONDS text
    while IFS= read -r line; do
        printf '%s\n' "$line" >>"$1"
        if [[ $line == "Test project "* ]]; then echo "   $2" >&2; fi  # the first tests may take a minute
        [[ $line =~ $count ]] || continue
        text="   $2${BASH_REMATCH[5]:+ ${BASH_REMATCH[5]}}: ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}"
        show_progress "$text"
        if [[ ! -t 2 ]] && ((SECONDS - shown >= 10)); then echo "$text" >&2 && shown=$SECONDS; fi
    done
    show_progress
}

# lock_descriptor [-n]: locks descriptor 9; with -n it fails instead of waiting. macOS has no command flock.
lock_descriptor() {
    if has_command flock; then flock ${1+"$1"} 9; else perl -e 'flock STDIN, @ARGV ? 6 : 2 or exit 1' -- ${1+"$1"} <&9; fi
}

# with_lock FILE COMMAND...: runs the command in a subshell, as soon as no other process has locked the file. The system
# releases the lock when the command and all its children have ended. Where files cannot be locked, the command runs at once.
with_lock() (
    mkdir -p "$(dirname "$1")"
    exec 9<>"$1"
    if ! lock_descriptor -n 2>/dev/null; then
        echo "Waiting for another process that uses ${1%.lock}" >&2
        lock_descriptor || true
    fi
    "${@:2}"
)

# system_release: prints the name and the release of a Linux distribution, or nothing.
system_release() { grep -s -E '^(ID|VERSION_ID)=' /etc/os-release || true; }

# packages_of GROUP...: prints the entries of these groups in tools/packages.txt, one per line.
packages_of() {
    local group entry _
    while read -r group entry _; do
        if [[ " $* " == *" $group "* ]]; then echo "$entry"; fi
    done <"$root/tools/packages.txt"
}

has_apt() { has_command dpkg-query && has_command apt-get; }

# missing_packages GROUP...: prints the entries of which no alternative is installed, one per line.
missing_packages() {
    local installed entry package
    installed=$(dpkg-query -W -f '|${db:Status-Status} ${Package}|' 2>/dev/null) || true
    for entry in $(packages_of "$@"); do
        for package in ${entry//|/ }; do
            if [[ $installed == *"|installed $package|"* ]]; then continue 2; fi
        done
        echo "$entry"
    done
}

# offered_package ENTRY: prints the first alternative that the system offers. Fails if it offers none.
offered_package() {
    local package
    for package in ${1//|/ }; do
        if [[ $(LC_ALL=C apt-cache policy "$package" 2>/dev/null) == *"Candidate: "[0-9]* ]]; then
            echo "$package"
            return
        fi
    done
    return 1
}

as_root() {
    if [[ $(id -u) == 0 ]]; then "$@"; else sudo "$@"; fi
}

# may_install: whether this user is root, or sudo agrees. Users who are no administrators are not asked for a password if
# conda can serve them, because sudo reports whom it refuses.
may_install() {
    if [[ $(id -u) == 0 ]]; then return; fi
    has_command sudo || return
    if sudo -n env apt-get --version >/dev/null 2>&1; then return; fi
    local administrators=' (sudo|wheel|admin) '
    if [[ ! " $(id -Gn) " =~ $administrators ]] && conda_program >/dev/null; then return 1; fi
    echo "Packages are missing, and installing them needs root." >&2
    sudo env apt-get --version >/dev/null
}

# install_packages GROUP...: installs the missing packages with apt. Returns 1 if there is no apt, this user may not use it,
# or it lacks one of the group `run`. Exits if it fails for another reason. Sets `unoffered` if it lacks any package.
install_packages() {
    has_apt || return
    local missing entry package packages="" is_updated=true log="$root/build/packages.log"
    missing=$(missing_packages "$@")
    if [[ ! $missing ]]; then return; fi
    may_install || return
    # One repository may be unreachable while another has all packages.
    as_root env apt-get update -qq -o APT::Update::Error-Mode=any >"$log" 2>&1 </dev/null || is_updated=false
    for entry in $missing; do
        if package=$(offered_package "$entry"); then packages+=" $package" && continue; fi
        $is_updated || fail_with_log "$log" "The list of packages could not be fetched. Check the network."
        echo "This system does not offer the package $entry." >&2
        unoffered=$entry
        if packages_of run | grep -qxF "$entry"; then return 1; fi
    done
    if [[ ! $packages ]]; then return; fi
    echo "Installing packages:$packages" >&2
    # shellcheck disable=SC2086  # one word per package
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $packages \
        >>"$log" 2>&1 </dev/null || fail_with_log "$log" "The packages could not be installed. Check the network."
}

# how_to_install GROUP...: prints in one line how the missing packages can be installed.
how_to_install() {
    if has_apt; then
        echo "As root, run: apt-get satisfy '$(missing_packages "$@" | paste -s -d , -)'"
    else
        echo "Install what tools/packages.txt lists for: $*"
    fi
}

# allows_quick_build: whether Clang can build the preset `check` here. exFAT and some shared folders have no symbolic links.
allows_quick_build() {
    local link="$root/build/link-$$"
    [[ $OSTYPE == linux* && ! -e $conda_folder/recipe ]] && ln -sf nowhere "$link" 2>/dev/null && rm "$link"
}

has_clang() { has_command clang++-19; }

has_react() { [[ ${BEZANT_NODE_PATH:-} || -d $system_react/react-dom && -d $system_react/gettext-parser ]]; }

# system_suffices: whether CMake finds all that the program needs, wherever it comes from, and React is within reach.
system_suffices() {
    local trial="$root/build/trial-$$" status=0
    has_react || has_command npm || return
    cmake -S "$root" -B "$trial" -G Ninja -DBUILD_TESTING=OFF >"$root/build/trial.log" 2>&1 || status=1
    rm -rf "$trial"
    return $status
}

# conda_program: prints the path of micromamba, mamba or conda. In many shells these are functions, and only a variable has
# the path.
conda_program() {
    local name
    for name in micromamba mamba "${MAMBA_EXE:-}" conda "${CONDA_EXE:-}"; do
        if [[ $name ]] && type -P "$name"; then return; fi
    done
    return 1
}

# conda_recipe FOLDER FILE: an environment works only in the folder in which it was made.
conda_recipe() { echo "$1" && cat "$2"; }

# make_conda_environment FOLDER FILE WHAT: makes the environment that the file describes, unless the folder has it.
make_conda_environment() {
    local folder=$1 file=$2 program log="$root/build/conda.log"
    if holds "$folder/recipe" "$(conda_recipe "$folder" "$file")"; then return; fi
    program=$(conda_program) || fail "$folder must be made again, but micromamba, mamba and conda are not found." \
        "Put one of them on the PATH, or remove that folder to use the system's packages."
    echo "Installing $3 from conda-forge in $folder; this takes some minutes." >&2
    rm -rf "$folder"
    CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true "$program" env create -p "$folder" -f "$file" \
        >"$log" 2>&1 </dev/null || fail_with_log "$log" "The environment could not be made. Check the network and the disk."
    echo "$(date) $$" >"$folder/made"
    conda_recipe "$folder" "$file" >"$folder/recipe"
}

# use_conda: makes the environment if it is missing or out of date, and lets builds use it. Its programs find their
# libraries by the path that the linker writes into them.
use_conda() {
    with_lock "$conda_folder.lock" make_conda_environment "$conda_folder" "$root/environment.yml" "compiler and libraries" ||
        exit
    # By the compiler's long name CMake finds the archiver that belongs to it.
    for CXX in "$conda_folder"/bin/*-conda-*-c++ "$conda_folder/bin/c++"; do
        if [[ -x $CXX ]]; then break; fi
    done
    export CXX PATH="$conda_folder/bin:$PATH" CMAKE_PREFIX_PATH="$conda_folder"
    export PKG_CONFIG_PATH="$conda_folder/lib/pkgconfig" LDFLAGS="-Wl,-rpath,$conda_folder/lib"
    use_react_of_npm
}

install_react() {
    local list="$root/tools/react/package-lock.json" log="$root/build/react.log"
    if cmp -s "$list" "$react_folder/installed"; then return; fi
    mkdir -p "$react_folder"
    cp "$list" "$root/tools/react/package.json" "$react_folder"
    (cd "$react_folder" && npm ci --ignore-scripts --no-bin-links --no-audit --no-fund) >"$log" 2>&1 </dev/null ||
        fail_with_log "$log" "npm could not install React. Check the network."
    cp "$list" "$react_folder/installed"
}

use_react_of_npm() {
    if [[ ${BEZANT_NODE_PATH:-} ]]; then return; fi
    with_lock "$react_folder.lock" install_react || exit
    export BEZANT_NODE_PATH="$react_folder/node_modules"
}

# do_without_installing GROUP...: finds another source of compiler and libraries than apt, or exits. Other groups than `run`
# have no other source, but not every command needs all of them. Returns whether the system itself has all that is needed.
do_without_installing() {
    if [[ " $* " == *" run "* ]] && ! system_suffices; then
        conda_program >/dev/null || fail "The compiler or libraries that Bezant needs are missing, and cannot be installed." \
            "$(how_to_install "$@")" \
            "Or, without root: install micromamba, mamba or conda, and run this command again (docs/install.md)."
        use_conda
        return 1
    fi
    if [[ $* == run ]]; then return; fi
    echo "Some tools may be missing. $(how_to_install "$@")" >&2
    return 1
}

# require_packages GROUP...: provides the packages of these groups, from the first source that has them: apt, what the system
# has anyway, conda-forge. A checkout that has a conda environment stays with it. Otherwise the system is not asked again
# until it or the list changes.
require_packages() {
    local groups="$*" wanted unoffered=""
    local seen="$root/build/packages-${groups// /-}"
    if [[ -e $conda_folder/recipe ]]; then
        use_conda
        return
    fi
    wanted=$(system_release && cat "$root/tools/packages.txt")
    if ! holds "$seen" "$wanted"; then
        mkdir -p "$root/build"
        if install_packages "$@"; then
            if [[ ! $unoffered ]]; then echo "$wanted" >"$seen"; fi
        elif do_without_installing "$@"; then
            echo "$wanted" >"$seen"
        fi
    fi
    if [[ " $* " == *" run "* ]] && ! has_react; then use_react_of_npm; fi
}

# start_anew_if_tools_differ FOLDER: empties a build folder that was configured with another environment or another release
# of the system. CMake would keep the old compiler and libraries. A folder without a note has the system's tools.
start_anew_if_tools_differ() {
    local folder=$1 tools before
    tools=$(system_release) before=$tools
    if [[ -e $conda_folder/recipe ]]; then tools=$(<"$conda_folder/made"); fi
    if [[ -e $folder/made-with ]]; then before=$(<"$folder/made-with"); fi
    if [[ -e $folder/CMakeCache.txt && $before != "$tools" ]]; then
        echo "$folder was made with other tools, so it is built anew." >&2
        rm -rf "$folder"
    fi
    mkdir -p "$folder"
    echo "$tools" >"$folder/made-with"
}

# build_preset PRESET LOG TARGETS [CMAKE_OPTION...]: builds the targets, a list of words, and writes the output to the log.
# Configures the preset first if an option is given, or if it was not configured since packages were last provided: these may
# add targets. A second build of the same preset waits for the first.
build_preset() { with_lock "$root/build/$1.lock" build_locked_preset "$@"; }

build_locked_preset() {
    local preset=$1 log=$2 targets=$3 folder="$root/build/$1" status=0 seen
    shift 3
    start_anew_if_tools_differ "$folder"
    mkdir -p "$(dirname "$log")"
    : >"$log"
    if [[ ${BEZANT_NODE_PATH:-} ]] && ! grep -qsxF "BEZANT_NODE_PATH:PATH=$BEZANT_NODE_PATH" "$folder/CMakeCache.txt"; then
        rm -f "$folder/build.ninja"
    fi
    for seen in "$root"/build/packages-*; do
        if [[ $seen -nt $folder/build.ninja ]]; then rm -f "$folder/build.ninja"; fi
    done
    if [[ ! -e $folder/build.ninja || $# -gt 0 ]]; then
        show_progress "   configuring"
        (cd_root && cmake --preset "$preset" ${1+"$@"}) >>"$log" 2>&1 || status=$?
    fi
    if ((status == 0)); then
        # With huge pages for its heap, Clang takes about 7 % less processor time.
        # shellcheck disable=SC2086  # one word per target
        GLIBC_TUNABLES=glibc.malloc.hugetlb=1 NINJA_STATUS='[%f/%t] ' ninja -C "$folder" $targets 2>&1 |
            log_with_progress "$log" building
        status=${PIPESTATUS[0]}
    fi
    show_progress
    return "$status"
}

# build_program PRESET TARGET MESSAGE [FILE]: builds a program, or a target that makes this file. Prints
# the message before the first build, and the first error if the build fails.
build_program() {
    local log="$root/build/$2.log"
    if [[ ! -e $root/build/$1/${4:-$2} ]]; then echo "$3" >&2; fi
    trap 'show_progress; echo Stopped. >&2; exit 130' INT
    build_preset "$1" "$log" "$2" || {
        grep -A 20 -m 1 -E 'FAILED|rror' "$log" >&2 || tail -n 20 "$log" >&2
        fail "The build failed. The whole output is in $log"
    }
    trap - INT
}
