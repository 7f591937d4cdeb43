#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Installs the package for Python as its users do, in new environments outside the checkout. Needs micromamba, mamba or conda."""
import json
import os
import re
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

import portable
from project_copy import ROOT, copy_project

PROGRAM = ROOT / "build/release/bezant"
ENVIRONMENT = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"} | {"BEZANT": str(PROGRAM)}
OF_EVERY_LINUX = re.compile(portable.GLIBC.pattern + r"|(libgcc_s|libexpat|libz)\.so\.1")
OF_THE_WHEEL = re.compile("bz_|sodium|crypto|ssl|expat|sqlite|iconv|charset|curl|ssh2", re.IGNORECASE)
PYTHONS = ("3.10", "3.11", "3.12", "3.13", "3.14")


def run(*words, **options):
    result = subprocess.run(list(map(str, words)), **{"env": ENVIRONMENT, **options}, text=True, capture_output=True)
    if result.returncode != 0:
        raise AssertionError(f"{words} ended with {result.returncode}:\n{result.stdout}{result.stderr}")
    return result


def digest_of_program():
    return json.loads(run(PROGRAM, "simulate", "--seed", 7, "--json").stdout)["digest"]


@unittest.skipUnless(portable.CAN_BUILD, "needs micromamba, mamba or conda")
class Installation(unittest.TestCase):
    def make_environment(self, *version):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        base = run(ROOT / "tools/wheel", "--python", *version).stdout.strip()
        run(base, "-m", "venv", "--system-site-packages", "--without-pip", self.folder / "new")
        self.python = self.folder / "new/bin/python"

    def install(self, *words, **options):
        run(self.python, "-m", "pip", "install", "--no-index", *words, **options)
        printed = run(self.python, "-c", "import bezant; print(bezant.simulate(seed=7).digest, bezant.__file__)", cwd=self.folder)
        digest, file = printed.stdout.split()
        self.assertEqual(digest, digest_of_program())
        command = run(self.python.with_name("bezant"), "simulate", "--seed", 7, "--json")
        self.assertEqual(json.loads(command.stdout)["digest"], digest)
        self.assertTrue(Path(file).is_relative_to(self.folder))
        self.assertTrue(Path(file).with_name("py.typed").exists())


