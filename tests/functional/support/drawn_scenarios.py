# SPDX-License-Identifier: Apache-2.0
"""Draws scenarios over all keys, each small enough to run in a fraction of a second."""
import json

PARTICIPANTS = 8
STRATEGIES = ["selfish", "stubborn", "lead-stubborn", "trail-stubborn"]
OTHER_ATTACKS = ["double-spend", "race", "finney", "vector76", "majority", "forge", "tamper", "inflate", "withholding",
                 "empty-blocks", "flood", "partition", "time-warp", "equal-fork-stubborn", "optimal-selfish"]

# For each key some values, ordinary ones and ones that may spoil a run.
VALUES = {
    "name": ["drawn"], "description": ["A drawn scenario"], "seed": [1], "participants": [PARTICIPANTS],
    "names": [list("ABCDEFGH")], "model": ["ledger"], "encode_messages": [True], "checkers": [False],
    "virtual_time_max": ["3650 d"], "accept_deviations": [[]], "network.signers": [0], "network.currency": [False],
    "network.rules": ["test", "local"], "network.proof_of_work": ["sampled"], "network.hashes_per_block": [20_000, 200_000],
    "difficulty": [4], "payments": ["payments.csv"],
    "network.schedule": ["fixed", "asert", "retarget", "realtime", "bounded"],
    "network.block_interval_seconds": [20, 60, 600],
    "network.half_life_seconds": [600], "network.retarget_blocks": [3, 50], "network.subsidy": [0, 50],
    "network.halving_blocks": [20], "network.coinbase_maturity": [1, 100], "network.block_bytes_max": [1_000, 5_000],
    "network.allocation": [0.5, 1_000], "network.allocation_coins": [1, 30],
    "topology.generator": ["line", "star", "ring", "complete", "regular:4", "barabasi-albert:1", "geographic"],
    "topology.file": ["network.graphml"], "topology.latency_attribute": ["delay"], "topology.bandwidth_attribute": ["speed"],
    "topology.hash_rate_attribute": ["power"], "topology.largest_part": [True], "topology.regions": ["internet_2019.toml"],
    "discovery.on": [True], "discovery.anchors": [0],
    "link.latency": ["1 ms", "1 s"], "link.latency_min": ["1 ms"], "link.latency_max": ["1 s", "3 s"], "link.jitter": ["200 ms"],
    "link.bandwidth_bps": [100_000], "link.loss": [0.1], "link.retransmit_after": ["1 s"], "link.latency_law": ["pareto"],
    "link.shared_upload": [True], "link.overhead_bytes": [92],
    "mining.hash_rate": [500, 4_000], "mining.shares": [[0.6, 0.3, 0.1], [0.05] * 7 + [0.65]],
    "mining.law": ["zipf:1", "normal:0.25"], "mining.miners": [2, 5],
    "mining.switchers": [[1, 2]], "mining.switch_off_above": [1.05], "mining.switch_on_below": [0.9],
    "relay.block_bytes": [1_000], "relay.block_bytes_last": [100_000], "relay.block_interval_last": ["5 min"],
    "relay.message_time": ["10 ms"], "relay.message_bytes": [150], "relay.send_time": ["2 ms"], "relay.one_at_a_time": [True],
    "relay.compact_share": [1], "relay.compact_bytes": [500], "relay.churning_share": [0.5], "relay.failure_staying": [0.2],
    "relay.failure_churning": [0.5], "relay.missing_staying": [[0.1]], "relay.missing_churning": [[0.5]],
    "relay.push": ["miner", "all"], "workload.duration_min": ["1 s"],
    "workload.kind": ["rounds"], "workload.rounds": [2, 8], "workload.payments_per_round": [0, 30], "workload.spread_time": ["1 s"],
    "workload.payments_per_1000_seconds": [0, 10, 40], "workload.payments_max": [50], "workload.blocks": [3, 40],
    "workload.duration": ["20 min", "2 h"], "workload.hops_max": [0, 1], "workload.amount_min": [0.01, 2],
    "workload.amount_max": [2, 40], "workload.fee_min": [0], "workload.fee_max": [0.0001, 1],
    "workload.warm_up": ["30 s"], "workload.payment_bytes": [222, 462],
    "participant.round_timeout": ["1 s"],
    "participant.announce_interval": ["3 s"], "participant.request_timeout": ["60 s"], "participant.ping_interval": ["1 h"],
    "participant.template_interval": ["1 s"], "participant.mempool_bytes_max": [10_000], "participant.fee_per_kilobyte_min": [0.02],
    "participant.fee_floor_interval": [0], "participant.block_relay": ["compact"], "participant.outbound_slots": [3],
    "participant.inbound_slots": [16], "participant.feeler_interval": [0], "participant.new_buckets": [64],
    "participant.tried_buckets": [16], "participant.bucket_places": [8], "participant.new_buckets_per_source_group": [4],
    "participant.tried_buckets_per_group": [2],
    "cost.per_signature": ["10 ms"], "cost.per_kilobyte": ["10 ms"], "cost.disk_sync_min": [0], "cost.disk_sync_max": ["500 ms"],
    "chaos.until": ["15 min"], "chaos.mean_gap": ["2 min"], "chaos.partitions": [False], "chaos.crashes": [False],
    "chaos.link_cuts": [False], "chaos.clock_skew": [True],
    "churn.until": ["3 h"], "churn.share": [0.5], "churn.online_mean": ["20 min"], "churn.offline_mean": ["5 min", "3 h"],
    "attack.kind": STRATEGIES, "attack.attacker": [0, 7], "attack.victim": [3], "attack.hash_share": [0.2, 0.4],
    "attack.gamma": [0, 0.5, 1], "attack.trail": [2], "attack.branch_max": [4], "attack.connections": [0.5],
    "attack.confirmations": [1, 6], "attack.groups": [4], "attack.signers": [2],
    "finality.confirmations": [1, 20], "finality.stall_min": ["1 min"],
    "fault": [[{"kind": "partition", "at": 100, "participants": side}, {"kind": "heal", "at": 400}]
              for side in ([0, 1, 2], [1, 4], [7])]
    + [[{"kind": "leave", "at": 1, "participants": [1, 2, 3, 4]}, {"kind": "restart", "at": 10**5, "participants": [1, 2, 3, 4]}]],
    "action": [[{"kind": "pay", "at": 5, "participant": 1, "payee": 2, "amount": amount}] for amount in (0.1, 5_000)],
    "hash_rate": [[{"at": 600, "factor": 0.5}], [{"at": 60, "participants": [1], "factor": 8}], [{"at": 10**7, "factor": 2}]],
    "attacker": [[{"participant": 5, "hash_share": 0.1}]],
}

