#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Ages clubs of 200 members, who make 20,000 payments a year, each in a block of its own. Then it measures what a member's phone,
the bar's phone, the desk and the terminal need at each age. Needs the target `wallet_site`, and `npm ci` in page/."""
import argparse
import json
import os
import re
import resource
import shutil
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from contextlib import closing
from pathlib import Path

from measured_node import Node
from serving_bench import LETTERS, address_of
from signed_bench import COIN, PASSWORD, Caller, Payer, call, call_each, tagged

MEMBERS, SALES, TOP_UPS = 200, 1_300, 165  # the last two are of one month, as are each member's dues
MONEY_OF_MEMBER = 100_000  # so that the flood gate holds nothing
RUNS = 5
PAGE = Path(__file__).resolve().parents[1] / "page"
ADA = ("--wallet", "ada.bzw", *PASSWORD)

Figures = dict[str, float]


def payee_of(link: str) -> tuple[bytes, bytes]:
    """Returns the owner and the topic of a link's address."""
    value, letters = 0, re.findall(r"to=tbzt1\w(\w+)\w{6}", link)[0]
    for letter in letters:
        value = value << 5 | LETTERS.index(letter)
    size, padding = divmod(5 * len(letters), 8)
    payload = (value >> padding).to_bytes(size)
    return payload[:32], payload[32:].ljust(16, b"\0")


def buy(member: Payer, genesis: bytes, payee: bytes, topic: bytes, units: int) -> str:
    """Returns a payment of a wallet's shape."""
    spent = struct.pack("<Q", member.units) + member.owner
    member.units -= units
    head = struct.pack("<IB", 1, 1) + member.coin + bytes(member.key.verify_key)
    reference = topic + os.urandom(16)
    tail = struct.pack("<BQ32sQ32sQ32sI", 3, units, payee, 0, reference, member.units, member.owner, 0)
    member.coin = tagged("transaction-id", head + tail) + struct.pack("<I", 2)
    return (head + bytes(member.key.sign(tagged("signature", genesis + head + tail + spent)).signature) + tail).hex()


