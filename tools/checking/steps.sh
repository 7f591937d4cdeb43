#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The commands of the steps of steps.toml: step_NAME, or else build_and_test. run.py starts this script for one step.
# shellcheck disable=SC2317  # the steps are called by their names
set -uo pipefail
# shellcheck source=tools/environment.sh
source "$(dirname "${BASH_SOURCE[0]}")/../environment.sh"
cd_root

# The step writes its output to $log, and CTest's results to $junit.
step=$1 log=$2 junit=$3 cache=$4 groups=$5 preset=${6%% *} targets=${6#* } tests=$7 left_out=$8
jobs=$(nproc)
readonly last_release=61000c81
# This commit has passed clang-tidy and GCC, so the gate gives them only the files that differ from it.
readonly linted_file=tools/checking/linted_commit
linted=$(<"$linted_file")
readonly with_python=(-DBEZANT_PYTHON=ON -DPython_EXECUTABLE=/usr/bin/python3)  # Debian's packages are for this one

logged() { "$@" >>"$log" 2>&1; }

# note_missing WHAT: the step goes on and may skip tests, so run.py does not remember its pass.
note_missing() { echo "   $1 cannot be installed, so tests may be skipped" | tee "${log%.log}.missing"; }

# install_npm_packages FOLDER: installs what the folder's package-lock.json lists, unless that has been done. Once it is in
# npm's cache, this needs no network.
install_npm_packages() {
    local installed=$1/node_modules/.installed
    if cmp -s "$1/package-lock.json" "$installed"; then return; fi
    has_command npm || require_packages page
    (cd "$1" && logged npm ci --prefer-offline --ignore-scripts --no-audit --no-fund) && cp "$1/package-lock.json" "$installed"
}
install_clients() { install_npm_packages tests/clients || note_missing "a client of bitcoind"; }

# build [PRESET TARGETS]: configures the step's preset again and builds its targets, or these. Then the units are the same as in a
# new checkout, so that the compiler cache has them.
build() {
    local preset=${1:-$preset} options=(-DBEZANT_REQUIRE_TESTS=ON) status=0
    if [[ $preset == check ]] && ! { has_clang && allows_quick_build; }; then
        fail "./check needs Linux, Clang 19, the system's own libraries, and a folder that can hold symbolic links." \
            "Without Clang or these libraries, run ./check release."
    fi
    if [[ " $groups " == *" browser "* ]]; then install_npm_packages page || return; fi
    if [[ " $groups " == *" python "* && ($preset == check || $step == python) ]]; then options+=("${with_python[@]}"); fi
    build_preset "$preset" "$log.build" "${2:-$targets}" "${options[@]}" || status=$?
    cat "$log.build" >>"$log" && rm "$log.build" && ((status == 0))
}

# run_tests [CTEST_OPTION...]: runs the step's tests; if it names none, those of a plain `ctest`. Tests that start
# programs wait half of their time, so it runs two for each processor. They sync their files so often that they would mostly wait
# for a disk, so these are in memory if there is room.
run_tests() {
    local folder=${TMPDIR:-/tmp} free_kb
    free_kb=$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)
    if [[ ! ${TMPDIR:-} ]] && ((${free_kb:-0} >= 4000000)) && ! grep -q ' /dev/shm .*noexec' /proc/mounts; then
        folder=/dev/shm
    fi
    TMPDIR=$folder ctest --preset "$preset" ${tests:+-C steps -R "^($tests)\$"} ${left_out:+-E "^($left_out)\$"} -j "$((2 * jobs))" \
        --output-junit "$junit" --timeout 2400 --test-output-truncation head --test-output-size-passed 1000000 "$@" 2>&1 </dev/null |
        log_with_progress "$log" testing
}

# with_seeds PERCENT COMMAND...: tests over seeds and properties try this share of their usual inputs.
with_seeds() { BEZANT_SEEDS=$1 RC_PARAMS="max_success=$1" "${@:2}"; }

# build_and_test [CTEST_OPTION...]
build_and_test() { build && run_tests "$@"; }

