#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Usage: fetch_sources.sh FOLDER PACKAGE...
# Unpacks source packages of the system, with their patches, to FOLDER/PACKAGE, and again after the system has
# updated them. They come from the repositories of its binary packages. This needs no root, and changes no setting.
set -euo pipefail

folder=$1
shift
state=$folder/apt
options=(-o Dir::Etc::SourceList=/dev/null -o "Dir::Etc::SourceParts=$state/sources"
    -o "Dir::State::Lists=$state/lists" -o "Dir::Cache=$state/cache" -o "APT::Sandbox::User=$(id -un)")

read_lists() {
    local file
    mkdir -p "$state/sources" "$state/lists/partial" "$state/cache"
    for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
        if [[ ! -r $file ]]; then continue; fi
        sed -e '/^deb-src/d' -e 's/^deb\([[:space:]]\)/deb-src\1/' -e 's/^Types:.*/Types: deb-src/' "$file" \
            >"$state/sources/${file##*/}"
    done
    # Some repositories have no sources.
    apt-get -qq "${options[@]}" update >"$state/log" 2>&1 || true
}

# fetch PACKAGE: takes the newest version that can be had. A mirror may list a version whose files it lacks.
fetch() {
    local version
    for version in $(apt-cache "${options[@]}" madison "$1" | awk '/Sources$/ { print $3 }' | sort -ruV); do
        if (cd "$state" && apt-get -qq "${options[@]}" source "$1=$version") >>"$state/log" 2>&1; then
            rm -rf "${folder:?}/$1"
            mv "$state/$1"-*/ "$folder/$1"
            find "$folder/$1" -type f -exec touch {} +  # newer than the objects of another version
            return
        fi
        echo "Version $version of the source package $1 could not be fetched." >&2
    done
    tail -n 15 "$state/log" >&2
    echo "The source package $1 could not be fetched. Check the network." >&2
    exit 1
}

rm -rf "$state"
for package in "$@"; do
    installed=$(dpkg-query -W -f '${source:Package} ${source:Version}\n' | awk -v name="$package" '$1 == name' | sort -u)
    if [[ -e $folder/$package/installed && $(<"$folder/$package/installed") == "$installed" ]]; then continue; fi
    if [[ ! -d $state ]]; then read_lists; fi
    fetch "$package"
    echo "$installed" >"$folder/$package/installed"
done
rm -rf "$state"
