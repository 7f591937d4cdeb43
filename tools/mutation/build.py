# SPDX-License-Identifier: Apache-2.0
"""Builds a copy of the project in which every source of some folders has all its mutants."""
import re
import shutil
import subprocess
from collections import defaultdict
from pathlib import Path

from mutation.sites import Site, sites_of, with_switches

TARGETS = ("unit_tests", "bezant", "torture", "test_libraries")
ERROR = re.compile(r"(src/[\w/]+\.cpp):(\d+):\d+: +(?:error|required from here)")


class Failure(Exception):
    """Says what is wrong, and what to do."""


def write_if_changed(path: Path, content: bytes) -> None:
    if not path.is_file() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def project_files(root: Path) -> list[str]:
    listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=root, text=True,
                            stdout=subprocess.PIPE, check=True).stdout
    return sorted(name for name in listed.split("\0") if (root / name).is_file())


def all_sites(root: Path, folders: list[str]) -> dict[int, Site]:
    """The mutants of the files .cpp in these folders of src, by their numbers."""
    paths = {path for folder in folders for path in (root / "src" / folder).rglob("*.cpp") if path.parent.name != "windows"}
    found = [site for path in sorted(paths) for site in sites_of(path.relative_to(root).as_posix(), path.read_text())]
    return dict(enumerate(found, start=1))


def write_copy(root: Path, copy: Path, sites: dict[int, Site]) -> None:
    by_path: dict[str, dict[int, Site]] = defaultdict(dict)
    for number, site in sites.items():
        by_path[site.path][number] = site
    names = project_files(root)
    for name in names:
        content = (root / name).read_bytes()
        if name in by_path:
            content = with_switches(content.decode(), by_path[name]).encode()
        elif name == "CMakeLists.txt":
            content += f"set(mutated {' '.join(by_path)})\ninclude(tools/mutation/options.cmake)\n".encode()
        write_if_changed(copy / name, content)
        shutil.copymode(root / name, copy / name)
    for path in [*copy.glob("src/**/*.cpp"), *copy.glob("tests/**/*.cpp"), *copy.glob("tests/**/*.py")]:
        if not (root / path.relative_to(copy)).exists():
            path.unlink()


def build(root: Path, copy: Path, sites: dict[int, Site]) -> dict[int, Site]:
    """Builds the copy, and returns the mutants that it has: all but those on lines that the compiler refuses."""
    refused_file, log = copy.with_name("refused.txt"), copy.with_name("build.log")
    refused = set(refused_file.read_text().splitlines()) if refused_file.exists() else set()
    while True:
        sites = {number: site for number, site in sites.items() if str(site) not in refused}
        write_copy(root, copy, sites)
        with log.open("w") as output:
            commands = (["cmake", "--preset", "release", "-DBEZANT_REQUIRE_TESTS=ON"],
                        ["ninja", "-C", "build/release", "-k", "0", *TARGETS])
            if all(subprocess.run(each, cwd=copy, stdout=output, stderr=output).returncode == 0 for each in commands):
                return sites
        # Later errors of a file may follow from its first.
        first = dict(reversed(ERROR.findall(log.read_text(errors="replace"))))
        wrong = {str(site) for site in sites.values() if first.get(site.path) == str(site.line)}
        if not wrong:
            raise Failure(f"the copy with mutants does not build; see {log}, and try './check release' first")
        refused |= wrong
        refused_file.write_text("".join(f"{each}\n" for each in sorted(refused)))
