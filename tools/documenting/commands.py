# SPDX-License-Identifier: Apache-2.0
"""The page of commands, from the program's help."""
import re
import subprocess
from pathlib import Path


def output_of(program: Path, *words: str) -> str:
    return subprocess.run([program, *words], check=True, capture_output=True, encoding="utf-8").stdout


def release_of(program: Path) -> str:
    return output_of(program, "--version").split()[1].partition("+")[0]


def sections_of(program: Path, man: str, *command: str) -> str:
    """A section for the command, and for each below it."""
    summary, usage, rest = output_of(program, "help", *command).partition("Usage:")
    text = f"{'#' * max(2, len(command) + 1)} {' '.join(('bezant', *command))}\n\n{summary.strip()}.\n\n```\n{usage}{rest}```\n\n"
    names = re.findall(r"^  ([a-z][a-z-]*)  ", re.sub(r"\nArguments:\n(.+\n)+", "", rest), re.MULTILINE)
    # The help leaves out commands that few people need.
    names += re.findall(rf"^\.SH {' '.join(('bezant', *command))} (\S+)$", man, re.MULTILINE)
    return text + "".join(sections_of(program, man, *command, name) for name in dict.fromkeys(names))


def commands_page(program: Path) -> str:
    man = output_of(program, "man").replace("\\-", "-")
    return "# Commands\n\nEvery command with its flags, as `bezant help COMMAND` prints it.\n\n" + sections_of(program, man)
