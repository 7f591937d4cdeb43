#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs tools/release, and uses its files outside the checkout. It takes some minutes once all is compiled."""
import base64
import gzip
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
import unittest
import zipfile
from pathlib import Path
from unittest import mock

import portable

SOURCE = Path(__file__).resolve().parents[1]
BUILD = SOURCE / "build/release"
os.environ["BEZANT"] = str(BUILD / "bezant")
sys.path[:0] = [str(SOURCE / "tests/functional"), str(SOURCE / "tools")]
from documenting.links import dead_links  # noqa: E402
from install_test import OTHERS, TEXTS  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402

needs_archive = unittest.skipUnless(portable.CAN_BUILD, "needs micromamba, mamba or conda")
ADDRESS = "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28"
SITE_LICENCES_BYTES_MAX = 30_000  # compressed, in the single file


def attempt(*words, **options):
    return subprocess.run(list(map(str, words)), stdin=subprocess.DEVNULL, capture_output=True, text=True, **options)


def run(*words, **options):
    result = attempt(*words, **options)
    if result.returncode != 0:
        raise AssertionError(f"{words} ended with {result.returncode}:\n{result.stdout}{result.stderr}")
    return result.stdout


def files_in(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def system_files_of(build, target, prefix="/usr"):
    """The headers and libraries under a prefix that Ninja knows to be inputs of a target."""
    commands = run("ninja", "-C", build, "-t", "commands", target)
    objects = re.findall(r" -o (\S+\.o(?:bj)?) ", commands)
    paths = run("ninja", "-C", build, "-t", "deps", *objects).split() + re.findall(r"/usr/\S+\.a\b", commands)
    real = {(build / path).resolve() for path in set(paths)}
    return {path for path in real if path.is_relative_to(prefix) and not path.is_relative_to(SOURCE) and path.is_file()}


def source_packages_of(files):
    packages = {line.split(":")[0] for line in run("dpkg-query", "-S", *files).splitlines()}
    return set(run("dpkg-query", "-W", "-f", "${source:Package}\n", *packages).split())


def digest_of(*program):
    return json.loads(run(*program, "simulate", "--seed", 1, "--json", cwd="/"))["digest"]


def libraries_in(licences):
    return set(re.findall(r"^======== (\S+)", licences.read_text(), re.MULTILINE))


class FolderTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))


