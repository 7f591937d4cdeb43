#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the commands that documents show (tests/documents.py explains the form), and checks their links. The commands of
README.md are run by readme_test.py.

tests/doc_reader.py types all commands of a document in one temporary folder. There `bezant` is on the path,
`./run` starts `bezant simulate`, and links lead to the project's data folders.

Environment: BEZANT, the program; BEZANT_SOURCE_DIR, the project's folder.
"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import unquote

from doc_reader import SCENES, Reader
from documents import FENCE, commands_of, first_mismatch

ROOT = Path(os.environ.get("BEZANT_SOURCE_DIR", Path(__file__).resolve().parent.parent))
LINK = re.compile(r"\]\(([^)\s]+)\)")
# The name of a command and of its subcommand; then its arguments, up to the end of the quotation or a shell's operator.
COMMAND = re.compile(r"\bbezant ([a-z]+(?: [a-z][a-z-]+(?![\w./]))?)((?:\$\([^)]*\)|[^`|;&)\n])*)")

# Where a command names a password, a sheet of vouchers, a wallet or its backup, a seed phrase, or the folder of a class.
SECRET_FILES = (r"--password-file (\w+)", r"wallet vouchers .*--sheet (\S+)", r"wallet (?:create|restore|backup \S+) ([\w$]\S*)",
                r"wallet create .* > ([^\s;]+)", r"bezant class (\w+)")


def prepare(folder, program):
    for entry in ROOT.iterdir():
        if entry.name in ("README.md", "data", "docs", "scenarios", "tests"):
            (folder / entry.name).symlink_to(entry)
    (folder / "bin").mkdir()
    (folder / "bin/bezant").symlink_to(program)
    run = folder / "run"
    run.write_text(f'#!/bin/sh\nexec "{program}" simulate "$@"\n')
    run.chmod(0o755)
    return {**os.environ, "PATH": f"{folder / 'bin'}:{os.environ['PATH']}", "COLUMNS": "80", "HOME": str(folder)}


def documents():
    return [*sorted(ROOT.glob("*.md")), *sorted(ROOT.glob("docs/**/*.md"))]


