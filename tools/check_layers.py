#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks rules that the compiler cannot check: which layers a layer includes, and which functions it uses.

A layer (a folder under src/) includes only itself and the layers below it, by full path. Simulations must be
repeatable, so code that takes part in them uses no clock, thread, socket, file or random device. Exceptions are listed
below with their reasons; one that is no longer needed is an error.

Usage: check_layers.py [ROOT]. Prints a line for each finding, and then exits with status 1.
"""
import re
import sys
from collections import Counter
from pathlib import Path

# Each layer, with the layers directly below it. A file belongs to the innermost layer that holds it.
DIRECTLY_BELOW = {
    "core/base": [],
    "core/version": [],
    "core/text": ["core/base"],
    "core/crypto": ["core/base"],
    "core/ledger": ["core/crypto"],
    "wallet/keys": ["core/ledger"],
    "core/rules": ["core/ledger"],
    "core/chain": ["core/rules"],
    "core/mempool": ["core/chain"],
    "core/participant": ["core/mempool"],
    "wallet/books": ["wallet/keys", "core/chain", "core/text"],
    "wallet/light": ["wallet/books"],
    "club": ["wallet/light"],
    "sim": ["core/participant", "core/text"],
    "study/statistics": ["core/base"],
    "study/report": ["sim", "study/statistics"],
    "study/fidelity": ["sim", "study/statistics"],
    "system/os": ["core/base"],
    "system/sqlite": ["core/base"],
    "study/sweep": ["study/report", "system/os", "system/sqlite"],
    "study/mpi": ["study/sweep"],
    "web/api": ["core/text"],
    "web": ["study/report", "core/version", "web/api"],
    "class": ["web"],
    "lab": ["web"],
    "wasm": ["class", "lab", "club"],
    "system": ["core/participant", "system/os"],
    "node/store": ["core/chain"],
    "node": ["node/store", "system", "system/sqlite", "club"],
    "node/stratum": ["node", "core/text"],
    "node/rpc": ["node/stratum"],
    "node/serving": ["node/rpc"],
    "cli": ["node/serving", "class", "lab", "study/sweep", "study/fidelity"],
    "python": ["cli"],
}
MAY_INCLUDE: dict[str, set[str]] = {}
for name, below in DIRECTLY_BELOW.items():
    MAY_INCLUDE[name] = {name}.union(*(MAY_INCLUDE[each] for each in below))
TOP_FOLDERS = ["bench", "examples", "fuzz", "tests"]

# What a deterministic layer must not use: a name for the message, and a pattern.
OUTSIDE_WORLD = {
    "a clock": r"<(chrono|ctime|time\.h|sys/time\.h)>|\bchrono\s*::"
               r"|\b(clock_gettime|gettimeofday|nanosleep)\b|\bstd::time\b|\btime\s*\(\s*(NULL|nullptr|0|&)",
    "a thread": r"<(thread|mutex|shared_mutex|condition_variable|future|atomic|stop_token|semaphore|latch"
                r"|barrier|pthread\.h|execution)>|\bthread_local\b|\bstd::(j?thread|async|mutex|atomic)\b",
    "a socket": r"<(sys/socket|netinet/\w+|arpa/\w+|netdb|poll|sys/epoll)\.h>|<boost/(asio|beast)",
    "a file or a standard stream": r"<(fstream|filesystem|iostream|cstdio|stdio\.h|unistd\.h|fcntl\.h|sys/stat\.h"
                                   r"|sys/mman\.h)>|\bstd::(cout|cerr|clog|cin)\b|\bf?printf\s*\(|\bfopen\b",
    "a random device": r"<(random|sys/random\.h)>|\brandom_device\b|\b(std::)?s?rand\s*\(|\bgetrandom\b"
                       r"|\barc4random|\brandombytes_|\bcrypto_\w+(?<!_seed)_keypair\s*\(",
    "the environment": r"\bgetenv\b|\bsetenv\b|<(csignal|signal\.h|clocale|locale)>",
}
# The results of these functions differ between mathematics libraries. The layers that evaluate results may use
# them.
TRANSCENDENTAL = {"a transcendental function":
                  r"\b(std::|__builtin_)(log|log2|log10|log1p|exp|exp2|expm1|pow|sin|cos|tan|asin|acos|atan|atan2"
                  r"|sinh|cosh|tanh|cbrt|hypot|erf|erfc|tgamma|lgamma)[fl]?\s*\("}
# Layers below sim print nothing, except the CHECK that stops the program.
STREAMS = {"a stream": r"<(ostream|istream|sstream|iosfwd|spdlog/[\w/.]+)>"}
EVERYWHERE = {"assert, which release builds drop": r"<(cassert|assert\.h)>|(?<![\w.])assert\s*\("}
# Only src/system/os and the parts that run on Linux alone may depend on the operating system.
ONE_SYSTEM = {"an operating system":
              r"<((sys|net|netinet|arpa|mach-o|linux)/\w+|unistd|fcntl|poll|spawn|termios|dlfcn|sched|ifaddrs|pthread|netdb|dirent"
              r"|win\w+|io)\.h>|\b(_WIN32|_WIN64|__APPLE__|__linux__|__unix__)\b|\basio::(posix|local|windows)::"}
MAY_NAME_SYSTEM = re.compile(r"src/(system/os/(posix|windows)|node/(?!wallet/|rpc/(client|json)/)"
                             r"|cli/(node|up|bench|class/rooms)/)|(?!src/)")

# (file, what it uses): the reason why it may.
EXCEPTIONS = {
    ("src/wallet/books/statement_formats.cpp", "a clock"): "it takes only the calendar of <chrono>",
    ("src/core/participant/addresses/network_address_text.cpp", "a socket"): "inet_pton and inet_ntop only convert",
    ("src/core/participant/addresses/network_address_text.cpp", "an operating system"): "Windows has them in another header",
    ("src/core/base/file_reader.cpp", "an operating system"): "a scenario names files relative to its own path",
    ("src/core/text/shell_word.hpp", "an operating system"): "a report quotes its command for the shell of its system",
    ("src/wasm/libraries/toml.cpp", "a file or a standard stream"): "toml++ needs the name of one",
    ("src/wasm/exports.cpp", "the environment"): "it sets one fixed locale, which iconv needs, and reads none",
    ("src/core/base/check.cpp", "a file or a standard stream"): "CHECK prints the broken assumption to standard error",
}

# The Voter checks, signs and stores each vote in one call. So no other file both signs and knows what a vote signs, and no
# other part of a participant signs at all, but for payments, or names the vote record.
VOTER = re.compile(r"src/core/participant/signing/(voter|vote_record)\.[ch]pp")
PAYER = "src/core/participant/wallet.cpp"
SIGNS = re.compile(r"(\.|->)\s*sign\s*\(")
VOTE_MESSAGE = re.compile(r"\b(vote_message|Ballot|BallotTopic)\b")
VOTE_RECORD = re.compile(r"\bVoteRecord\b|\bkeep\s*\([^;]*\brecord\b")

UNFINISHED = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b")
SODIUM = re.compile(r"<sodium(\.h|/)|\b(sodium|crypto_(sign|hash|generichash|scalarmult|core|auth|pwhash|aead))_\w+")
# In WebAssembly, libsodium also does the work of OpenSSL.
MODULE_SODIUM = "src/wasm/sodium.cpp"
OWN_JSON = re.compile(r"\bjson::(parse|serialize|serializer|\w*parser)\b|\bjson_literal\b")
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]+(["<])([^">]+)[">]', re.MULTILINE)
# Comments and literals, which may mention anything. A digit separator starts no literal.
NOT_CODE = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<![0-9a-fA-F])\'(?:\\.|[^\'\\\n])+\'',
                      re.DOTALL)
LINES_MAX = 500
FILES_MAX = 40


def without_comments_and_literals(text):
    return NOT_CODE.sub(lambda match: "\n" * match.group().count("\n") + " ", text)


def line_of(text, position):
    return text.count("\n", 0, position) + 1


class Checker:
    def __init__(self, root, exceptions):
        self.root = Path(root)
        self.exceptions = exceptions
        self.needed_exceptions = set()
        self.findings = []
        self.sodium_files = []
        self.includes = {}

    def report(self, path, line, message):
        self.findings.append(f"{path}:{line}: {message}")

    def run(self):
        for path in self.files("src", *TOP_FOLDERS, suffixes={".cpp", ".hpp"}):
            self.check_source(path)
        for path in self.files("cmake", "tools", "tests", suffixes={".py", ".cmake", ".sh"}):
            self.check_text(path, (self.root / path).read_text())
        self.check_folders()
        self.check_sodium()
        self.check_cycles()
        for path, name in sorted(set(self.exceptions) - self.needed_exceptions):
            self.report(path, 1, f"the exception for {name} is not needed any more")
        return sorted(self.findings)

    def files(self, *folders, suffixes):
        for folder in folders:
            for path in sorted((self.root / folder).rglob("*")):
                if path.suffix in suffixes and path.is_file() and "node_modules" not in path.parts:
                    yield path.relative_to(self.root).as_posix()

    def check_text(self, path, text):
        if not any("SPDX-License-Identifier: Apache-2.0" in line for line in text.splitlines()[:2]):
            self.report(path, 1, "the first line does not name the licence (SPDX-License-Identifier)")
        lines = text.count("\n")
        if lines > LINES_MAX:
            self.report(path, lines, f"{lines} lines, more than {LINES_MAX}: split the file")

    def check_source(self, path):
        text = (self.root / path).read_text()
        self.check_text(path, text)
        for match in UNFINISHED.finditer(text):
            self.report(path, line_of(text, match.start()), f"unfinished: {match.group()}")
        if path.endswith(".hpp") and "#pragma once" not in text.splitlines()[:3]:
            self.report(path, 1, "#pragma once does not follow the licence line")
        self.check_includes(path, text)
        code = without_comments_and_literals(text)
        self.check_names(path, code)
        if path.startswith("src/") and not VOTER.fullmatch(path):
            self.check_votes(path, code)

    def check_votes(self, path, code):
        is_participant = layer_of(path) == "core/participant"
        if VOTE_MESSAGE.search(code) or (is_participant and path != PAYER):
            for match in SIGNS.finditer(code):
                self.report(path, line_of(code, match.start()), "may sign a vote: ask the Voter (signing/voter.hpp)")
        for match in VOTE_RECORD.finditer(code) if is_participant else ():
            self.report(path, line_of(code, match.start()), "reaches the vote record: ask the Voter (signing/voter.hpp)")

    def check_includes(self, path, text):
        self.includes[path] = []
        for match in INCLUDE.finditer(text):
            quote, included = match.groups()
            line, target = line_of(text, match.start()), self.find(included)
            if target:
                self.includes[path].append(target)
                self.check_direction(path, line, target)
                beside = (Path(path).parent / included).as_posix()
                if beside != target and (self.root / beside).exists():
                    self.report(path, line, f"{included} is also {beside}, which a compiler takes first")
            if (quote == '"') != (target is not None):
                self.report(path, line, f"{included}: files of the project are included by full path in "
                                        "quotation marks, all others in angle brackets"
                            + ("" if target else "; the project has no such file"))

    def find(self, included):
        """The file of the project that this full path names, or None."""
        folder = included.split("/")[0]
        name = included if folder in TOP_FOLDERS else f"src/{included}"
        return name if ".." not in included and (self.root / name).is_file() else None

    def check_direction(self, path, line, target):
        here, there = layer_of(path), layer_of(target)
        if here in TOP_FOLDERS:
            return
        if here not in MAY_INCLUDE:
            self.report(path, line, f"src/{here} is not one of the layers")
        elif there not in MAY_INCLUDE[here]:
            self.report(path, line, f"{here} may not include {there} ({target})")

    def check_names(self, path, code):
        if SODIUM.search(code) and not path.startswith("tests/") and path != MODULE_SODIUM:
            self.sodium_files.append(path)
        if layer_of(path) not in ("core/text", "tests", "fuzz"):
            for match in OWN_JSON.finditer(code):
                self.report(path, line_of(code, match.start()), f"names {match.group()}: use core/text/json.hpp")
        reported = set()
        for name, pattern in forbidden_in(path).items():
            for match in re.finditer(pattern, code):
                if (path, name) in self.exceptions:
                    self.needed_exceptions.add((path, name))
                elif match.start() not in reported:
                    reported.add(match.start())
                    self.report(path, line_of(code, match.start()), f"names {name}: {match.group()}")

    def check_folders(self):
        paths = self.files("src", *TOP_FOLDERS, suffixes={".cpp", ".hpp", ".py"})
        for folder, count in Counter(path.rpartition("/")[0] for path in paths).items():
            if count > FILES_MAX:
                self.report(folder, 1, f"{count} files, more than {FILES_MAX}: make a subfolder")

    def check_sodium(self):
        for path in self.sodium_files[1:]:
            self.report(path, 1, f"names libsodium, as {self.sodium_files[0]} does: one file may")

    def check_cycles(self):
        done = set()

        def visit(path, trail):
            if path in trail:
                cycle = trail[trail.index(path):] + [path]
                self.report(path, 1, "includes itself: " + " > ".join(cycle))
            elif path not in done:
                for target in self.includes.get(path, []):
                    visit(target, trail + [path])
                done.add(path)

        for path in self.includes:
            visit(path, [])


def layer_of(path):
    """The layer of a file under src/, or the top folder of any other."""
    parts = path.split("/")
    if parts[0] != "src":
        return parts[0]
    inner = "/".join(parts[1:3])
    return inner if inner in MAY_INCLUDE else parts[1]


def forbidden_in(path):
    layer, forbidden = layer_of(path), dict(EVERYWHERE)
    is_core = layer.startswith(("core", "wallet", "club"))
    if is_core or layer in ("sim", "study/statistics", "study/report", "study/fidelity", "web", "wasm", "class", "lab"):
        forbidden |= OUTSIDE_WORLD
    if is_core or layer == "sim":
        forbidden |= TRANSCENDENTAL
    if is_core or layer == "study/statistics":
        forbidden |= STREAMS
    return forbidden if MAY_NAME_SYSTEM.match(path) else forbidden | ONE_SYSTEM


def main():
    root = sys.argv[1] if len(sys.argv) > 1 else Path(__file__).resolve().parent.parent
    findings = Checker(root, EXCEPTIONS).run()
    print("\n".join(findings) if findings else "every layer includes and names only what it may")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
