#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Usage: precompile.sh KIND PARENT COMPILER OPTION...
# Runs in a build folder for cmake/BezantQuick.cmake. Makes KIND.pch of units/KIND.hpp, on top of PARENT.pch unless PARENT is "-".
set -euo pipefail
kind=$1 parent=$2
shift 2

# The result names its files from the build folder. Clang also stores that folder, so it gets a name that all checkouts share.
readonly here=/proc/self/cwd
options=(-Iunits/src -fpch-instantiate-templates -Xclang -fno-pch-timestamp -Xclang -relocatable-pch -isysroot "$here")
if [[ $parent != - ]]; then
    # ccache reads only the last file of a chain, so that must change whenever its parent does.
    checksum=$(md5sum <"$parent.pch")
    options+=(-Xclang -include-pch -Xclang "$parent.pch" "-DBEZANT_AFTER_$parent=${checksum%% *}")
fi

header_dates() { find units/src/ -name '*.hpp' -printf '%T@ %p\n'; }

# Ninja would miss a header that is saved meanwhile, because the result is newer.
until [[ ${dates-none} == "$(header_dates)" ]]; do
    dates=$(header_dates)
    env PWD=$here "$@" "${options[@]}" -x c++-header "units/$kind.hpp" -o "$kind.pch.new" -MD -MT "$kind.pch" -MF "$kind.pch.d"
    if cmp -s "$kind.pch.new" "$kind.pch"; then rm "$kind.pch.new"; else mv "$kind.pch.new" "$kind.pch"; fi
    sleep 1  # ccache trusts no file that was written in this second
done