class ReleaseTest(FolderTest):
    @classmethod
    def setUpClass(cls):
        made = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.release = made / "the release"
        cls.release.mkdir()
        (cls.release / "bezant-0.0.0.html").write_text("an earlier release")
        (cls.release / "SHA256SUMS").write_text(run("sha256sum", "bezant-0.0.0.html", cwd=cls.release))
        cls.said = run(SOURCE / "tools/release", cls.release.name, cwd=made)
        cls.version = run(BUILD / "bezant", "--version").split()[1].split("+")[0]
        [cls.deb], [cls.zip], [cls.page] = (cls.release.glob(f"*{end}") for end in (".deb", "-site.zip", ".html"))
        cls.package, cls.archive = made / "package", made / f"bezant-{cls.version}-linux-x86_64"
        run("dpkg-deb", "-R", cls.deb, cls.package)
        with zipfile.ZipFile(cls.zip) as site:
            site.extractall(made)
        cls.site = made / cls.zip.stem
        cls.manual = (cls.site / "manual").rename(made / "manual")  # `bezant site` writes the rest
        cls.programs = [cls.package / "usr/bin/bezant"]
        if portable.CAN_BUILD:
            run("tar", "-xf", cls.release / f"{cls.archive.name}.tar.gz", "-C", made)
            cls.programs.append(cls.archive / "bin/bezant")

    def test_its_files_with_checksums_replace_the_earlier_release(self):
        files = (self.deb, self.page, *self.release.glob("*.zip"), *self.release.glob("*.tar.gz"), *self.release.glob("*.whl"))
        names = sorted(file.name for file in files)
        self.assertEqual((len(names), "no archive and no wheels" in self.said), (15, False) if portable.CAN_BUILD else (3, True))
        self.assertEqual(sorted(os.listdir(self.release)), ["SHA256SUMS", *names])
        checked = run("sha256sum", "--check", "--strict", "SHA256SUMS", cwd=self.release)
        self.assertEqual(sorted(line.split(":")[0] for line in checked.splitlines()), names)
        for name in names:
            self.assertIn(self.version, name)
            self.assertIn(name, self.said)

    def test_the_package_is_whole(self):
        for name in TEXTS + OTHERS:
            self.assertTrue((self.package / "usr" / name).is_file(), name)
        config = tomllib.loads((self.package / "etc/bezant/bezant.toml").read_text())
        self.assertEqual(config, {"network": "main", "data": "/var/lib/bezant"})
        self.assertEqual((self.package / "DEBIAN/conffiles").read_text(), "/etc/bezant/bezant.toml\n")
        control = dict(re.findall(r"^(\S+): (.*)$", (self.package / "DEBIAN/control").read_text(), re.MULTILINE))
        for library in ("adduser", "libc6 (>= ", "librocksdb", "libsodium23", "libsqlite3-0", "libssl3"):
            self.assertIn(library, control["Depends"])
        self.assertNotIn("mpi", control["Depends"], "clusters have their own MPI")
        self.assertEqual(control["Version"], self.version)
        changelog = (SOURCE / "deploy/debian/changelog").read_text()
        self.assertTrue(changelog.startswith(f"bezant ({self.version}) "), "the changelog is of another version")

    def test_site_package_and_archive_have_the_manual(self):
        self.assertIn(f"Bezant {self.version}", (self.manual / "index.html").read_text())
        self.assertEqual(dead_links(self.manual), [])
        for program in self.programs:
            run("diff", "-r", self.manual, program.parents[1] / "share/doc/bezant/manual")

    def test_lintian_finds_nothing(self):
        self.assertEqual(run("lintian", "--allow-root", "--fail-on", "error,warning", self.deb), "")

    @needs_archive
    def test_the_archive_is_whole(self):
        for name in TEXTS + OTHERS:
            self.assertEqual((self.archive / name).is_file(), not name.startswith("lib/systemd"), name)

    @needs_archive
    def test_the_archive_has_the_site_and_the_class_of_the_package(self):
        self.assertTrue((self.archive / "share/bezant/site/class/phone.wasm.gz").is_file())
        run("diff", "-r", self.package / "usr/share/bezant/site", self.archive / "share/bezant/site")

    @needs_archive
    def test_the_archive_needs_only_glibc_2_28(self):
        libraries, versions = portable.needs_of(self.archive)
        self.assertIn("libc.so.6", libraries)
        self.assertIn("GLIBC_2.2.5", versions)
        self.assertEqual([name for name in libraries if not portable.GLIBC.fullmatch(name)], [])
        self.assertEqual(list(filter(portable.is_too_new, versions)), [])

    @needs_archive
    def test_the_archive_prefers_its_own_libraries(self):
        loaded = run("ldd", self.archive / "bin/bezant", env=os.environ | {"LD_LIBRARY_PATH": str(portable.PREFIX / "lib")})
        folders = {Path(path).resolve().parent for name, path in re.findall(r"(\S+) => (\S+)", loaded)
                   if not portable.GLIBC.fullmatch(name)}
        self.assertEqual(folders, {self.archive.resolve() / "lib/bezant"})

    @needs_archive
    def test_the_archive_simulates_with_glibc_2_28(self):
        program = (*portable.WITH_OLD_GLIBC, self.archive / "bin/bezant")
        self.assertIn("version 2.28", run(portable.OLD_LOADER, portable.OLD_LIBRARIES / "libc.so.6"))
        self.assertIn("It adds up", run(*program, "simulate", cwd=self.folder))
        self.assertEqual(digest_of(*program), digest_of(BUILD / "bezant"))

    @needs_archive
    def test_the_archive_allocates_with_mimalloc(self):
        program = self.archive / "bin/bezant"
        self.assertIn("mimalloc", attempt(program, "--version", env={"MIMALLOC_VERBOSE": "1"}).stderr)
        self.assertRegex(run("nm", "--dynamic", "--defined-only", program), r" malloc\b", "glibc must call it, too")

    def test_both_programs_simulate_the_same(self):
        for program in self.programs:
            self.assertIn("It adds up", run(program, "simulate", cwd=self.folder))
            self.assertEqual(digest_of(program), digest_of(BUILD / "bezant"))

    @needs_archive
    def test_the_archive_runs_real_nodes_with_glibc_2_28(self):
        # The program starts itself for each node, so a copy of it names the old loader.
        program = shutil.copytree(self.archive, self.folder / "old") / "bin/bezant"
        run(portable.PREFIX / "bin/patchelf", "--set-interpreter", portable.OLD_LOADER, program)
        run(program, "up", "--rounds", 1, cwd=self.folder, timeout=600,
            env=os.environ | {"LD_LIBRARY_PATH": str(portable.OLD_LIBRARIES)})

    @needs_archive
    def test_the_archive_and_the_package_continue_each_others_ledger(self):
        """They have different versions of RocksDB."""
        height = 0
        for program in self.programs * 2:
            with mock.patch.dict(os.environ, BEZANT=str(program)):
                node = Node(self.folder, "--network", "local")
            self.addCleanup(node.kill)
            node.wait_for(f"network local, {height} blocks")
            wait_until((self.folder / "data/rpc.address").exists, "the node answers calls")
            run(program, "rpc", "--data", self.folder / "data", "generatetoaddress", 2, ADDRESS)
            height += 2
            self.assertEqual(node.stop(), 0)

    def test_both_programs_write_the_site_of_the_release(self):
        for number, program in enumerate(self.programs):
            site, page = self.folder / str(number), self.folder / f"{number}.html"
            run(program, "site", site)
            run(program, "site", page)
            self.assertTrue(files_in(site) == files_in(self.site), program)
            self.assertTrue(page.read_bytes() == self.page.read_bytes(), program)

    def test_both_programs_have_the_lab(self):
        for number, program in enumerate(self.programs):
            node = self.folder / str(number)
            run(program, "lab", "init", node, cwd=self.folder)
            run(program, "lab", "site", node / "lab.html")
            self.assertEqual((node / "handout.md").read_bytes(), (SOURCE / "lab/handout.md").read_bytes())
            test = (program, "lab", "test", "--seed", 1, "--stage", "1,8", "--timeout", 60, "--", "python3", "node.py")
            self.assertEqual(attempt(*test, cwd=node).returncode, 1)
            shutil.copy(SOURCE / "lab/solutions/node.py", node)
            self.assertIn("2 of 2 stages passed", run(*test, cwd=node))

    def test_both_programs_draw_the_invitation_for_wallets(self):
        case = (SOURCE / "tests/functional/light/server_test.py", "ServerTest.test_a_terminal_shows_a_code_in_black_on_white")
        for program in self.programs:
            result = attempt(sys.executable, *case, env=os.environ | {"BEZANT": str(program)})
            self.assertEqual(result.stderr.splitlines()[-1], "OK", result.stderr)  # and not skipped

    def test_the_package_has_the_licence_of_every_library(self):
        # The kernel's headers only declare its calls.
        used = source_packages_of(system_files_of(BUILD, "bezant")) - {"linux"} | {"node-react"}
        self.assertIn("rocksdb", used)
        self.assertEqual(used - libraries_in(self.package / "usr/share/bezant/licences.txt"), set())

    @needs_archive
    def test_the_archive_has_the_licence_of_every_library(self):
        build = SOURCE / "build/portable"
        self.assertEqual(system_files_of(build, "bezant"), set(), "nothing from the system")
        bundled = {portable.PREFIX / "lib" / name for name in os.listdir(self.archive / "lib/bezant")}
        used = portable.packages_of(system_files_of(build, "bezant", portable.PREFIX) | bundled) - {"kernel-headers_linux-64"}
        self.assertLessEqual({"cli11", "rocksdb", "snappy"}, used)
        used |= {"cctz", "mimalloc", "utf8proc", "qr-code-generator", "node-react", "node-qrcode-generator"}
        self.assertEqual(used - libraries_in(self.archive / "share/bezant/licences.txt"), set())

    def test_the_site_has_the_licence_of_every_library(self):
        fetched = {file.parents[1].name for file in BUILD.glob("module/libraries/*/debian/copyright")}
        used = source_packages_of(system_files_of(BUILD / "module", "bezant.wasm")) | fetched
        used |= {"node-react", "node-qrcode-generator"}
        self.assertLessEqual({"wasi-libc", "libsodium"}, used)
        self.assertEqual(used - libraries_in(self.site / "licences.txt"), set())
        inlined = base64.b64encode((self.site / "licences.txt").read_bytes())
        self.assertTrue(inlined in self.page.read_bytes())
        self.assertLess(len(gzip.compress(inlined)), SITE_LICENCES_BYTES_MAX)

    def test_a_failure_keeps_the_earlier_release(self):
        earlier = shutil.copytree(self.release, self.folder / "earlier")
        (self.folder / "cpack").symlink_to(shutil.which("false"))
        result = attempt(SOURCE / "tools/release", earlier, env=os.environ | {"PATH": f"{self.folder}:{os.environ['PATH']}"})
        self.assertEqual(result.returncode, 4)
        self.assertIn("The package could not be made", result.stderr)
        self.assertTrue(files_in(earlier) == files_in(self.release))