class Club:
    """Ada is the treasurer. Mia and the bar have light wallets, and all other members sign their payments here."""

    def __init__(self, program: str, folder: Path) -> None:
        self.program, self.folder = program, folder
        self.words: dict[str, str] = {}
        self.done = folder / "words.json"  # is written last, so a club that has it is of its full age
        if self.done.exists():
            self.words = json.loads(self.done.read_text())
        else:
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(parents=True)
            (folder / "password").write_text("correct horse\n")
            self.create("ada", "network", "create", "club.toml", "--name", "Club", "--unit", "Pawn", "--owner", "ada.bzw=100000000",
                        "--signer", "ada.key")
        self.node = Node(program, folder / "node", "--network", str(folder / "club.toml"), "--sign", str(folder / "ada.key"),
                         "--wallet", str(folder / "ada.bzw"), "--index", "--serve-wallets", "127.0.0.1:0")
        while json.loads(self.node.call("getblockchaininfo"))["state"] != "up_to_date":
            time.sleep(0.1)
        self.invitation = call(self.node, "getinvitation")["invitation"]

    def close(self) -> None:
        self.node.stop()

    def run(self, *arguments: str) -> str:
        ended = subprocess.run([self.program, *arguments], cwd=self.folder, input="y\n", text=True, capture_output=True)
        assert ended.returncode == 0, ended.stderr
        return ended.stdout

    def create(self, name: str, *command: str) -> None:
        self.words[name] = re.findall(r"(?:[a-z]+ ){11}[a-z]+", self.run(*command, *PASSWORD).split("\n\n")[1])[0]

    def settle(self) -> None:
        while call(self.node, "getmempoolinfo")["size"]:
            time.sleep(0.01)

    def confirm_each(self, method: str, calls: list[list[object]]) -> None:
        self.settle()
        caller, tip = Caller(self.node), call(self.node, "getbestblockhash")
        for each in calls:
            assert caller.call_each(method, [each])[0], f"{method} has failed"
            tip = caller.call_each("waitfornewblock", [[60_000, tip]])[0]["hash"]

    def admit(self, members: list[Payer]) -> str:
        """Returns the link of the bar's sign."""
        for name in "mia", "bar":
            self.create(name, "wallet", "create", f"{name}.bzw", "--server", self.invitation)
        names = {self.run("wallet", "address", "mia.bzw").strip(): "Mia"}
        names |= {address_of(each.owner): f"Member {number}" for number, each in enumerate(members)}
        (self.folder / "members.csv").write_text("\n".join(["name", *names.values()]))
        call_each(self.node, "setlabel", [[address, name] for address, name in names.items()])
        self.run("wallet", "register", "--yes", *ADA)
        sign = self.run("wallet", "request", "bar.bzw", "--standing", "--amount", "1.50", "--note", "Beer").split()[0]
        self.run("wallet", "bar", sign, *ADA)
        txid = call(self.node, "sendlinks", [f"#to={address}&amount={MONEY_OF_MEMBER}" for address in names])
        for number, each in enumerate(members, 1):
            each.coin, each.units = bytes.fromhex(txid)[::-1] + struct.pack("<I", 2 * number), MONEY_OF_MEMBER * COIN
        self.settle()
        return sign

    def age(self, months: int) -> None:
        """The last member pays Mia's dues too, so that all that her phone fetches is beyond her own payments."""
        call(self.node, "walletpassphrase", "correct horse", 1_000_000)
        members = [Payer() for _ in range(MEMBERS - 1)]
        beer, treasurer = payee_of(self.admit(members)), self.run("wallet", "address", "ada.bzw").strip()
        genesis = bytes.fromhex(call(self.node, "getblockhash", 0))[::-1]
        for month in range(1, months + 1):
            dues = self.run("wallet", "request", "--table=members.csv", "--amount=5", "--note=Dues", f"--run={month}", *ADA)
            bills = [(*payee_of(link), 5 * COIN) for link in re.findall(r"http\S+", dues)] + [(*beer, 3 * COIN // 2)] * SALES
            payments: list[list[object]] = [[buy(members[i % len(members)], genesis, *bill)] for i, bill in enumerate(bills, -1)]
            self.confirm_each("sendrawtransaction", payments)
            self.confirm_each("sendtoaddress", [[address_of(each.owner), 20] for each in members[:TOP_UPS]])
            self.run("wallet", "send", "bar.bzw", treasurer, "all", *PASSWORD)
            self.settle()
            print(f"month {month} of {months}: {call(self.node, 'getblockcount')} blocks", file=sys.stderr)
        self.done.write_text(json.dumps(self.words))

    def processor_seconds(self) -> float:
        """Of the node, and of all commands that have ended."""
        threads = Path(f"/proc/{self.node.process.pid}/task").glob("*/schedstat")
        ended = resource.getrusage(resource.RUSAGE_CHILDREN)
        return sum(int(each.read_text().split()[0]) for each in threads) / 1e9 + ended.ru_utime + ended.ru_stime

    def seconds_of(self, *command: str) -> float:
        before = self.processor_seconds()
        self.run(*command)
        return self.processor_seconds() - before

    def measure(self) -> Figures:
        script = ["npm", "run", "--silent", "open:club", "--", self.invitation, str(self.done)]
        figures: Figures = json.loads(subprocess.check_output(script, cwd=PAGE))
        commands = {"terminal, top-up with its password, s": ("wallet", "top-up", "Member 0", "10", "--despite", "repeat", *ADA),
                    "terminal, members, s": ("wallet", "members", *ADA), "terminal, status, s": ("status", "--data", "node")}
        runs = [{name: self.seconds_of(*command) for name, command in commands.items()} for _ in range(RUNS)]
        return figures | {name: statistics.median(each[name] for each in runs) for name in commands}


def verdict(name: str, values: dict[int, float]) -> str:
    """Compares the oldest club with its target."""
    oldest = values[max(values)]
    if name.endswith("MiB"):
        return "(target: 128 MB)"
    months, factor = (12, 12) if "first opening" in name else (1, 2)
    return f"{oldest / values[months]:.1f} times month {months} (target: {factor})" if months in values else f"needs month {months}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--months", type=int, nargs="+", default=[1, 12, 120], help="the ages; the targets are for the default")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keeps the clubs there, and reuses those that it has")
    flags = parser.parse_args()
    ages: dict[int, Figures] = {}
    with tempfile.TemporaryDirectory() as scratch:
        for months in sorted(flags.months):
            place = str(flags.program.resolve()), Path(flags.keep or scratch, f"club-of-{months}-months").resolve()
            with closing(Club(*place)) as club:
                if not club.done.exists():
                    club.age(months)
            with closing(Club(*place)) as club:
                ages[months] = club.measure()
    print(f"{'months (s: processor time)':40}" + "".join(f"{months:10}" for months in ages))
    for name in ages[max(ages)]:
        values = {months: figures[name] for months, figures in ages.items()}
        print(f"{name:40}" + "".join(f"{value:10.3f}" for value in values.values()), "", verdict(name, values))


if __name__ == "__main__":
    main()
