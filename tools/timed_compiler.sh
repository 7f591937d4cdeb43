#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Usage: timed_compiler.sh COMPILER ARGUMENT...
# ccache starts the compiler through this script. It writes the processor time of each object to the user's cache folder, so
# that ./check knows what the objects that it did not compile have cost (tools/checking/costs.py).
object=""
for word in "$@"; do
    if [[ ${previous:-} == -o ]]; then object=$word; fi
    previous=$word
done
"$@" || exit
cost=${XDG_CACHE_HOME:-$HOME/.cache}/bezant/costs/${PWD##*/build/}/$object
{ mkdir -p "${cost%/*}" && LC_ALL=C times >"$cost"; } 2>/dev/null || true
