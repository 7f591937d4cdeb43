#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The version names the sources of a build. A tiny project stands for Bezant: it has the same files for its version."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
VERSION_FILES = (".gitattributes", "cmake/BezantVersion.cmake", "cmake/write_version.cmake", "src/core/version/version.hpp")
OWN_FILES = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 3.25)
project(tiny VERSION 1.2.3 LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 17)
include(cmake/BezantVersion.cmake)
add_executable(tiny src/cli/main.cpp)
target_link_libraries(tiny PRIVATE bezant_version)
""",
    "src/cli/main.cpp": """#include <cstdio>
#include "core/version/version.hpp"
int main() { std::puts(bezant::program_version().data()); }
""",
    "cmake/archive_commit.txt": "# As in a checkout, even if these tests come from an archive.\n$Format:%H$\n",
    "data/network.edges": "0 1\n",
    "docs/page.md": "A page.\n",
}
# Without what git's hooks and the user's configuration would change.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
ENVIRONMENT |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}


def run(*words: str | Path, **variables: str) -> str:
    return subprocess.run(words, env=ENVIRONMENT | variables, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def git(folder: Path, *words: str | Path) -> str:
    return run("git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@bezant.example", *words)


def commit(folder: Path) -> str:
    """Commits all files of the folder, which becomes a repository if it is none. Returns the version of that commit."""
    if not (folder / ".git").exists():
        git(folder, "init", "-q", "-b", "main")
    git(folder, "add", "--all")
    git(folder, "commit", "-q", "--allow-empty", "-m", "A step")
    return f"1.2.3+{git(folder, 'rev-parse', 'HEAD')[:10]}"


class VersionTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.project = self.folder / "outer project" / "bezant"
        for name, text in ({name: (ROOT / name).read_text() for name in VERSION_FILES} | OWN_FILES).items():
            (self.project / name).parent.mkdir(parents=True, exist_ok=True)
            (self.project / name).write_text(text)

    def version(self, source: Path | None = None, **variables: str) -> str:
        """The version that a build of these sources would have."""
        source, output = source or self.project, self.folder / "version.cpp"
        run(str(shutil.which("cmake")), f"-DOUTPUT={output}", f"-DSOURCE={source}", "-DRELEASE=1.2.3",
            "-P", source / "cmake/write_version.cmake", **variables)
        return output.read_text().split('"')[-2]

    def test_a_build_follows_commits_and_compiles_nothing_else(self) -> None:
        first = commit(self.project)
        build = self.folder / "build"
        run("cmake", "-G", "Ninja", "-S", self.project, "-B", build)
        run("ninja", "-C", build)
        self.assertEqual(run(build / "tiny"), first)
        self.assertNotRegex(run("ninja", "-C", build), "Building|Linking")
        second = commit(self.project)
        compiled = [line for line in run("ninja", "-C", build).splitlines() if "Building" in line]
        self.assertEqual([line.rsplit("/", 1)[1] for line in compiled], ["version.cpp.o"])
        self.assertEqual(run(build / "tiny"), second)

    def test_different_changes_give_different_versions(self) -> None:
        clean = commit(self.project)
        versions = []
        for name in ("data/network.edges", "src/new file.cpp"):
            for text in ("1 2\n", "2 3\n"):
                (self.project / name).write_text(text)
                versions.append(self.version())
        (self.project / "src/cli/main.cpp").unlink()
        versions.append(self.version())
        self.assertEqual(len(set(versions)), len(versions))
        for version in versions:
            self.assertEqual(version[:-6], f"{clean}.changed.")
        git(self.project, "add", "--all")
        self.assertEqual(self.version(), versions[-1], "staging changes nothing")

    def test_files_that_the_program_is_not_built_from_do_not_count(self) -> None:
        clean = commit(self.project)
        (self.project / "docs/page.md").write_text("Another page.\n")
        (self.project / "results.csv").write_text("1,2\n")
        os.utime(self.project / "src/cli/main.cpp", (0, 0))
        self.assertEqual(self.version(), clean)

    def test_a_worktree_has_its_own_commit(self) -> None:
        first = commit(self.project)
        git(self.project, "worktree", "add", "-q", self.folder / "worktree")
        second = commit(self.folder / "worktree")
        self.assertEqual((self.version(), self.version(self.folder / "worktree")), (first, second))

    def test_an_archive_names_its_commit_even_inside_another_project(self) -> None:
        archived = commit(self.project)
        git(self.project, "archive", "--prefix=bezant/", "-o", self.folder / "bezant.tar", "HEAD")
        shutil.rmtree(self.project)
        run("tar", "-xf", self.folder / "bezant.tar", "-C", self.project.parent)
        self.assertEqual(self.version(), archived)
        self.assertEqual(self.version(PATH=""), archived, "without git")
        commit(self.project.parent)
        self.assertEqual(self.version(), archived)

    def test_the_commit_of_another_project_is_never_taken(self) -> None:
        self.assertEqual(self.version(), "1.2.3+unknown")
        commit(self.project.parent)
        self.assertEqual(self.version(), "1.2.3+unknown")
        self.assertEqual(self.version(GIT_DIR=str(self.project.parent / ".git")), "1.2.3+unknown", "in a hook")

    def test_a_checkout_builds_without_git_and_without_a_commit(self) -> None:
        git(self.project, "init", "-q", "-b", "main")
        self.assertEqual(self.version(), "1.2.3+unknown")
        commit(self.project)
        self.assertEqual(self.version(PATH=""), "1.2.3+unknown")


if __name__ == "__main__":
    unittest.main()
