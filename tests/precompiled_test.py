# SPDX-License-Identifier: Apache-2.0
"""The precompiled headers of cmake/BezantQuick.cmake are never stale, and do not tie the compiler cache to one checkout."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
FILES = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 3.25)
project(small CXX)
include(BezantCompiler)
include(BezantQuick)
bezant_precompile(low HEADERS low.hpp)
bezant_precompile(middle AFTER low HEADERS middle.hpp)
bezant_precompile(high AFTER middle HEADERS high.hpp)
add_executable(small src/main.cpp)
set_source_files_properties(src/main.cpp PROPERTIES COMPILE_OPTIONS "${BEZANT_OPTIONS_high}"
                                                    OBJECT_DEPENDS ${PROJECT_BINARY_DIR}/high.pch)
""",
    "src/main.cpp": '#include "high.hpp"\nint main() { return low() + middle() + high(); }\n',
    **{f"src/{name}.hpp": f"#pragma once\ninline int {name}() {{ return 1; }}\n" for name in ("low", "middle", "high")},
}


class PrecompiledHeaders(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": os.environ["PATH"], "CCACHE_DIR": str(self.folder / "cache")}

    def output_of(self, *command):
        done = subprocess.run(command, env=self.environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def checkout(self, name):
        root = self.folder / name
        (root / "src").mkdir(parents=True)
        (root / "tools").symlink_to(ROOT / "tools")
        for file, text in FILES.items():
            (root / file).write_text(text)
        self.output_of("cmake", "-S", root, "-B", root / "build/check", "-GNinja", "-DCMAKE_CXX_COMPILER=clang++-19",
                       "-DCMAKE_BUILD_TYPE=None", "-DBEZANT_QUICK=ON", f"-DCMAKE_MODULE_PATH={ROOT}/cmake")
        return root

    def build(self, root):
        return self.output_of("ninja", "-C", root / "build/check")

    def result_of(self, root):
        self.build(root)
        self.assertIn("no work to do", self.build(root))
        return subprocess.run([root / "build/check/small"]).returncode

    def test_an_edit_between_precompiling_and_compiling_leaves_no_wrong_object_in_the_cache(self):
        root = self.checkout("one")
        build = root / "build/check"
        self.assertEqual(self.result_of(root), 3)
        (root / "src/low.hpp").write_text(FILES["src/low.hpp"].replace("1", "5"))  # of the same size, so Clang accepts it
        compile_main = self.output_of("ninja", "-C", build, "-t", "commands", "-s", "CMakeFiles/small.dir/src/main.cpp.o")
        # The pause is for ccache, which stores nothing while a header is new.
        self.output_of("sh", "-c", f'cd "$0" && sleep 2 && {compile_main}', build)
        self.assertEqual(self.result_of(root), 7)

    def test_a_header_that_is_saved_while_it_is_precompiled_is_read_again(self):
        (self.folder / "units/src").mkdir(parents=True)
        (self.folder / "units/src/low.hpp").write_text("old")
        os.utime(self.folder / "units/src/low.hpp", (0, 0))
        compiler = "cp units/src/low.hpp low.pch.new; grep -q new low.pch.new || printf new >units/src/low.hpp"
        self.output_of("env", "-C", self.folder, ROOT / "tools/precompile.sh", "low", "-", "sh", "-c", compiler, "sh")
        self.assertEqual((self.folder / "low.pch").read_text(), "new")

    def test_another_checkout_takes_its_objects_from_the_cache(self):
        for name in ("one", "deeper/Łódź 张"):
            self.assertEqual(self.result_of(self.checkout(name)), 3)
        self.assertIn("direct_cache_hit\t1", self.output_of("ccache", "--print-stats").splitlines())

    def test_a_build_folder_behind_a_link_is_not_built_again(self):
        for name in ("one", "a/large/disk"):
            (self.folder / name).mkdir(parents=True)
        (self.folder / "one/build").symlink_to(self.folder / "a/large/disk")
        self.assertEqual(self.result_of(self.checkout("one")), 3)


if __name__ == "__main__":
    unittest.main()
