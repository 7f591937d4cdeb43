# SPDX-License-Identifier: Apache-2.0
"""What has happened in a run, from the files of `--out --arrivals` alone."""
import csv
import json
from collections import defaultdict
from decimal import Decimal


def units(text):
    return int(Decimal(text) * 100_000_000)


def number(text):
    return {"Ten": 10, "nobody": 0}[text] if text.isalpha() else int(text.replace(",", ""))


class RecordedRun:
    def __init__(self, folder):
        def table(name):
            with open(folder / f"{name}.csv", newline="") as file:
                return list(csv.DictReader(file))

        self.events = [json.loads(line) for line in (folder / "events.jsonl").read_text().splitlines()]
        self.summary = json.loads((folder / "summary.json").read_text())
        self.people = json.loads((folder / "participants.json").read_text())["participants"]
        self.names = [person["name"] for person in self.people]
        self.ledger_bytes = (folder / "ledger.bzt").read_bytes()
        self.payments = {row["payment"]: row for row in table("payments")}
        self.attackers = [int(row["participant"]) for row in table("participants") if row["attacker"] == "1"]
        self.arrivals = table("arrivals")
        rows = {row["block"]: row for row in table("blocks")}
        self.blocks = {row["hash"]: row for row in rows.values()}
        self.parents = {event["block"]: event["previous"] for event in self.events if event["event"] == "block_mined"}
        self.parents |= {row["hash"]: rows[row["parent"]]["hash"] for row in rows.values() if row["parent"] in rows}
        # The events that a round tells of, and each participant's tip at its end. The last entry has the events after the rounds.
        self.rounds, self.tips, tips = [[]], [], {}
        for event in self.events:
            self.rounds[-1].append(event)
            if event["event"] == "tip_moved":
                tips[event["participant"]] = event["block"]
            elif event["event"] == "round_ended":
                self.rounds.append([])
                self.tips.append(dict(tips))

    def block(self, digits):
        [found] = [row for name, row in self.blocks.items() if name.startswith(digits)]
        return found

    def name_of(self, participant):
        return self.names[int(participant)]

    def chain(self, tip):
        """The hashes of a block and of those before it, without the genesis block."""
        return [tip, *self.chain(self.parents[tip])] if tip in self.parents else []

    def common_tip(self, round_index):
        tips = list(self.tips[round_index].values())
        return max(tips, key=tips.count)

    def way(self, column, value):
        """For each number of hops, the pairs of who has told whom."""
        hops, crossed = defaultdict(set), defaultdict(int)
        for row in self.arrivals:
            if row[column] == value:
                crossed[row["participant"]] = crossed[row["from"]] + 1
                hops[crossed[row["participant"]]].add((self.name_of(row["from"]), self.name_of(row["participant"])))
        return hops