def anchors_of(document):
    """The anchors of a document: its headings in lower case, with "-" for spaces and without punctuation."""
    titles = re.findall(r"^#+ +(.+)$", FENCE.sub("", document), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", title.strip().lower()).replace(" ", "-") for title in titles}


def commands_for_light_wallets():
    """Yields the commands of `wallet`, all commands on a line of the manual that names a wallet or its server, and those
    that the warnings of a light wallet name. Each is a place, a name and flags. Starting a node is no task of a wallet."""
    for file in [*(ROOT / "docs").glob("*.md"), *(ROOT / "src/wallet/light").rglob("*.cpp")]:
        for number, line in enumerate(file.read_text().splitlines(), 1):
            is_for_wallet = file.suffix == ".cpp" or re.search(r"--(wallet|server)\b", line)
            for name, arguments in COMMAND.findall(line):
                if name.startswith("wallet") or (is_for_wallet and name != "node" and "--data" not in arguments):
                    yield f"{file.name}:{number}", name, re.findall(r"--[a-z-]+", re.sub(r"\$\([^)]*\)", "", arguments))


class Documents(unittest.TestCase):
    def test_commands_do_what_is_shown(self):
        program = Path(os.environ["BEZANT"]).resolve()
        for path in documents():
            if path.name == "README.md":
                continue
            with tempfile.TemporaryDirectory() as folder, Reader(path.name, Path(folder), prepare(Path(folder), program)) as reader:
                for command in commands_of(path.read_text()):
                    with self.subTest(f"{path.relative_to(ROOT)}:{command.line}: {command.text}"):
                        self.run_command(command, reader)

    def run_command(self, command, reader):
        code, lines = reader.follow(command)
        printed = "\n".join(lines)
        self.assertEqual(code, 0, f"status; it printed:\n{printed}")
        self.assertIsNone(command.mismatch(lines), f"not printed where it is shown; it printed:\n{printed}")

    def test_the_pages_of_keys_and_measures_are_current(self) -> None:
        for name in ("keys", "measures"):
            with self.subTest(name):
                listing = subprocess.check_output([os.environ["BEZANT"], "simulate", f"--{name}"])
                page = subprocess.check_output([sys.executable, ROOT / f"tools/documenting/{name}.py"], input=listing)
                self.assertEqual((ROOT / f"docs/{name}.md").read_text("utf-8"), page.decode(), "run the command in its first line")

    def test_each_scene_belongs_to_a_command_of_its_page(self):
        for page, scenes in SCENES.items():
            texts = [command.text for command in commands_of((ROOT / "docs" / page).read_text())]
            for beginning in scenes:
                self.assertTrue(any(text.startswith(beginning.removesuffix(" again")) for text in texts), (page, beginning))

    def test_no_command_that_a_light_wallet_is_told_to_run_is_missing_without_nodes(self):
        program, commands = Path(os.environ["BEZANT"]).with_name("bezant_without_nodes"), list(commands_for_light_wallets())
        names = {name for _, name, _ in commands}
        self.assertLessEqual({"signers accept", "signers show", "wallet vouchers"}, names)
        helps = {name: subprocess.check_output([program, *name.split(), "--help"], text=True) for name in names}
        for place, name, flags in commands:
            for flag in flags:
                self.assertIn(flag, helps[name], place)

    def test_the_guide_to_the_code_names_and_quotes_what_is_there(self):
        """An excerpt is from the file of the last link before it."""
        found = re.findall(r"\[`([^`]+)`\]\(([^)]+)\)|```cpp\n(.*?)```", (ROOT / "docs/read-the-code.md").read_text(), re.DOTALL)
        self.assertGreater(len(found), 20)
        for name, path, excerpt in found:
            if path:
                source = (ROOT / "docs" / path).read_text()
            for text in [name, *excerpt.splitlines()]:
                self.assertTrue(text == "…" or text in source, text)

    def test_git_does_not_offer_to_commit_the_secrets_that_a_guide_leaves_in_a_clone(self):
        blocks = "\n".join(block[0] for path in documents() for block in FENCE.finditer(path.read_text()))
        names = sorted({name for pattern in SECRET_FILES for name in re.findall(pattern, blocks)})
        self.assertLessEqual({"vouchers.html", "may.backup", "$who.words", "password", "monday"}, set(names))
        files = [f"{name}/class.json" if f"bezant class {name}" in blocks else name for name in names]
        files += ["beer.html", "chess/may.html"]  # a sheet of vouchers may have any name
        with tempfile.TemporaryDirectory() as clone:
            subprocess.run(["git", "init", "--quiet", clone], check=True)
            (Path(clone) / ".gitignore").write_bytes((ROOT / ".gitignore").read_bytes())
            ignored = subprocess.run(["git", "check-ignore", *files], cwd=clone, text=True, stdout=subprocess.PIPE).stdout
        self.assertEqual(ignored.split(), files)

    def test_the_glossary_has_the_words_that_people_search_for(self):
        glossary = (ROOT / "docs/glossary.md").read_text()
        for word in ("mnemonic", "seed phrase", "watch-only wallet", "UTXO", "mempool", "adjacency list", "broadcast",
                     "hash pointer", "validate", "leading zeros"):
            self.assertIn(f"**{word}**", glossary)


class Links(unittest.TestCase):
    def test_links_lead_to_files_and_headings(self):
        for path in documents():
            prose = FENCE.sub("", path.read_text())
            for target in LINK.findall(prose):
                name, _, anchor = unquote(target).partition("#")
                if "://" in target or target.startswith("mailto:"):
                    continue
                with self.subTest(f"{path.relative_to(ROOT)}: {target}"):
                    led_to = path.parent / name if name else path
                    self.assertTrue(led_to.exists(), "no such file")
                    if anchor:
                        self.assertIn(anchor, anchors_of(led_to.read_text()), "no such heading")


class Tool(unittest.TestCase):
    """Checks that this tool detects wrong documents."""

    def test_reads_commands_and_what_they_print(self):
        commands = commands_of("```sh\n$ no\n```\ntext\n```console\n$ one \\\n  more\n1\n\n$ two\n```\n")
        self.assertEqual([(c.text, c.line, c.shown) for c in commands],
                         [("one \\\n  more", 6, ["1"]), ("two", 10, [])])

    def test_every_line_of_a_shell_block_is_a_command(self):
        commands = commands_of("```sh\none\ntwo \\\n  more\n```\n", marks=("sh",))
        self.assertEqual([(c.text, c.line) for c in commands], [("one", 2), ("two \\\n  more", 3)])

    def test_headings_become_anchors(self):
        document = "# A page\n```sh\n# no heading\n```\n## `it`, and what's next\n"
        self.assertEqual(anchors_of(document), {"a-page", "it-and-whats-next"})

    def test_output_without_a_command_is_an_error(self):
        with self.assertRaises(ValueError):
            commands_of("```console\nbezant\n```\n")

    def test_compares_line_by_line(self):
        self.assertIsNone(first_mismatch(["b", "c"], ["a", "b", "c", "d"]))
        self.assertEqual(first_mismatch(["a", "c"], ["a", "b", "c"]), "c")
        self.assertIsNone(first_mismatch(["a", "…", "c"], ["a", "b", "c"]))
        self.assertEqual(first_mismatch(["c", "…", "a"], ["a", "b", "c"]), "a")
        self.assertEqual(first_mismatch(["a"], []), "a")

    def test_any_text_within_a_line(self):
        self.assertIsNone(first_mismatch(["took … s (exact)"], ["took 0.12 s (exact)"]))
        self.assertEqual(first_mismatch(["took … s"], ["took long"]), "took … s")

    def test_only_what_is_random_may_vary(self):
        command, = commands_of("```console varies\n$ pay\n2027-01-02 10:00:00  1.50 Pawn to tbzt1qqqqqqqqq in 3 ms\n```\n")
        self.assertIsNone(command.mismatch(["2031-12-24 18:30:59  1.50 Pawn to tbzt1q7xk2m9z0a in 0.1 s"]))
        self.assertIsNotNone(command.mismatch(["2027-01-02 10:00:00  1.51 Pawn to tbzt1qqqqqqqqq in 3 ms"]))
        command.mark = ""
        self.assertIsNotNone(command.mismatch(["2027-01-02 10:00:00  1.50 Pawn to tbzt1q7xk2m9z0a in 3 ms"]))

    def test_a_failing_command_and_wrong_output_are_detected(self):
        with tempfile.TemporaryDirectory() as folder, Reader("", Path(folder), dict(os.environ)) as reader:
            for document in ("$ false", "$ echo one\ntwo"):
                with self.assertRaises(AssertionError):
                    Documents().run_command(*commands_of(f"```console\n{document}\n```\n"), reader)


if __name__ == "__main__":
    if "BEZANT" not in os.environ:
        sys.exit("set BEZANT to the path of the program")
    unittest.main()
