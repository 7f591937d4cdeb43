# SPDX-License-Identifier: Apache-2.0
"""Measures from the tables of a run whether it was as its settings ask. It shares no code with the program.

Each `…_is_as_asked` returns True or False where the tables leave no doubt, and None otherwise.
"""
import csv
import json
import math
import re
from collections import Counter

from support.drawn_scenarios import POWERS, STRATEGIES

SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3_600, "d": 86_400}
RULES = {"classroom": ("fixed", 10), "local": ("fixed", 10), "test": ("asert", 60)}
MAY_LOSE_PAYMENTS = ["network.allocation", "network.allocation_coins", "network.block_bytes_max", "participant.mempool_bytes_max",
                     "participant.fee_per_kilobyte_min", "workload.hops_max", "churn.until", "chaos.until", "fault", "hash_rate"]


def seconds_of(duration):
    number, unit = duration.split()
    return float(number) * SECONDS[unit]


def verdict(count, mean, near=2.5, far=8):
    """Compares a Poisson count with its mean, in standard deviations."""
    deviations = abs(count - mean) / math.sqrt(max(count, mean, 1))
    return True if deviations < near else False if deviations > far and abs(count - mean) > 0.1 * mean else None


class MeasuredRun:
    def __init__(self, settings, folder):
        self.settings, self.folder = settings, folder
        self.summary = json.loads((folder / "summary.json").read_text())
        self.blocks = self.table("blocks")
        self.chain = [block for block in self.blocks if block["main_chain"] == "1"]
        self.attackers = {row["participant"] for row in self.table("participants") if row["attacker"] == "1"}
        self.attack = settings.get("attack.kind")
        self.is_stream = settings["workload.kind"] == "stream" and self.attack != "tamper"
        self.is_relay = settings["model"] == "relay"
        # The tables do not say when a participant was off.
        self.has_absences = any(key in settings for key in ("fault", "churn.until", "chaos.until"))
        self.duration = seconds_of(settings.get("workload.duration", "0 s"))
        last = max((int(block["found_us"]) / 1e6 for block in self.blocks), default=0)
        self.span = last if len(self.chain) >= settings["workload.blocks"] else max(last, self.duration)

    def table(self, name):
        with open(self.folder / f"{name}.csv", newline="") as file:
            return list(csv.DictReader(file))

    def load_is_as_asked(self):
        if self.is_relay or self.attack in ("forge", "tamper") or "action" in self.settings or self.has_absences:
            return None
        made = sum(row["payer"] not in self.attackers and row["made_us"] != "" for row in self.table("payments"))
        if not self.is_stream:
            asked = self.settings.get("workload.rounds", 5) * self.settings.get("workload.payments_per_round", 4)
            return None if self.attack else True if made == asked else False if made < 0.95 * asked else None
        times = [int(row["made_us"]) / 1e6 for row in self.table("payments")
                 if row["payer"] not in self.attackers and row["made_us"]]
        span = max(times) if made == self.settings.get("workload.payments_max") else self.span
        found = verdict(made, span * self.settings["workload.payments_per_1000_seconds"] / 1_000)
        # The program knows how many payments were due, so it sees smaller losses than a count can show.
        return None if found and any(key in self.settings for key in MAY_LOSE_PAYMENTS) else found

    def block_interval_is_as_asked(self):
        get = self.settings.get
        if not self.is_stream or self.attack == "time-warp" or (self.is_relay and "relay.block_interval_last" in self.settings):
            return None
        if len(self.chain) > get("workload.blocks") + 10 and self.attack in (None, *STRATEGIES):
            return None  # blocks came after the end of the workload, and the tables do not say when that was
        if self.has_absences or "hash_rate" in self.settings or "mining.switchers" in self.settings:
            return None
        schedule, interval = RULES[get("network.rules", "classroom")]
        if not self.is_relay and get("network.schedule", schedule) != "fixed":
            asked = self.span / get("network.block_interval_seconds", interval)
            return verdict(sorted([len(self.chain), asked, len(self.blocks)])[1], asked)
        hashes = 16 ** get("difficulty") if "difficulty" in self.settings else get("network.hashes_per_block")
        interval = get("network.block_interval_seconds") or hashes / get("mining.hash_rate", 1_000)
        return verdict(len(self.blocks), self.span / interval)

    def asked_shares(self):
        """Returns the shares of the hash rate that the settings name, by participant."""
        get = self.settings.get
        if self.has_absences or "hash_rate" in self.settings or "mining.switchers" in self.settings:
            return {}
        if self.attack:
            is_given = self.attack in STRATEGIES and "attack.hash_share" in self.settings
            return {get("attack.attacker", 0): get("attack.hash_share")} if is_given else {}
        if "mining.shares" in self.settings:
            return dict(enumerate(get("mining.shares")))
        miners = range(get("mining.miners", len(POWERS)))
        parts = {"equal": [1 for _ in miners], "zipf:1": [1 / (who + 1) for who in miners]}.get(get("mining.law", "equal"), [])
        parts = POWERS if "topology.hash_rate_attribute" in self.settings else parts
        return {who: part / sum(parts) for who, part in enumerate(parts)}

    def hash_share_is_as_asked(self):
        found = Counter(int(block["miner"]) for block in self.blocks)
        verdicts = {verdict(found[who], share * len(self.blocks), far=5.5) for who, share in self.asked_shares().items()}
        is_exact = not self.attack and "mining.miners" not in self.settings
        return False if False in verdicts else True if verdicts == {True} and is_exact else None

    def gamma_is_as_asked(self):
        """In a tie, the attacker has published a block when the others had one of that height, and theirs is the next."""
        if self.attack not in STRATEGIES or "attack.gamma" not in self.settings:
            return None
        by_number = {block["block"]: block for block in self.blocks}
        ties = won = 0
        for block in self.blocks:
            if block["miner"] in self.attackers or block["parent"] not in by_number:
                continue
            public = [other for other in self.blocks
                      if other["published_us"] and int(other["published_us"]) < int(block["found_us"])]
            best = max(int(other["height"]) for other in public) if public else 0
            sides = {other["miner"] in self.attackers for other in public if int(other["height"]) == best}
            if sides == {True, False} and int(block["height"]) == best + 1:
                ties += 1
                won += by_number[block["parent"]]["miner"] in self.attackers
        gamma = self.settings["attack.gamma"]
        verdicts = {verdict(won, gamma * ties, far=4), verdict(ties - won, (1 - gamma) * ties, far=4)}
        # A run may also warn that delays, and not gamma, decide its races. So no count shows that it was as asked.
        return False if False in verdicts else None

    def partition_is_as_asked(self):
        if self.is_relay or any(key.startswith(("chaos.until", "churn.until", "discovery.on")) for key in self.settings):
            return None
        events = [json.loads(line) for line in (self.folder / "events.jsonl").read_text().splitlines() if '"fault"' in line]
        faults = [event for event in events if event.get("fault") not in (None, "heal", "clock_skew")]
        if [event["fault"] for event in faults] != ["partition"]:
            return None
        if faults[0]["time_us"] > 1e6 * self.span:  # the warning about the length covers that
            return None
        side = set(faults[0]["participants"])
        part_of = list(range(len(POWERS)))
        network = (self.folder / "network.graphml").read_text()
        nodes = re.findall(r'<node id="(\w+)"', network)
        for ends in re.findall(r'<edge source="(\w+)" target="(\w+)"', network):
            one, other = map(nodes.index, ends)
            if (one in side) == (other in side):
                part_of = [part_of[one] if part == part_of[other] else part for part in part_of]
        return len(set(part_of)) == 2

    def length_is_as_asked(self):
        blocks = self.settings["workload.blocks"]
        if not self.is_stream:
            return None
        if len(self.chain) > 1.5 * blocks + 20 or (self.duration and self.span > 2 * self.duration and self.attack):
            return False
        if any(change["at"] > self.summary["virtual_seconds"] for change in self.settings.get("hash_rate", [])):
            return False
        if len(self.chain) < blocks / 2 and not self.duration:
            return False
        has_events = "fault" in self.settings or "hash_rate" in self.settings
        return True if len(self.chain) == blocks and not self.duration and not has_events else None
