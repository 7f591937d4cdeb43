#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks that check_layers.py finds each kind of mistake. Every test breaks one rule in a small tree that is otherwise
correct."""
import tempfile
import unittest
from pathlib import Path

from check_layers import FILES_MAX, LINES_MAX, Checker

LICENCE = "// SPDX-License-Identifier: Apache-2.0\n"
GOOD = {
    "src/core/base/bytes.hpp": LICENCE + "#pragma once\n#include <vector>\n",
    "src/core/crypto/hash.hpp": LICENCE + '#pragma once\n#include "core/base/bytes.hpp"\n',
    "src/core/crypto/hash.cpp": LICENCE + '#include "core/crypto/hash.hpp"\n#include <sodium.h>\n',
    "src/core/chain/archive.hpp": LICENCE + '#pragma once\n#include "core/crypto/hash.hpp"\n',
    "src/node/store/disk.cpp": LICENCE + '#include "core/chain/archive.hpp"\n#include <fstream>\n',
    "src/sim/world.hpp": LICENCE + "#pragma once\n#include <ostream>\n",
    "src/study/report/odds.cpp": LICENCE + "double odds() { return std::pow(0.5, 6.0); }\n",
    "src/cli/main.cpp": LICENCE + '#include "cli/flags.hpp"\n#include "study/report/table.hpp"\n#include <chrono>\n',
    "src/cli/flags.hpp": LICENCE + "#pragma once\n",
    "src/study/report/table.hpp": LICENCE + "#pragma once\n",
    "tests/unit/core/base/bytes_test.cpp": LICENCE + '#include "core/base/bytes.hpp"\n#include "tests/support.hpp"\n',
    "tests/support.hpp": LICENCE + "#pragma once\n",
}


def findings(changes, exceptions=None):
    with tempfile.TemporaryDirectory() as root:
        for name, text in {**GOOD, **changes}.items():
            path = Path(root, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        return Checker(root, exceptions or {}).run()


class CheckLayers(unittest.TestCase):
    def assert_finds(self, expected, name, text, beside=None, exceptions=None):
        found = findings({**(beside or {}), name: text}, exceptions)
        self.assertEqual(len(found), 1, found)
        self.assertIn(expected, found[0])
        self.assertTrue(found[0].startswith(name + ":"), found[0])

    def assert_names(self, what, code, name="src/core/participant/participant.cpp"):
        self.assert_finds(f"names {what}", name, LICENCE + code)

    def test_a_good_tree_has_no_findings(self):
        self.assertEqual(findings({}), [])

    def test_only_some_folders_depend_on_the_operating_system(self):
        for code in ("#include <windows.h>\n", "#include <sys/wait.h>\n", "#ifdef _WIN32\n"):
            self.assert_names("an operating system", code, "src/cli/wallet/send.cpp")
            self.assertEqual(findings({"src/system/os/windows/file.cpp": LICENCE + code}), [])

    def test_only_the_voter_signs_votes_and_reaches_their_record(self):
        gossip, signs = "src/core/participant/signing/gossip.cpp", LICENCE + "auto vote = key.sign(vote_message(decision));\n"
        for name in (gossip, "src/core/participant/wallet.cpp", "src/node/store/votes.cpp"):
            self.assert_finds("may sign a vote", name, signs)
        self.assert_finds("may sign a vote", gossip, LICENCE + "auto vote = key->sign(hash);\n")
        for code in ("VoteRecord record;\n", "effects.keep({Kind::record, bytes});\n"):
            self.assert_finds("reaches the vote record", gossip, LICENCE + code)
        self.assertEqual(findings({"src/core/participant/signing/voter.cpp": signs + "VoteRecord record;\n",
                                   "src/core/participant/wallet.cpp": LICENCE + "auto paid = key.sign(hash);\n"}), [])

    def test_a_layer_does_not_include_a_later_one(self):
        self.assert_finds("core/base may not include core/crypto", "src/core/base/hex.cpp",
                          LICENCE + '#include "core/crypto/hash.hpp"\n')
        self.assert_finds("sim may not include study/report", "src/sim/run.cpp",
                          LICENCE + '#include "study/report/table.hpp"\n')

    def test_the_node_does_not_include_the_simulator(self):
        self.assert_finds("node/store may not include sim", "src/node/store/world.cpp",
                          LICENCE + '#include "sim/world.hpp"\n')
        self.assert_finds("node may not include sim", "src/node/tcp.cpp", LICENCE + '#include "sim/world.hpp"\n')

    def test_the_keys_stand_beside_the_rules(self):
        self.assert_finds("wallet/keys may not include core/chain", "src/wallet/keys/keyring.cpp",
                          LICENCE + '#include "core/chain/archive.hpp"\n')
        found = findings({"src/wallet/keys/keyring.hpp": LICENCE + "#pragma once\n",
                          "src/core/participant/participant.cpp": LICENCE + '#include "wallet/keys/keyring.hpp"\n',
                          "src/node/rpc/wallet.cpp": LICENCE + '#include "wallet/keys/keyring.hpp"\n',
                          "src/cli/wallet.cpp": LICENCE + '#include "wallet/keys/keyring.hpp"\n'})
        self.assertEqual(found, ["src/core/participant/participant.cpp:2: core/participant may not include wallet/keys "
                                 "(src/wallet/keys/keyring.hpp)"])
        self.assert_names("a random device", "#include <random>\n", "src/wallet/keys/keyring.cpp")
        self.assert_names("a file", "#include <fstream>\n", "src/wallet/keys/wallet_file.cpp")

    def test_one_layer_writes_and_reads_json(self):
        code = LICENCE + "auto text = boost::json::serialize(value);\n"
        self.assert_finds("use core/text/json.hpp", "src/node/rpc/rest.cpp", code)
        self.assertEqual(findings({"src/core/text/json.cpp": code}), [])

    def test_statistics_know_only_numbers(self):
        self.assert_finds("study/statistics may not include core/crypto", "src/study/statistics/mean.cpp",
                          LICENCE + '#include "core/crypto/hash.hpp"\n')
        self.assert_names("a clock", "#include <chrono>\n", "src/study/statistics/mean.cpp")
        self.assertEqual(findings({"src/study/statistics/law.cpp": LICENCE + "auto x = std::log(2.0);\n"}), [])

    def test_fidelity_stands_on_the_simulator_and_takes_its_logarithms(self):
        self.assert_finds("study/fidelity may not include study/report", "src/study/fidelity/forks.cpp",
                          LICENCE + '#include "study/report/table.hpp"\n')
        self.assert_names("a clock", "#include <chrono>\n", "src/study/fidelity/forks.cpp")
        self.assert_names("a thread", "#include <thread>\n", "src/study/fidelity/forks.cpp")
        self.assertEqual(findings({
            "src/study/statistics/mean.hpp": LICENCE + "#pragma once\n",
            "src/study/fidelity/forks.cpp": LICENCE + '#include "sim/world.hpp"\n#include "study/statistics/mean.hpp"\n'
                                                      "#include <ostream>\nauto x = std::log(2.0);\n"}), [])
        self.assert_finds("sim may not include study/fidelity", "src/sim/world.cpp",
                          LICENCE + '#include "study/fidelity/check.hpp"\n', {
                              "src/study/fidelity/check.hpp": LICENCE + "#pragma once\n"})

    def test_sweeps_run_beside_each_other_over_reports(self):
        sweep = {"src/study/sweep/sweep.hpp": LICENCE + "#pragma once\n"}
        self.assertEqual(findings({
            **sweep, "src/study/sweep/run.cpp": LICENCE + '#include "study/report/table.hpp"\n#include <thread>\n'}), [])
        self.assert_finds("study/sweep may not include node/rpc", "src/study/sweep/run.cpp",
                          LICENCE + '#include "node/rpc/server.hpp"\n', {"src/node/rpc/server.hpp": LICENCE + "#pragma once\n"})
        for layer in ("sim", "study/report", "study/fidelity", "study/statistics"):
            self.assert_finds(f"{layer} may not include study/sweep", f"src/{layer}/run.cpp",
                              LICENCE + '#include "study/sweep/sweep.hpp"\n', sweep)

    def test_mpi_knows_sweeps_and_nothing_knows_mpi(self):
        mpi = {"src/study/mpi/port.hpp": LICENCE + "#pragma once\n", "src/study/sweep/port.hpp": LICENCE + "#pragma once\n"}
        self.assertEqual(findings({**mpi, "src/study/mpi/port.cpp": LICENCE + '#include "study/sweep/port.hpp"\n'}), [])
        self.assert_finds("study/sweep may not include study/mpi", "src/study/sweep/run.cpp",
                          LICENCE + '#include "study/mpi/port.hpp"\n', mpi)

    def test_no_layer_includes_the_program_or_the_tests(self):
        self.assert_finds("study/report may not include cli", "src/study/report/plot.cpp",
                          LICENCE + '#include "cli/flags.hpp"\n')
        self.assert_finds("cli may not include tests", "src/cli/verify.cpp",
                          LICENCE + '#include "tests/support.hpp"\n')

    def test_an_unknown_folder_is_no_layer(self):
        self.assert_finds("not one of the layers", "src/utils/misc.cpp",
                          LICENCE + '#include "core/base/bytes.hpp"\n')

    def test_includes_are_full_paths(self):
        self.assert_finds("full path", "src/core/base/hex.cpp", LICENCE + '#include "bytes.hpp"\n')
        self.assert_finds("full path", "src/core/base/hex.cpp", LICENCE + '#include "../base/bytes.hpp"\n')

    def test_a_file_next_to_the_including_one_does_not_hide_another(self):
        self.assert_finds("core/base/bytes.hpp is also src/core/crypto/core/base/bytes.hpp", "src/core/crypto/hash.hpp",
                          GOOD["src/core/crypto/hash.hpp"],
                          {"src/core/crypto/core/base/bytes.hpp": LICENCE + "#pragma once\n"})

    def test_quotation_marks_are_for_the_projects_own_files(self):
        self.assert_finds("quotation marks", "src/core/base/hex.cpp", LICENCE + "#include <core/base/bytes.hpp>\n")
        self.assert_finds("quotation marks", "src/core/base/hex.cpp", LICENCE + '#include "vector"\n')

    def test_every_file_names_its_licence(self):
        self.assert_finds("licence", "src/core/base/hex.cpp", "int x();\n")
        self.assert_finds("licence", "tools/tool.py", "print()\n")

    def test_headers_are_read_once(self):
        self.assert_finds("#pragma once", "src/core/base/hex.hpp", LICENCE + "int x();\n")

    def test_headers_do_not_include_each_other(self):
        found = findings({
            "src/core/base/one.hpp": LICENCE + '#pragma once\n#include "core/base/two.hpp"\n',
            "src/core/base/two.hpp": LICENCE + '#pragma once\n#include "core/base/one.hpp"\n',
        })
        self.assertEqual(len(found), 1, found)
        self.assertIn("src/core/base/one.hpp > src/core/base/two.hpp > src/core/base/one.hpp", found[0])

    def test_clocks(self):
        for code in ["#include <chrono>\n", "auto t = clock_gettime(x);\n", "auto t = time(nullptr);\n",
                     "auto t = std::time(&x);\n", "auto t = bezant::chrono::now();\n"]:
            self.assert_names("a clock", code)

    def test_threads(self):
        for code in ["#include <thread>\n", "#include <mutex>\n", "thread_local int x;\n", "std::jthread t;\n"]:
            self.assert_names("a thread", code)

    def test_sockets_and_files(self):
        self.assert_names("a socket", "#include <sys/socket.h>\n")
        self.assert_names("a socket", "#include <boost/asio.hpp>\n")
        self.assert_names("a file", "#include <fstream>\n")
        self.assert_names("a file", 'auto f = fopen("x", "r");\n')
        self.assert_names("a file", "void f() { std::cout << 1; }\n", name="src/study/report/text.cpp")

    def test_random_devices(self):
        for code in ["#include <random>\n", "auto x = rand();\n", "std::srand(1);\n",
                     "std::random_device device;\n"]:
            self.assert_names("a random device", code)

    def test_the_environment(self):
        self.assert_names("the environment", 'auto x = std::getenv("HOME");\n')

    def test_functions_that_differ_between_mathematics_libraries(self):
        self.assert_names("a transcendental function", "auto x = std::log(2.0);\n", name="src/sim/law.cpp")

    def test_streams_are_for_sim_and_report(self):
        self.assert_names("a stream", "#include <ostream>\n")

    def test_assert_is_not_used_anywhere(self):
        self.assert_names("assert", "void f() { assert(true); }\n", name="tests/unit/core/base/x_test.cpp")

    def test_unfinished_work(self):
        self.assert_finds("unfinished", "src/core/base/hex.cpp", LICENCE + "// TODO" + ": more\n")

    def test_long_files(self):
        self.assert_finds("split the file", "src/core/base/hex.cpp", LICENCE + "int x();\n" * LINES_MAX)

    def test_crowded_folders(self):
        self.assertEqual(findings({f"src/web/{number}.cpp": LICENCE for number in range(FILES_MAX + 1)}),
                         [f"src/web:1: {FILES_MAX + 1} files, more than {FILES_MAX}: make a subfolder"])

    def test_the_web_knows_neither_http_nor_threads(self):
        self.assert_finds("web may not include system", "src/web/site.cpp", LICENCE + '#include "system/http.hpp"\n',
                          {"src/system/http.hpp": LICENCE + "#pragma once\n"})
        self.assert_names("a thread", "#include <mutex>\n", "src/web/run.cpp")

    def test_libsodium_is_in_one_file(self):
        self.assert_finds("names libsodium, as src/core/crypto/hash.cpp", "src/core/crypto/sign.cpp",
                          LICENCE + "#include <sodium.h>\n")
        self.assert_finds("names libsodium", "src/core/crypto/sign.cpp", LICENCE + "auto x = sodium_init();\n")
        self.assert_finds("names libsodium", "src/core/crypto/seal.cpp",
                          LICENCE + "auto x = crypto_pwhash_argon2id(y);\n")
        self.assert_finds("names libsodium", "src/core/crypto/seal.cpp",
                          LICENCE + "auto x = crypto_aead_xchacha20poly1305_ietf_encrypt(y);\n")

    def test_comments_and_literals_may_mention_anything(self):
        self.assertEqual(findings({
            "src/core/participant/participant.cpp": LICENCE + "// no std::thread, no rand()\n/* time(nullptr)\n std::cout */\n"
                                                              'const char* x = "std::thread \\" rand()"; int n = 1\'000\'000;\n'
                                                              'const char* y = R"(rand())"; char z = \'"\';\n'}), [])

    def test_code_after_digit_separators_is_read(self):
        self.assert_names("a random device", "int n = 1'000; auto x = rand(); int m = 2'000;\n")

    def test_names_that_only_resemble_the_forbidden_pass(self):
        self.assertEqual(findings({
            "src/core/participant/participant.cpp": LICENCE + "int block_time(int); int x = block_time(0); static_assert(true);\n"
                                                              "auto y = operand(1); auto z = header.time;\n"}), [])

    def test_an_exception_allows_what_it_names_and_nothing_else(self):
        exception = {("src/sim/world.cpp", "a clock"): "because"}
        self.assertEqual(findings({"src/sim/world.cpp": LICENCE + "#include <chrono>\n"}, exception), [])
        self.assert_finds("names a thread", "src/sim/world.cpp",
                          LICENCE + "#include <chrono>\n#include <thread>\n", exceptions=exception)

    def test_an_exception_that_is_not_needed_is_a_finding(self):
        found = findings({}, {("src/sim/world.hpp", "a clock"): "because"})
        self.assertEqual(found, ["src/sim/world.hpp:1: the exception for a clock is not needed any more"])


if __name__ == "__main__":
    unittest.main()
