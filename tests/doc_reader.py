# SPDX-License-Identifier: Apache-2.0
"""Types the commands of a page as its reader would: in terminals of 80 columns, with answers to the questions.

A placeholder in a command, such as ADDRESS, stands for the last text of that kind that a command has printed. SCENES has what
a page only tells in prose, such as a member who uses her phone, or a wait for a block.
"""
import os
import re
from contextlib import ExitStack
from pathlib import Path

from documents import Command
from terminal import Terminal

PATIENCE_SECONDS = 120
END = "\\[ended with (\\d+)\\]"
PRINTED = {
    "ADDRESS": r"^(tbzt1\w+)$",
    "INVITATION": r"^Invitation for wallets: (\S+)$",
    "LINK": r"^(\S*#network=\S+)$",
    "KEY": r"^([0-9a-f]{64})$",
    "CODE": r"^(?:bezant wallet hand-over )?([0-9a-f]{72})$",
    "PAYMENT": r"^ *payment ([0-9a-f]{64})$",
}
ANSWERS = {"assword: $": "correct horse", r"\[y/N\] $": "y", "an invitation: $": "Chess Club", "Pawn: $": "Pawn", " down: $": "",
           "Enter for none: $": ""}

PASSWORD = "--password-file password"
CLUB = f"""bezant club chess --name 'Chess Club' --unit Pawn {PASSWORD} \\
    -- --serve-wallets 127.0.0.1:7434 --listen 127.0.0.1:7433 > club.log 2>&1 &
until grep -m 1 '^Invitation' club.log; do sleep 0.1; done"""


def until(condition: str) -> str:
    return f"until {condition}; do sleep 0.2; done"


def stop(folder: str) -> str:
    return f"bezant rpc --data {folder} stop; " + until(f"[ ! -e {folder}/rpc.address ]")


def machine(name: str, port: int) -> str:
    """A member adds her machine, and gives the founder its key."""
    return f"""bezant club {name} --join 'INVITATION' -- --index=false --listen 127.0.0.1:{port} --rpc-listen 127.0.0.1:0 \\
        > {name}.log 2>&1 &
        {until(f"bezant signers show --data {name} | grep up_to_date")}; bezant signers key {name}/signer.key >> keys"""


def link_with(text: str) -> str:
    """A command that picks from a list in JSON the link of the item that has this text."""
    return f"python3 -c 'import json, sys; print(*(each[\"link\"] for each in json.load(sys.stdin) if \"{text}\" in str(each)))'"


def voucher_of(name: str) -> str:
    return f"bezant wallet vouchers members.csv --json {PASSWORD} < /dev/null 2> /dev/null | {link_with(name)}"


def pays(name: str, request: str) -> str:
    link = f"$(bezant wallet requests --json | {link_with(request)})"
    return f'bezant wallet send {name}.bzw "{link}" {PASSWORD}'


