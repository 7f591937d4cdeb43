#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs tools/environment.sh on made-up systems. Package managers and build tools are mocks that note how they are called,
and the PATH has nothing else but Perl and a few tools of POSIX. BEZANT_BASH names another Bash than the usual one."""
import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BASH = os.environ.get("BEZANT_BASH") or shutil.which("bash")
POSIX_TOOLS = "cat cmp cp date dirname env grep ln mkdir paste perl rm rmdir sh sleep tail".split()
PACKAGES = "run compiler a compiler\nrun boost-new|boost-default headers\ncheck linter a linter\n"
RUN = "require_packages run; build_program release program 'first build'"
MOCKS = {
    "id": 'if [ "$1" = -u ]; then echo "$USER_ID"; else echo "$USER_GROUPS"; fi',
    "dpkg-query": 'for name in $INSTALLED; do printf "|installed %s|" "$name"; done',
    "apt-cache": 'case " $OFFERED " in *" $2 "*) echo "  Candidate: 1.0" ;; *) echo "  Candidate: (none)" ;; esac',
    "apt-get": '[ "$1" != "$APT_FAILS" ]',
    "sudo": 'if [ "$1" = -n ]; then shift; [ "$SUDO" = agrees ] || exit 1; fi; [ "$SUDO" != refuses ] && "$@"',
    "micromamba": 'mkdir -p "$4/bin"; [ -z "$CONDA_FAILS" ]',
    "npm": "mkdir -p node_modules",
    "cmake": 'if [ "$1" = -S ]; then [ -n "$HAS_LIBRARIES" ]; exit; fi\n'
             'printf "%s\\n" "$CXX" "BEZANT_NODE_PATH:PATH=$BEZANT_NODE_PATH" >"build/$2/CMakeCache.txt"\n'
             ': >"build/$2/build.ninja"',
    "ninja": 'if [ -n "$BUILD_WAITS" ]; then echo >"$BUILD_WAITS"; read -r _; fi',
}


class System(unittest.TestCase):
    """A Debian with React and none of the packages, and its user root."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        self.project, self.bin, self.react = self.folder / "a project", self.folder / "bin", self.folder / "nodejs"
        self.bin.mkdir()
        (self.react / "react-dom").mkdir(parents=True)
        (self.react / "gettext-parser").mkdir()
        shutil.copytree(ROOT / "tools/react", self.project / "tools/react", ignore=shutil.ignore_patterns("node_modules"))
        script = (ROOT / "tools/environment.sh").read_text()
        script = script.replace("/usr/share/nodejs", str(self.react)).replace("/etc/os-release", f"{self.folder}/release")
        (self.project / "tools/environment.sh").write_text(script)
        (self.project / "tools/packages.txt").write_text(PACKAGES)
        (self.project / "environment.yml").write_text("dependencies: [compiler]\n")
        (self.folder / "release").write_text("ID=debian\nVERSION_ID=12\n")
        for name in POSIX_TOOLS:
            (self.bin / name).symlink_to(shutil.which(name))
        self.add("id", "dpkg-query", "apt-cache", "apt-get", "cmake", "ninja", "npm")
        self.variables = {"PATH": str(self.bin), "USER_ID": "0", "OFFERED": "compiler boost-new boost-default linter"}

    def add(self, *names, mock=None):
        for name in names:
            (self.bin / name).write_text(f'#!/bin/sh\necho "{name} $*" >>"{self.folder}/calls"\n{MOCKS[mock or name]}\n')
            (self.bin / name).chmod(0o755)

    def start(self, commands=RUN, **variables):
        process = subprocess.Popen([BASH, "-c", f"set -euo pipefail; source tools/environment.sh; {commands}"], text=True,
                                   cwd=self.project, env=self.variables | variables, start_new_session=True,
                                   stdin=subprocess.PIPE, stderr=subprocess.PIPE,
                                   preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))  # a background job ignores it
        self.enterContext(process)
        self.addCleanup(lambda: process.poll() is None and os.killpg(process.pid, signal.SIGKILL))
        return process

    def shell(self, commands=RUN, status=0, **variables):
        """Returns the messages. Afterwards `calls` tells of this run alone."""
        (self.folder / "calls").write_text("")
        process = self.start(commands, **variables)
        messages = process.communicate(timeout=60)[1]
        self.assertEqual(process.returncode, status, messages)
        return messages

    def calls(self, start):
        return [line for line in (self.folder / "calls").read_text().splitlines() if line.startswith(start)]

    def installed(self):
        return [word for call in self.calls("apt-get install") for word in call.split()[2:] if word[0] != "-"]

    def configured_with(self):
        return (self.project / "build/release/CMakeCache.txt").read_text().replace("\nBEZANT_NODE_PATH:PATH=", " ").strip()


