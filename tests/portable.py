# SPDX-License-Identifier: Apache-2.0
"""What the tests of the archive and of the wheels know of the build for glibc 2.28."""
import json
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# The newest versions of symbols that a file may need of the system, as auditwheel has them for manylinux_2_28.
VERSIONS_MAX = {"GLIBC": "2.28", "GLIBCXX": "3.4.24", "CXXABI": "1.3.11", "GCC": "7.0.0", "ZLIB": "1.2.9"}
GLIBC = re.compile(r"(libc|libm|libdl|librt|libpthread|libresolv|ld-linux.*)\.so\.\d")


def ask_tools(command):
    return subprocess.check_output(["bash", "-c", f"source tools/portable.sh && {command}"], cwd=ROOT, text=True).strip()


CAN_BUILD = ask_tools("can_build_portable; echo $?") == "0"
PREFIX = Path(ask_tools('echo "$portable"')).resolve()
OLD_LIBRARIES = Path(ask_tools('echo "$sysroot/lib64"'))
OLD_LOADER = OLD_LIBRARIES / "ld-linux-x86-64.so.2"
WITH_OLD_GLIBC = (OLD_LOADER, "--inhibit-cache", "--library-path", OLD_LIBRARIES)


def is_too_new(version):
    def numbers(text):
        return [int(number) for number in text.split(".")]

    match = re.fullmatch(r"([A-Z]+)_([\d.]+)", version)
    return not match or match[1] not in VERSIONS_MAX or numbers(match[2]) > numbers(VERSIONS_MAX[match[1]])


def needs_of(*folders):
    """The libraries, and the versions of symbols, that the compiled files in these folders need from elsewhere."""
    files = [file for folder in folders for file in folder.rglob("*") if file.is_file() and file.read_bytes()[:4] == b"\x7fELF"]
    headers = subprocess.check_output(["env", "LC_ALL=C", "objdump", "-p", *files], text=True)
    libraries = set(re.findall(r"NEEDED +(\S+)", headers)) - {file.name for file in files}
    references = re.findall(r"required from (\S+):\n((?: +0x.*\n)+)", headers)
    return libraries, {line.split()[-1] for name, lines in references if name in libraries for line in lines.splitlines()}


def packages_of(files):
    """The names of the conda packages with these files; where a package has only the headers of a library, that of the library."""
    libraries = {"expat": "libexpat", "gcc_impl_linux-64": "libgcc", "libstdcxx-devel_linux-64": "libstdcxx"}
    names = {str(file.resolve().relative_to(PREFIX)) for file in files}
    records = [json.loads(file.read_text()) for file in PREFIX.glob("conda-meta/*.json")]
    return {libraries.get(record["name"], record["name"]) for record in records if names & set(record["files"])}