class RefusalTest(FolderTest):
    def assert_refused(self, message, folder):
        before = files_in(self.folder)
        result = attempt(SOURCE / "tools/release", folder)
        self.assertEqual(result.returncode, 4)
        self.assertIn(message, result.stderr)
        self.assertEqual(files_in(self.folder), before)

    def test_other_files_are_not_overwritten(self):
        (self.folder / "notes.txt").write_text("mine")
        self.assert_refused("notes.txt is not a file of an earlier release", self.folder)
        self.assert_refused("is not a folder", self.folder / "notes.txt")
        (self.folder / "SHA256SUMS").write_text(run("sha256sum", "notes.txt", cwd=self.folder))
        self.assert_refused("is not a file of an earlier release", self.folder)

    def test_a_changed_file_of_a_release_is_not_overwritten(self):
        (self.folder / "bezant-1.html").write_text("released")
        (self.folder / "SHA256SUMS").write_text(run("sha256sum", "bezant-1.html", cwd=self.folder))
        (self.folder / "bezant-1.html").write_text("changed")
        self.assert_refused("is not a file of an earlier release", self.folder)

    def test_wrong_arguments_print_the_usage(self):
        for words in (["--all"], [""], ["one", "two"]):
            result = attempt(SOURCE / "tools/release", *words, cwd=self.folder)
            self.assertEqual((result.returncode, result.stderr[:6]), (2, "Usage:"))