class WithApt(System):
    def test_takes_the_first_alternative_that_is_offered(self):
        self.shell()
        self.assertEqual(self.installed(), ["compiler", "boost-new"])
        self.shell("require_packages run check", OFFERED="compiler boost-default linter")
        self.assertEqual(self.installed(), ["compiler", "boost-default", "linter"])

    def test_a_tool_that_is_not_offered_does_not_stop_the_others(self):
        self.assertIn("does not offer the package linter", self.shell("require_packages run check", OFFERED="compiler boost-new"))
        self.assertEqual(self.installed(), ["compiler", "boost-new"])

    def test_a_tool_is_installed_once_it_is_offered(self):
        self.shell("require_packages check", OFFERED="")
        self.shell("require_packages check")
        self.assertEqual(self.installed(), ["linter"])

    def test_any_installed_alternative_is_enough(self):
        self.shell(INSTALLED="compiler boost-default")
        self.assertEqual(self.calls("apt"), [])

    def test_asks_the_system_again_only_when_the_list_changes(self):
        self.shell()
        self.shell()
        self.assertEqual(self.calls("dpkg-query") + self.calls("cmake"), [])
        (self.project / "tools/packages.txt").write_text("run linter\n")
        self.shell()
        self.assertEqual(self.installed(), ["linter"])

    def test_targets_that_new_packages_bring_are_not_unknown(self):
        self.shell()
        os.utime(self.project / "build/release/build.ninja", (1, 1))
        os.utime(self.project / "build/packages-run", (0, 0))
        self.shell(f"require_packages check; {RUN}")
        self.assertTrue(self.calls("cmake --preset"))

    def test_a_new_release_of_the_system_begins_anew(self):
        self.shell()
        (self.folder / "release").write_text("ID=debian\nVERSION_ID=13\n")
        self.assertIn("built anew", self.shell())
        self.assertTrue(self.installed() and self.calls("cmake --preset"))

    def test_an_administrator_installs_with_sudo(self):
        self.add("sudo", "micromamba")
        self.shell(USER_ID="1000", USER_GROUPS="ada sudo", SUDO="asks")
        self.assertEqual(self.installed(), ["compiler", "boost-new"])

    def test_a_broken_network_is_no_reason_for_conda(self):
        self.add("micromamba")
        self.assertIn("Check the network", self.shell(status=4, APT_FAILS="update", OFFERED=""))
        self.assertIn("Check the network", self.shell(status=4, APT_FAILS="install"))
        self.assertFalse((self.project / "build/conda").exists())

    def test_a_system_that_is_too_old_uses_conda(self):
        self.add("micromamba")
        self.assertIn("does not offer the package boost-new|boost-default", self.shell(OFFERED="compiler"))
        self.assertEqual((self.installed(), len(self.calls("micromamba"))), ([], 1))