BASE = {"participants": PARTICIPANTS, "network.proof_of_work": "sampled", "network.hashes_per_block": 60_000,
        "topology.generator": "regular:4", "workload.kind": "stream", "workload.blocks": 250,
        "workload.payments_per_1000_seconds": 20, "participant.ping_interval": 0}

POWERS = [8, 4, 2, 1, 1, 1, 1, 2]  # of the nodes of network.graphml, which is a ring
GRAPHML = "".join([
    '<graphml><key id="p" for="node" attr.name="power" attr.type="double"/>',
    '<key id="d" for="edge" attr.name="delay" attr.type="double"/><key id="s" for="edge" attr.name="speed" attr.type="double"/>',
    '<graph edgedefault="undirected">',
    *(f'<node id="{who}"><data key="p">{power}</data></node>' for who, power in enumerate(POWERS)),
    *(f'<edge source="{who}" target="{(who + 1) % PARTICIPANTS}"><data key="d">30</data><data key="s">1e7</data></edge>'
      for who in range(PARTICIPANTS)),
    "</graph></graphml>"])


def without(settings, *beginnings):
    return {key: value for key, value in settings.items() if not key.startswith(beginnings)}


def without_conflicts(settings):
    """Leaves out keys with which the scenario would be refused."""
    if "network.block_interval_seconds" in settings and settings["network.hashes_per_block"] == BASE["network.hashes_per_block"]:
        settings = without(settings, "network.hashes_per_block")
    if "difficulty" in settings:
        settings = without(settings, "network.hashes_per_block")
    # A table of payments needs rounds, which these scenarios seldom have. exercise_test.py has them.
    settings = without(settings, "payments")
    if "link.latency" in settings:
        settings = without(settings, "link.latency_")
    settings = without(settings, "topology.generator" if "topology.file" in settings else "topology.hash_rate_attribute")
    if "topology.hash_rate_attribute" in settings:
        settings = without(settings, "mining.shares", "mining.law", "mining.miners")
    if settings["model"] == "relay":
        settings = without(settings, "fault", "action", "hash_rate", "chaos.", "churn.", "discovery.") | {"workload.kind": "stream"}
    if settings.get("attack.kind") not in STRATEGIES or "attack.gamma" in settings:
        settings = without(settings, "attacker", "attack.connections")
    if "discovery.on" in settings and "attack.kind" not in settings:
        return settings | {"participant.outbound_slots": 3, "participant.feeler_interval": 0}
    return without(settings, "discovery.on", "participant.outbound_slots")


def drawn_settings(random):
    """Returns a scenario's keys with their values. Each key has a chance of 1 in 6 to be among them."""
    settings = BASE | {key: random.choice(values) for key, values in VALUES.items() if random.random() < 1 / 6}
    settings |= {"seed": random.randrange(2**32), "model": "relay" if random.random() < 0.15 else "ledger"}
    if random.random() < 0.25:
        settings |= {"attack.kind": random.choice(STRATEGIES), "attack.gamma": random.choice(VALUES["attack.gamma"])}
    elif settings["model"] == "ledger" and random.random() < 0.25:
        settings |= {"attack.kind": random.choice(OTHER_ATTACKS), "workload.blocks": random.choice([2, 250])}
    if settings["model"] == "ledger" and random.random() < 0.2:
        settings["fault"] = random.choice(VALUES["fault"])
    if "attack.kind" not in settings and random.random() < 0.1:
        settings = without(settings, "fault", "churn.", "chaos.", "hash_rate", "mining.switch")
        settings |= {"mining.shares": VALUES["mining.shares"][1], "mining.miners": 5}
    return without_conflicts(settings)


def toml_of(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key} = {toml_of(inner)}" for key, inner in value.items()) + "}"
    return "[" + ", ".join(map(toml_of, value)) + "]" if isinstance(value, list) else json.dumps(value)


def write_scenario(settings, folder):
    """Writes drawn.toml, and the network that it may name."""
    (folder / "network.graphml").write_text(GRAPHML)
    (folder / "drawn.toml").write_text("".join(f"{key} = {toml_of(value)}\n" for key, value in settings.items()))
