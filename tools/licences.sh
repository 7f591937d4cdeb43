#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Usage: licences.sh OUTPUT PATH...
# Writes the licences of Bezant and of the libraries that the paths belong to. A path is a file or folder of a Debian package,
# a file of a conda environment, an unpacked source package, or a folder with a file LICENSE, as npm installs it.
# Fails if it finds no licence for a path.
set -euo pipefail
export LC_ALL=C
root=$(dirname "${BASH_SOURCE[0]}")/..
readonly common=/usr/share/common-licenses

fail() {
    echo "licences.sh: $1" >&2
    exit 1
}

# package_of PATH: prints the installed package that has the path. The database may know /usr/lib by its old name /lib.
package_of() {
    local path
    path=$(realpath -e "$1") || return
    { dpkg-query -S "$path" || dpkg-query -S "${path#/usr}"; } 2>/dev/null | sed -n '1s/[:,].*//p'
}

# conda_record_of PATH: prints the record of the conda package that has the file.
conda_record_of() {
    local path prefix
    path=$(realpath -e "$1") || return
    prefix=$path
    until [[ -d $prefix/conda-meta ]]; do
        [[ $prefix ]] || return
        prefix=${prefix%/*}
    done
    grep -lF "\"${path#"$prefix"/}\"" "$prefix"/conda-meta/*.json | sed -n 1p
}

# field_of RECORD NAME
field_of() { sed -n "s/^ *\"$2\": \"\(.*\)\",\?$/\1/p" "$1"; }

# conda_terms_of RECORD: prints the licence files of the unpacked package. GCC and SQLite come without any.
conda_terms_of() {
    local licence folder
    licence=$(field_of "$1" license) folder=$(field_of "$1" extracted_package_dir)/info/licenses
    echo "License: $licence"
    if [[ -d $folder ]]; then
        find "$folder" -type f -print0 | sort -z | xargs -0 cat
    elif [[ $licence == *GCC-exception* ]]; then
        echo "See $common/GPL-3." && cat "${1%/*}/../share/licenses/gcc-libs/RUNTIME.LIBRARY.EXCEPTION"
    elif [[ $licence == blessing ]]; then
        echo "It is in the public domain."
    else
        fail "the licence of $(field_of "$1" name) is missing: $folder; remove ${1%/*/*}, so that it is made again"
    fi
}

# library_of PATH: prints the library's name, a tab, and its copyright file or conda's record.
library_of() {
    local package record
    if [[ -f $1/debian/copyright ]]; then
        printf '%s\t%s\n' "${1##*/}" "$1/debian/copyright"
    elif record=$(conda_record_of "$1"); then
        printf '%s %s\t%s\n' "$(field_of "$record" name)" "$(field_of "$record" version)" "$record"
    elif package=$(package_of "$1"); then
        dpkg-query -W -f "\${source:Package} \${source:Upstream-Version}\t/usr/share/doc/$package/copyright\n" "$package"
    elif [[ -f $1/LICENSE ]]; then
        printf '%s\t%s\n' "${1##*/}" "$1/LICENSE"
    else
        fail "no licence is known for $1: it belongs to no package, and has no file LICENSE"
    fi
}

# terms_of FILE: prints a copyright file. Of one in Debian's machine-readable format it leaves out the lists of files, and what
# concerns only files that are in no program. The Boost licence asks for no notices in a program, so it is named once.
terms_of() {
    if [[ $1 == */conda-meta/*.json ]]; then
        conda_terms_of "$1"
        return
    elif [[ $(head -n 1 "$1") != Format:* ]]; then
        cat "$1"
        return
    fi
    awk -v RS= '
        function is_compiled(patterns,   words, n) {
            for (n = split(patterns, words); n > 0; n--)
                if (words[n] !~ /(^|\/)(debian|docs?|tests?|examples?|tools|packaging|java|programs|ossfuzz)\//) return 1
            return 0
        }
        {
            files = licence = text = ""
            count = split($0, lines, "\n")
            for (i = 1; i <= count; i++) {
                line = lines[i]
                if (line ~ /^[^ \t]/) field = tolower(substr(line, 1, index(line, ":") - 1))
                if (field == "files") { sub(/^Files:/, "", line); files = files " " line }
                if (line ~ /^License:/) licence = tolower(substr(line, 9))
                if (field ~ /^(copyright|license|comment)$/) text = text (line ~ /^[ \t]+\.$/ ? "" : line) "\n"
            }
            if (files == "") { other[++others] = text; other_licence[others] = licence; next }
            if (!is_compiled(files) || (licence == " bsl-1.0" && files !~ /^[ \t]*\*$/) || seen[text]++) next
            print text
            for (n = split(licence, words, /[ \t,]+/); n > 0; n--) named[words[n]]
        }
        END {
            for (i = 1; i <= others; i++)
                if (!split(other_licence[i], words) || words[1] in named) if (other[i] != "") print other[i]
        }' "$1"
}

# section TITLE: prints the title, and then the standard input.
section() {
    printf '\n======== %s\n\n' "$1"
    cat
}

output=$1
shift
libraries=$(for path in "$@"; do library_of "$path"; done | sort -u -t $'\t' -k 1,1)
terms=$(
    section Bezant <"$root/deploy/debian/copyright"
    while IFS=$'\t' read -r name file; do
        [[ -s $file ]] || fail "the licence of $name is missing: $file; install its package again"
        terms_of "$file" | section "$name" || exit
    done <<<"$libraries"
)
{
    echo "The licences of Bezant and of the libraries that it uses. Where a library offers the GPL or another licence,"
    echo "Bezant takes the other. The texts that are said to be in $common are at the end."
    echo "$terms"
    grep -o "$common/[A-Za-z0-9.-]*[A-Za-z0-9]" <<<"$terms" | sort -u | while read -r file; do
        if [[ -f $file ]]; then terms_of "$file" | section "$file"; fi
    done
} >"$output"