step_build() { build; }
step_tests() { with_seeds 20 build_and_test; }
step_main() { step_tests; }
step_format() {
    find . -path ./build -prune -o -name '*.[ch]pp' -print0 | logged xargs -0 -n 32 -P "$jobs" clang-format-19 --dry-run -Werror
}
step_layers() { logged python3 tools/check_layers.py; }
lint_bash_and_python() {
    grep -rlZE '^#(!/usr/bin/env | shellcheck shell=)bash' run check bin .ci tools page/test | logged xargs -0 shellcheck -x &&
        logged flake8 tools tools/manual tools/mutate tests python bench lab page/lab/src &&
        logged mypy --strict page/lab/src/worker/copies.py &&
        logged mypy --strict --python-version 3.9 lab/python &&
        MYPYPATH=lab/python logged mypy --strict --python-version 3.9 lab/solutions &&
        MYPYPATH=python logged mypy --strict --package bezant &&
        MYPYPATH=python:tests logged mypy --strict bench/*.py &&
        (cd tools && logged mypy --strict --scripts-are-modules tidy.py gcc_warnings.py mutate mutation checking manual \
            documenting/keys.py ../tests/manual_test.py) &&
        (cd tests && logged mypy --strict documents.py project_copy.py readme_test.py samples/make.py terminal.py version_test.py)
}
# Each of the two halves uses one processor.
step_scripts() {
    local status=0
    install_npm_packages page && build || return
    (cd page && npm run check >"$log.page" 2>&1) &
    lint_bash_and_python || status=1
    wait $! || status=1
    cat "$log.page" >>"$log" && rm "$log.page" && ((status == 0))
}

# check_cpp PRESET SCRIPT [OPTION...]: runs a script of tools/ on the compile commands of the preset.
check_cpp() {
    cmake --preset "$1" "${with_python[@]}" >/dev/null 2>>"$log" &&
        logged python3 -B "tools/$2" "build/$1" --cache "$cache/$1" "${@:3}" && tail -n 1 "$log"
}
tidy() {
    has_command clang-tidy-22 || fail "clang-tidy-22 is missing. Debian 12 has it in bookworm-security: add that to apt's sources."
    check_cpp tidy tidy.py "$@"
}
step_gcc() { check_cpp gcc gcc_warnings.py --since "$linted" && preset=gcc run_tests; }
step_tidy() { tidy --since "$linted" && preset=tidy run_tests; }
step_linted() {
    [[ ! $(git status --porcelain -- '*.[ch]pp') ]] || fail "Commit your changes of C++ files first."
    check_cpp gcc gcc_warnings.py --since "$linted" && tidy --since "$linted" && git rev-parse HEAD >"$linted_file"
}
step_tidyall() { tidy; }

# run_sanitized_tests PERCENT: tries this share of the seeds. It fails for any report, also from a child process, or from a program that
# its test expects to fail. Recording the stack of each allocation takes a quarter of the time; a test that is run by hand shows them.
run_sanitized_tests() {
    local reports=$root/build/logs/$step.report status=0
    rm -f "$reports".*
    ASAN_OPTIONS="malloc_context_size=2:log_path='$reports'" UBSAN_OPTIONS="log_path='$reports'" with_seeds "$1" run_tests || status=1
    ! grep -sE -A 20 'Sanitizer: |runtime error' "$reports".* && ((status == 0))
}
step_address() { build && run_sanitized_tests 5; }
# The pages are WebAssembly, so those of the first build serve. The tests of `address` run again, with more seeds.
step_sanitized() {
    build check site && build && rm -rf build/asan/site_files && cp -r build/check/site_files build/asan && run_sanitized_tests 20 &&
        tests='unit\.(base|ledger|participant|rules|text)' left_out='' run_sanitized_tests 20
}

# Some tests serve the pages. `main` and `views` test what these show, so a page is no input of this step.
# They would spend most of their time in Argon2id, so each key is derived only once. The other steps derive it each time.
step_functional() {
    local keys=$root/build/check/keys
    install_clients && build check site && build && rm -rf "$keys" && mkdir "$keys" &&
        BEZANT_KEY_CACHE=$keys LD_PRELOAD=$root/build/check/tests/libbezant_key_cache.so run_tests
}
step_long() { step_functional; }
step_release() { install_clients && build_and_test; }
# torture_and_test SECONDS
torture_and_test() { build && logged "build/$preset/tests/torture/torture" --seconds "$1" && tail -n 3 "$log" && run_tests; }
step_torture() { torture_and_test 20; }
step_optimised() { install_clients && torture_and_test 60 && same_digest release check; }
# Each of the two tests keeps two processors busy.
step_lab() {
    BEZANT_LAB_LONG=1 build_and_test -j "$(((jobs + 1) / 2))" && grep -o 'The solution in Python on .*' "$junit" | sed 's/^/   /'
}
# The types of page/lab need Pyodide and CodeMirror, which the gate does not fetch.
step_labpage() {
    install_npm_packages page && install_npm_packages page/lab && build && (cd page && logged npm run check:lab) &&
        run_tests -j "$jobs" && (cd page && BEZANT=$root/build/release/bezant npm run --silent measure:lab) | tee -a "$log"
}
step_signing() {
    build_and_test &&
        seq 0 "$((jobs - 1))" | with_seeds 5000 logged xargs -P "$jobs" -I '{}' env GTEST_TOTAL_SHARDS="$jobs" GTEST_SHARD_INDEX='{}' \
            build/check/tests/test_participant --gtest_filter='TwinSigners.*:Operators.NoHistory*'
}
step_site() {
    build_and_test || return
    local script
    for script in measure measure:class measure:wallet measure:bar; do
        (cd page && BEZANT=$root/build/release/bezant npm run --silent "$script") | tee -a "$log" || return
    done
}
# The copies of the project take their objects from the compiler cache. A researcher's sweep needs the optimised program.
step_doors() { build release bezant && build_and_test; }
step_package() {
    conda_program >/dev/null || note_missing micromamba
    build_and_test -j 1 --timeout 3600
}
step_readme() { build_and_test --timeout 3600; }
step_thread() { with_seeds 5 build_and_test --timeout 3600; }

# same_digest PRESET...: checks that the same simulation has the same digest, which covers all events, in each build.
same_digest() {
    local preset digest digests=()
    for preset in "$@"; do
        build "$preset" bezant_simulate || return
        digest=$("build/$preset/bezant_simulate" simulate --seed 1 --json 2>>"$log" |
            python3 -c 'import json, sys; print(json.load(sys.stdin)["digest"])') || return
        echo "   $digest $preset"
        digests+=("$digest")
    done
    [[ $(printf '%s\n' "${digests[@]}" | sort -u | wc -l) == 1 ]]
}
step_digest() { same_digest release asan tsan; }

# fuzz_all SECONDS RUNS: runs every fuzz target, as many at a time as there are processors.
fuzz_all() {
    build fuzz fuzz || return
    find build/fuzz/fuzz -maxdepth 1 -name 'fuzz_*' -type f -executable -printf '%f\n' | sort |
        xargs -P "$jobs" -I '{}' tools/fuzz_one.sh '{}' "$1" "$2" "$cache/fuzz" 2>&1 | tee -a "$log"
}
step_fuzz() { fuzz_all 10 20000; }

# Runs only the test programs that differ from those that passed last.
step_quick() {
    local passed=build/check/passed program since=HEAD~
    if [[ $(git status --porcelain -- '*.[ch]pp') ]]; then since=HEAD; fi
    step_format && step_layers && tidy --since "$since" && install_npm_packages page && build || return
    if [[ $(git status --porcelain page src) ]]; then (cd page && logged npm run check) || return; fi
    for program in build/check/tests/test_*; do
        if ! grep -qsxF "$(sha256sum "$program")" "$passed"; then tests+="|unit.${program##*/test_}"; fi
    done
    with_seeds 20 run_tests && sha256sum build/check/tests/test_* >"$passed"
}
step_coverage() {
    build || return
    find build/coverage -name '*.gcda' -delete
    run_tests || return
    gcovr --root . --object-directory build/coverage --gcov-executable gcov-12 \
        --filter 'src/core/(rules|ledger|chain|mempool)/' --exclude-throw-branches \
        --fail-under-line 95 --print-summary 2>&1 | tee -a "$log"
}
step_campaign() {
    BEZANT_SEEDS=1000 BEZANT_KILLS=200 build_and_test --timeout 36000 &&
        same_digest release debug && fuzz_all "${BEZANT_FUZZ_SECONDS:-600}" -1
}
# build_release COMMIT: builds the program of a released commit, unless the cache has it. The cache keeps only the program.
build_release() {
    local program=$cache/released/$1/build/bezant folder=$root/build/released/$1
    if [[ -x $program ]]; then return; fi
    mkdir -p "$folder" "${program%/*}" && git archive "$1" | tar -x -C "$folder" &&
        logged cmake -S "$folder" --preset check -DBUILD_TESTING=OFF && logged ninja -C "$folder/build/check" bezant &&
        cp "$folder/build/check/bezant" "$program.new" && mv "$program.new" "$program" && rm -r "$folder"
}
step_releases() {
    build_release "$last_release" && BEZANT_RELEASED=$cache/released/$last_release/build/bezant build_and_test
}
step_systems() { tools/systems.sh 2>&1 | tee -a "$log" | grep --line-buffered '^== '; }

# shellcheck disable=SC2086  # one word per group
if [[ $groups ]]; then
    require_packages $groups
    if has_apt && [[ $(missing_packages $groups) ]]; then note_missing "some packages"; fi
fi
# On one line, so that a change of this file during a step does not confuse Bash.
if has_command "step_$step"; then "step_$step"; elif [[ $preset ]]; then build_and_test; fi; exit