class WithoutRoot(System):
    def setUp(self):
        super().setUp()
        self.variables |= {"USER_ID": "1000", "USER_GROUPS": "students"}
        self.in_conda = f"{self.project}/build/conda/bin/c++ {self.project}/build/react/node_modules"

    def test_says_in_three_lines_what_to_do(self):
        lines = self.shell(status=4, INSTALLED="compiler").splitlines()
        self.assertEqual(len(lines), 3, lines)
        self.assertIn("apt-get satisfy 'boost-new|boost-default'", lines[1])
        self.assertIn("micromamba", lines[2])

    def test_uses_any_kind_of_conda(self):
        for name, variable in [("micromamba", "_"), ("mamba", "_"), ("conda", "_"), ("elsewhere", "CONDA_EXE")]:
            with self.subTest(name):
                self.add(name, mock="micromamba")
                self.shell(**{variable: str(self.bin / name)})
                self.assertEqual(self.configured_with(), self.in_conda)
                (self.bin / name).unlink()
                shutil.rmtree(self.project / "build")

    def test_a_sudo_that_refuses_counts_as_none(self):
        self.add("sudo", "micromamba")
        self.shell(USER_GROUPS="wheel", SUDO="refuses")
        self.assertEqual((self.calls("apt-get"), self.configured_with()), ([], self.in_conda))

    def test_asks_no_student_for_a_password(self):
        self.add("sudo", "micromamba")
        self.shell(SUDO="asks")
        self.assertEqual(self.calls("sudo"), self.calls("sudo -n"))

    def test_makes_the_environment_once_and_again_when_its_file_changes(self):
        self.add("micromamba")
        self.shell()
        self.shell()
        self.assertEqual(self.calls("micromamba") + self.calls("npm") + self.calls("cmake"), [])
        (self.project / "environment.yml").write_text("dependencies: [compiler, more]\n")
        self.assertIn("built anew", self.shell())
        self.assertTrue(self.calls("micromamba") and self.calls("cmake --preset"))

    def test_makes_a_failed_environment_again(self):
        self.add("micromamba")
        self.assertIn("conda.log", self.shell(status=4, CONDA_FAILS="yes"))
        self.shell()
        self.assertTrue(self.calls("micromamba"))

    def test_does_not_mix_the_builds_of_conda_and_the_system(self):
        self.add("micromamba")
        self.shell("build_program release program 'first build'")
        self.assertIn("built anew", self.shell())
        self.assertEqual(self.configured_with(), self.in_conda)
        shutil.rmtree(self.project / "build/conda")
        self.assertIn("built anew", self.shell(USER_ID="0"))
        self.assertEqual(self.configured_with(), "")

    def test_missing_tools_of_another_group_are_no_reason_for_conda(self):
        self.add("micromamba")
        self.assertIn("satisfy 'linter'", self.shell("require_packages check"))
        self.assertEqual(self.calls("micromamba"), [])


class WithoutApt(System):
    def setUp(self):
        super().setUp()
        for name in "dpkg-query", "apt-get", "apt-cache":
            (self.bin / name).unlink()
        shutil.rmtree(self.react)
        (self.folder / "release").unlink()

    def test_builds_with_the_libraries_that_are_there(self):
        self.add("micromamba")
        self.shell(HAS_LIBRARIES="yes")
        self.assertEqual(self.configured_with(), f"{self.project}/build/react/node_modules")
        self.shell()
        self.assertEqual(self.calls("micromamba") + self.calls("npm") + self.calls("cmake"), [])

    def test_react_is_installed_without_symbolic_links(self):
        self.shell(HAS_LIBRARIES="yes")
        self.assertIn("--no-bin-links", self.calls("npm")[0].split())

    def test_keeps_the_react_that_the_user_names(self):
        self.shell(HAS_LIBRARIES="yes", BEZANT_NODE_PATH="/mine")
        self.assertEqual((self.calls("npm"), self.configured_with()), ([], "/mine"))

    def test_says_in_three_lines_what_to_do(self):
        self.assertEqual(len(self.shell(status=4).splitlines()), 3)


