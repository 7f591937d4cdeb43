#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# fuzz_one.sh PROGRAM SECONDS RUNS FOLDER: runs a fuzz target until the time is up or it has done this number of runs (-1:
# no limit). Inputs that reach new code are kept in FOLDER for the next run. Several checkouts may share it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
program=$1 seconds=$2 runs=$3 kept=$4
readonly kept_max=2000
name=${program#fuzz_}
own="build/fuzz/inputs/$name" log="build/fuzz/inputs/$name.log"
fuzz() { "build/fuzz/fuzz/$program" -timeout=10 -rss_limit_mb=2048 -artifact_prefix="build/fuzz/inputs/$name-" "$@"; }

mkdir -p "$kept/$name" "$own"
exec {lock}>"$kept/$name.lock"
flock "$lock"
cp -n "$kept/$name"/* "$own" 2>/dev/null || true # there may be none
flock -u "$lock"

folders=("$own")
if [[ -d fuzz/corpus/$name ]]; then folders+=("fuzz/corpus/$name"); fi
if ! fuzz -seed=1 -runs="$runs" -max_total_time="$seconds" "${folders[@]}" >"$log" 2>&1; then
    tail -n 40 "$log"
    echo "fuzz $name: FAILED; the whole output is in $log"
    exit 255 # stops xargs
fi

# If there are too many inputs, keep only those that are needed to reach the same code.
if (($(find "$own" -type f | wc -l) > kept_max)); then
    mkdir "$own.fewer"
    fuzz -merge=1 "$own.fewer" "$own" >>"$log" 2>&1
    rm -r "$own"
    mv "$own.fewer" "$own"
    flock "$lock"
    rm -r "${kept:?}/$name"
    mkdir "$kept/$name"
fi
flock "$lock"
cp -n "$own"/* "$kept/$name" 2>/dev/null || true
echo "fuzz $name: $(grep -o 'Done .*' "$log")"