class Wheels(Installation):
    @classmethod
    def setUpClass(cls):
        cls.wheels = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        run(ROOT / "tools/wheel", cls.wheels)

    def test_each_has_its_libraries_and_their_licences(self):
        for tag in (f"cp{version.replace('.', '')}" for version in PYTHONS):
            [wheel] = self.wheels.glob(f"bezant-*-{tag}-{tag}-manylinux_2_28_x86_64.whl")
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            self.enterContext(zipfile.ZipFile(wheel)).extractall(folder)
            libraries, versions = portable.needs_of(folder)
            self.assertIn("GLIBC_2.2.5", versions)
            self.assertEqual([name for name in libraries if not OF_EVERY_LINUX.fullmatch(name)], [])
            self.assertEqual(list(filter(portable.is_too_new, versions)), [])
            licences = set(re.findall(r"^======== (\S+)", (folder / "bezant/licences.txt").read_text(), re.MULTILINE))
            bundled = portable.packages_of(portable.PREFIX / "lib" / re.sub(r"-[0-9a-f]{8}", "", name)
                                           for name in os.listdir(folder / "bezant.libs"))
            self.assertLessEqual({"krb5", "openssl", "libsodium"}, bundled)
            compiled_in = {"pybind11-global", "libboost-headers", "fmt", "tomlplusplus", "libstdcxx", "node-react"}
            self.assertEqual((bundled | compiled_in) - licences, set())

    def test_no_dll_is_shared_with_python_or_another_package(self):
        for tag in (f"cp{version.replace('.', '')}" for version in PYTHONS):
            [wheel] = self.wheels.glob(f"bezant-*-{tag}-{tag}-win_amd64.whl")
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            self.enterContext(zipfile.ZipFile(wheel)).extractall(folder)
            shipped = {file.name for file in folder.glob("bezant/*.dll")}
            self.assertEqual([name for name in shipped if not name.startswith("bz_")], [])
            files = [file for file in folder.glob("bezant/*") if file.suffix in (".dll", ".exe", ".pyd")]
            imported = set(re.findall(r"DLL Name: (\S+)", run("env", "LC_ALL=C", "objdump", "-p", *files).stdout))
            self.assertEqual(set(filter(OF_THE_WHEEL.search, imported)), shipped)

    def assert_runs_with_glibc_2_28(self):
        [packages] = {folder.resolve() for folder in self.folder.glob("new/lib/python*/site-packages")}
        code = "import bezant, os; print(os.confstr('CS_GNU_LIBC_VERSION'), bezant.simulate(seed=7).digest)"
        printed = run(*portable.WITH_OLD_GLIBC, self.python.resolve(), "-c", code, cwd=packages)
        self.assertEqual(printed.stdout, f"glibc 2.28 {digest_of_program()}\n")

    def test_each_gives_the_digest_of_the_program(self):
        for version in PYTHONS:
            with self.subTest(version):
                self.make_environment(version)
                has_pandas = version in (PYTHONS[0], PYTHONS[-1])
                self.install("--find-links", self.wheels, "bezant", *([] if has_pandas else ["--no-deps"]))
                self.assert_runs_with_glibc_2_28()
                run(self.python.with_name("bezant"), "site", self.folder / "lessons.html")
                if has_pandas:
                    run(self.python, "-c", "import bezant; assert len(bezant.simulate().blocks)", cwd=self.folder)

    def test_one_passes_all_tests(self):
        self.make_environment()
        self.install("--find-links", self.wheels, "bezant")
        tests = run(self.python, "-m", "unittest", "discover", "--start-directory", ROOT / "tests/python", "--pattern", "*_test.py",
                    cwd=self.folder)
        self.assertTrue(tests.stderr.endswith("\nOK\n"), "none is skipped")


class Sources(Installation):
    def setUp(self):
        self.make_environment()
        self.sources = self.folder / "sources"
        self.sources.mkdir()
        copy_project(self.sources)

    def test_pip_builds_it_from_an_address_of_git(self):
        for words in (["init"], ["add", "."], ["-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-m", "all"]):
            run("git", *words, cwd=self.sources)
        # With the program's compiler, the cache has the objects of the layers.
        compiler = json.loads(PROGRAM.with_name("compile_commands.json").read_text())[0]["command"].split()[0]
        self.install("--no-build-isolation", f"git+file://{self.sources}", env=ENVIRONMENT | {"CXX": compiler})

    def test_without_a_library_the_last_lines_say_what_to_install(self):
        words = [self.python, "-m", "pip", "install", "--no-index", "--no-build-isolation", ".",
                 "-Ccmake.define.PKG_CONFIG_USE_CMAKE_PREFIX_PATH=OFF"]
        without_sodium = ENVIRONMENT | {"PKG_CONFIG_LIBDIR": str(self.folder), "PKG_CONFIG_PATH": ""}
        result = subprocess.run(words, cwd=self.sources, env=without_sodium, text=True, capture_output=True)
        self.assertNotEqual(result.returncode, 0)
        last_line = result.stderr.partition("[end of output]")[0].strip().splitlines()[-1]  # pip adds its own after it
        named = set(re.search(r"apt-get satisfy '(.*)'", last_line)[1].split(", "))
        libraries = {name for name in portable.ask_tools("packages_of run").split() if name.startswith("lib")}
        self.assertIn("libsodium-dev", named)
        of_program = {"librocksdb-dev", "libspdlog-dev"}
        self.assertLessEqual(libraries - named, of_program)


if __name__ == "__main__":
    unittest.main()