class Progress(System):
    def test_is_shown_without_a_terminal_but_not_for_every_line(self):
        (self.project / "lines").write_text("[1/4] a\n[2/4] b\nwarning 1/2\n 3/4 Test  #9: c\n")
        self.assertEqual(self.shell("unset SECONDS; SECONDS=0; show_progress() { SECONDS=$((SECONDS + 6)); }\n"
                                    "log_with_progress log building <lines; cmp log lines"), "   building: 2 of 4\n")

    def test_a_module_is_counted_under_its_own_name(self):
        (self.project / "lines").write_text("[1/4] Building wallet.wasm\n[7/60] wallet.wasm: a\n[2/4] b\n")
        said = self.shell("unset SECONDS; SECONDS=0; show_progress() { SECONDS=$((SECONDS + 10)); }\n"
                          "log_with_progress log building <lines")
        self.assertEqual(said, "   building: 1 of 4\n   building wallet.wasm: 7 of 60\n   building: 2 of 4\n")

    def test_long_first_tests_do_not_look_like_a_hang(self):
        self.assertEqual(self.shell("log_with_progress log testing <<<'Test project /a'"), "   testing\n")

    def test_an_interrupted_build_is_not_reported_as_failed(self):
        messages = self.shell(f"build_preset() {{ (kill -INT $$; exit 2); }}; {RUN}", status=130)
        self.assertEqual(messages.split()[-1], "Stopped.")


class FirstRun(System):
    """Which build bin/bezant takes."""

    def setUp(self):
        super().setUp()
        shutil.copytree(ROOT / "bin", self.project / "bin")

    def preset_for(self, words):
        self.said = self.shell(f"{BASH} bin/bezant {words}", status=127)  # the mocks make no program
        (preset,) = {call.split("/")[-1].split()[0] for call in self.calls("ninja")}
        return preset

    def make(self, name):
        (self.project / "build" / name).parent.mkdir(parents=True, exist_ok=True)
        (self.project / "build" / name).write_text("exit 127")
        (self.project / "build" / name).chmod(0o755)

    def test_commands_continue_the_build_of_the_first_run(self):
        self.add("clang++-19", mock="ninja")
        for words in ("", "classroom", "--verbose --seed 7", "--rounds 9 --view", "--attack forge --out out", "--sed 7",
                      "--participants 5", "hundred --help"):
            self.assertEqual(self.preset_for(f"simulate {words}"), "check", words)
        for words in ("", "--version", "network create sweep", "node --serve-wallets a:1", "wallet send a 1", "up", "site a.html",
                      "class", "lab test", "lab site a.html", "sweep --help"):
            self.assertEqual(self.preset_for(words), "check", words)

    def test_long_work_is_optimised(self):
        self.add("clang++-19", mock="ninja")
        for words in ("simulate hundred", "simulate --json mine.toml", "simulate --participants 900", "simulate --set=a=1",
                      "simulate --rounds 1000", "sweep latency", "bench"):
            self.assertEqual(self.preset_for(words), "release", words)

    def test_an_optimised_program_is_not_built_again_quickly(self):
        self.add("clang++-19", mock="ninja")
        self.make("release/bezant_simulate")
        self.assertEqual([self.preset_for(words) for words in ("simulate", "site a.html", "node")], ["release", "check", "check"])
        self.make("release/bezant")
        self.assertEqual({self.preset_for(words) for words in ("simulate", "site a.html", "node")}, {"release"})

    def test_a_quick_node_names_the_fast_build_once(self):
        self.add("clang++-19", mock="ninja")
        for words, is_said in (("wallet balance", False), ("node --help", False), ("node", True), ("node", False), ("up", False)):
            self.preset_for(words)
            self.assertEqual("bezant --optimise" in self.said, is_said, words)

    def test_the_fast_build_has_the_pages_that_were_in_use(self):
        self.add("clang++-19", mock="ninja")
        self.make("check/site_files/wallet/version.txt")
        self.assertEqual(self.targets_for("--optimise", status=0), ["bezant", "wallet_site"])
        self.assertTrue(all("/build/release " in call for call in self.calls("ninja")))

    def test_a_failure_to_install_clang_does_not_stop_the_run(self):
        (self.project / "tools/packages.txt").write_text("clang linter\n")
        self.variables["APT_FAILS"] = "install"
        self.assertEqual(self.preset_for("simulate"), "release")

    def test_a_system_without_clang_takes_its_own_compiler(self):
        self.assertEqual(self.preset_for("simulate"), "release")

    def test_a_folder_without_symbolic_links_does_not_take_the_quick_build(self):
        self.add("clang++-19", mock="ninja")
        (self.bin / "ln").unlink()
        (self.bin / "ln").symlink_to(shutil.which("false"))
        self.assertEqual(self.preset_for("simulate"), "release")

    def test_macos_with_clang_19_does_not_take_the_quick_build(self):
        self.add("clang++-19", mock="ninja")
        self.variables["OSTYPE"] = "darwin24"
        self.assertEqual(self.preset_for("simulate"), "release")

    def targets_for(self, words, status=127):
        self.said = self.shell(f"{BASH} bin/bezant {words}", status)
        return [call.split()[-1] for call in self.calls("ninja")]

    def test_a_command_builds_only_the_page_that_it_may_serve(self):
        for words in ("node --index --serve-wallets 0.0.0.0:1", "node --serve-wallets=a:1", "node --config a", "node --join a"):
            self.assertEqual(self.targets_for(words), ["wallet_site", "bezant"], words)
        self.assertEqual(self.targets_for("class"), ["class_site", "bezant"])
        self.assertEqual(self.targets_for("site out"), ["lessons_site", "bezant_simulate"])
        self.assertEqual(self.targets_for("lab site lab.html"), ["lab_site", "bezant"])
        for words in ("lab init site", "lab site --help", "node --mine 1", "node --serve-wallets a:1 --help", "class -h",
                      "wallet balance"):
            self.assertEqual(self.targets_for(words), ["bezant"], words)

    def test_a_club_in_a_new_clone_does_not_lack_the_page_for_phones(self):
        for words in ("club chess", "club chess --join a"):
            self.assertEqual(self.targets_for(words), ["wallet_site", "bezant"], words)
        for words in ("club", "club --help"):
            self.assertEqual(self.targets_for(words), ["bezant"], words)

    def test_a_node_starts_where_its_page_cannot_be_built(self):
        (self.project / "tools/packages.txt").write_text("site unoffered\n")
        self.assertEqual(self.targets_for("node --serve-wallets a:1"), ["bezant"])
        self.assertRegex(self.said, "(?s)satisfy 'unoffered'.*starts without")
        self.assertEqual(self.targets_for("class", status=4), [])