class LicencesTest(FolderTest):
    def collect(self, *paths):
        return attempt(SOURCE / "tools/licences.sh", self.folder / "licences.txt", *paths)

    def test_a_library_without_a_licence_is_an_error(self):
        (self.folder / "unknown").mkdir()
        result = self.collect("/usr/include/fmt", self.folder / "unknown", "/usr/include/spdlog")
        self.assertIn(f"no licence is known for {self.folder}/unknown", result.stderr)
        self.assertNotEqual(result.returncode, 0)
        self.assertFalse((self.folder / "licences.txt").exists())

    def test_a_library_of_conda_needs_the_licence_of_its_unpacked_package(self):
        record = {"name": "one", "version": "1", "license": "MIT", "files": ["one.so"], "extracted_package_dir": str(self.folder)}
        (self.folder / "conda-meta").mkdir()
        (self.folder / "conda-meta/one.json").write_text(json.dumps(record, indent=2))
        (self.folder / "one.so").touch()
        self.assertIn("the licence of one is missing", self.collect(self.folder / "one.so").stderr)
        self.assertFalse((self.folder / "licences.txt").exists())
        (self.folder / "info/licenses").mkdir(parents=True)
        (self.folder / "info/licenses/COPYING").write_text("Terms of one.")
        self.assertEqual(self.collect(self.folder / "one.so").returncode, 0)
        self.assertIn("======== one 1\n\nLicense: MIT\nTerms of one.", (self.folder / "licences.txt").read_text())

    def test_only_the_terms_of_compiled_files_are_taken(self):
        (self.folder / "one/debian").mkdir(parents=True)
        (self.folder / "one/debian/copyright").write_text(
            "Format: x\n\nFiles: src/a.c\n tests/b.c\nCopyright: Ann\n Bob\nLicense: X or Y\n\n"
            "Files: debian/*\nCopyright: Packager\nLicense: Z\n\n"
            "License: X\n Terms of X.\n\nLicense: Y\n See /usr/share/common-licenses/CC0-1.0.\n\nLicense: Z\n Terms of Z.\n")
        self.assertEqual(self.collect(self.folder / "one").returncode, 0)
        text = (self.folder / "licences.txt").read_text()
        for taken in ("Copyright: Ann\n Bob", "Terms of X", Path("/usr/share/common-licenses/CC0-1.0").read_text()):
            self.assertIn(taken, text)
        for left_out in ("src/a.c", "Packager", "Terms of Z"):
            self.assertNotIn(left_out, text)


if __name__ == "__main__":
    unittest.main()
