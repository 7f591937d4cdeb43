# SPDX-License-Identifier: Apache-2.0
"""Reads the commands that a document shows, and the output that it shows for them.

In a fenced block marked `console`, each line that starts with "$ " is a command, and the lines after it are its output. A
line that ends in a backslash continues in the next. The command must end with status 0; to show another status, write
`command; echo "status $?"`. If no output is shown, any output is right. Otherwise the shown lines must be printed in this
order, without other lines between them. "…" in a line stands for any text, and a line of "…" alone for any number of lines.

A block marked `console varies` shows one real output of commands whose keys are random. There, any text of the same kind
matches an address, a link, a hash, a seed phrase, a date, a duration or a version; all else must be equal. `console running` is
the same for a command that goes on until Ctrl+C.

In a block marked `sh`, every line is a command, and its output does not matter.
"""
import re

ANY = "…"
FENCE = re.compile(r"^ *```(\w*)[^\n]*\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
VARYING = {
    "link": r"\S*#network=\S+",
    "address": r"\bt?bzt1[a-z0-9]{8,}",
    "version": r"\b\d+\.\d+\.\d+\+[\w.]+",
    "hash": r"\b[0-9a-f]{8,}\b",
    "seed phrase": r"^( +\d+\. [a-z]+)+$|(?<=^Seed phrase: )[a-z ]+$",
    "date": r"\b\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d(\.\d+)?)?Z?)?",
    "duration": r"\b[\d.]+ m?s\b",
}


def by_kind(line: str) -> str:
    """The line with the name of its kind in place of each text that varies."""
    for kind, pattern in VARYING.items():
        line = re.sub(pattern, f"<{kind}>", line.rstrip())
    return line


class Command:
    def __init__(self, text: str, line: int) -> None:
        self.text = text
        self.line = line
        self.shown: list[str] = []
        self.mark = ""

    def mismatch(self, printed: list[str]) -> str | None:
        """The first shown line that was not printed in its place; None if the output is as shown."""
        if self.mark in ("varies", "running"):
            return first_mismatch([*map(by_kind, self.shown)], [*map(by_kind, printed)])
        return first_mismatch(self.shown, printed)


def commands_of(document: str, marks: tuple[str, ...] = ("console",)) -> list[Command]:
    """The commands in the document's blocks with these marks, each with its shown output."""
    commands: list[Command] = []
    for block in FENCE.finditer(document):
        if block.group(1) in marks:
            first_line = document.count("\n", 0, block.start()) + 2
            lines = block.group(2).splitlines()
            if block.group(1) == "sh":
                lines = [line if goes_on else "$ " + line
                         for line, goes_on in zip(lines, [False, *(line.endswith("\\") for line in lines)])]
            for command in commands_of_block(lines, first_line):
                command.mark = block.group(0).splitlines()[0].strip().partition(" ")[2]
                commands.append(command)
    return commands


def commands_of_block(lines: list[str], first_line: int) -> list[Command]:
    commands: list[Command] = []
    for number, line in enumerate(lines, first_line):
        if commands and not commands[-1].shown and commands[-1].text.endswith("\\"):
            commands[-1].text += "\n" + line
        elif line.startswith("$ "):
            commands.append(Command(line[2:], number))
        elif not commands:
            raise ValueError(f"line {number}: output before the first command of a console block")
        else:
            commands[-1].shown.append(line.rstrip())
    for command in commands:
        while command.shown and not command.shown[-1]:
            command.shown.pop()
    return commands


def line_matches(shown: str, printed: str) -> bool:
    parts = [re.escape(part) for part in shown.split(ANY)]
    return re.fullmatch(".*".join(parts), printed.rstrip()) is not None


def first_mismatch(shown: list[str], printed: list[str]) -> str | None:
    """The first shown line that was not printed in its place; None if the output is as shown."""
    gap = True
    place = 0
    for line in shown:
        if line.strip() == ANY:
            gap = True
            continue
        while gap and place < len(printed) and not line_matches(line, printed[place]):
            place += 1
        if place == len(printed) or not line_matches(line, printed[place]):
            return line
        place += 1
        gap = False
    return None