class Lock(System):
    def start_long_build(self):
        """The build has begun when this returns, and ends when its input does."""
        os.mkfifo(self.folder / "started")
        build = self.start("build_preset release build/log all", BUILD_WAITS=str(self.folder / "started"))
        (self.folder / "started").read_text()
        return build

    def test_a_second_build_waits_for_the_first(self):
        first = self.start_long_build()
        second = self.start("build_preset release build/log all")
        self.assertIn("Waiting for another process", second.stderr.readline())
        self.assertEqual(len(self.calls("ninja")), 1)
        first.communicate("\n")
        self.assertEqual((first.returncode, second.wait(60), len(self.calls("ninja"))), (0, 0, 2))

    def test_a_killed_build_holds_up_no_other(self):
        first = self.start_long_build()
        os.killpg(first.pid, signal.SIGKILL)
        first.wait()
        self.shell()

    def test_the_children_of_a_killed_build_keep_its_lock(self):
        first = self.start_long_build()
        first.kill()
        first.wait()
        second = self.start("build_preset release build/log all")
        self.assertIn("Waiting for another process", second.stderr.readline())
        os.killpg(first.pid, signal.SIGKILL)
        self.assertEqual(second.wait(60), 0)

    def test_one_at_a_time_holds_a_lock_with_flock_or_without(self):
        (self.bin / "flock").symlink_to(shutil.which("flock"))
        for has_flock in ("true", "false"):
            self.shell(f'has_command() {{ {has_flock}; }}; alone() {{ mkdir inside && sleep 0.1 && rmdir inside; }}\n'
                       'for _ in 1 2 3; do with_lock "$PWD/lock" alone & all+=" $!"; done\n'
                       'for one in $all; do wait $one || exit; done')


if __name__ == "__main__":
    unittest.main()