# For each page: the beginning of a command, and what happens before the reader types it for the first time. With
# " again" it is the second time.
SCENES: dict[str, dict[str, list[str]]] = {
    "start-network.md": {"bezant status": [until("bezant status")],
                         "bezant wallet send": [f"bezant wallet create mia.bzw --network chess/network.toml {PASSWORD}",
                                                "bezant wallet address mia.bzw"]},
    "club-commands.md": {
        "cat members.csv": [CLUB, r"printf 'name,amount\nMia,20\nBen,20\nCy,20\n' > members.csv"],
        "bezant wallet members": [
            step for name in ("Mia", "Ben") for step in (
                voucher_of(name), f"bezant wallet create {name}.bzw --server 'LINK' {PASSWORD}",
                f"bezant wallet redeem {name}.bzw 'LINK'", until(f"bezant wallet members | grep '^{name} *tbzt'"))],
        "bezant wallet history": [pays("Mia", "note=Beer")],
        "bezant wallet members again": [pays("Mia", "Mia")],
        "bezant wallet take-over": [f"bezant wallet create nora.bzw --server 'INVITATION' {PASSWORD}"],
        "cat expenses.csv": [r"printf 'name,amount,note\nMia,12.50,Chess clock\nBen,4.20,Biscuits\n' > expenses.csv"],
    },
    "light.md": {"bezant wallet create": [CLUB], "bezant wallet balance": [f"bezant wallet send 'LINK' {PASSWORD}"],
                 "bezant wallet send": ["bezant wallet address"]},
    "wallet.md": {"bezant wallet address alice.bzw": [until("bezant rpc --data node uptime")],
                  "bezant wallet recover": [stop("node")],
                  "bezant wallet prepare": [until("bezant rpc --data node getbalance | grep '[1-9]'")]},
    "node.md": {"bezant wallet address": [until("bezant rpc --data one getbalance | grep '[1-9]'")],
                "bezant wallet balance": [until("bezant rpc --data two getbalance | grep 1.5")],
                "bezant verify": [until("[ ! -e one/rpc.address ]")], "bezant replay": [until("[ ! -e three/rpc.address ]")]},
    "signed.md": {"bezant signers add": [CLUB, machine("ben", 7441), machine("cy", 7442), machine("dee", 7443),
                                         "printf %s $PWD/chess > .bezant/last-club.txt"]},
}


class Reader(ExitStack):
    """Its terminals stay open until it is closed, and so do the nodes that they have started."""

    def __init__(self, page: str, folder: Path, environment: dict[str, str]) -> None:
        super().__init__()
        self.folder, self.environment = folder, environment
        self.scenes = dict(SCENES.get(page, {}))
        self.seen: dict[str, str] = {}
        self.typed: set[str] = set()
        self.seed_phrase = ""
        (folder / "password").write_text("correct horse\n")

    def follow(self, command: Command) -> tuple[int, list[str]]:
        """Plays the scenes that are due, and types the command. Returns its exit code and its lines."""
        typed = command.text + " again" * (command.text in self.typed)
        self.typed.add(command.text)
        for beginning in [each for each in self.scenes if typed.startswith(each)]:
            for step in self.scenes.pop(beginning):
                code, lines = self.type(Command(step, 0))
                assert code == 0, "\n".join([step, *lines])
        return self.type(command)

    def type(self, command: Command) -> tuple[int, list[str]]:
        text = re.sub(r"\b[A-Z]{3,}\b", lambda word: self.seen.get(word[0], word[0]), command.text)
        for number, key in enumerate((self.folder / "keys").read_text().split() if "KEY1" in text else [], 1):
            text = text.replace(f"KEY{number}", key)
        terminal = Terminal(f'set +e\n{text}\necho "[ended with $?]"; sleep infinity', self.folder, self.environment,
                            PATIENCE_SECONDS)
        self.callback(terminal.close)
        while not (ended := re.search(END, "\n".join(terminal.lines()))):
            if command.mark == "running" and self.has_started(command, terminal.lines()):
                break
            if not terminal.read():
                raise terminal.failure("its shell has ended")
            self.answer(terminal)
        printed = re.split(END, "\n".join(terminal.lines()))[0]
        self.remember(printed)
        return int(ended[1]) if ended else 0, printed.splitlines()

    def has_started(self, command: Command, lines: list[str]) -> bool:
        """Whether the last line that the page shows has come. The caller compares the others."""
        last = Command(command.text, command.line)
        last.mark, last.shown = command.mark, command.shown[-1:]
        return last.mismatch(lines[:-1]) is None

    def answer(self, terminal: Terminal) -> None:
        for prompt, text in {**ANSWERS, "Seed phrase: $": self.seed_phrase}.items():
            if re.search(prompt, terminal.lines()[-1]):
                os.write(terminal.screen, f"{text}\n".encode())

    def remember(self, printed: str) -> None:
        for name, pattern in PRINTED.items():
            if found := re.findall(pattern, printed, re.MULTILINE):
                self.seen[name] = found[-1]
        if len(words := re.findall(r"\d\. ([a-z]+)", printed)) == 12:
            self.seed_phrase = " ".join(words)
