# SPDX-License-Identifier: Apache-2.0
"""Typical mistakes, each as replacements of text in lab/solutions/node.py.

Two rules have no row, because a node without them gives the same answers:

- no_inputs: the outputs of such a payment are missing, zero, or exceed its inputs.
- extra_coinbase: as a payment, a second coinbase spends a coin that does not exist.

No row refuses a block of exactly 20,000 bytes either, because the size of every block is odd.
"""
from typing import NamedTuple


class Row(NamedTuple):
    about: str
    stage: int  # the first that fails
    names: list  # the lab gives the mistake one of these names
    changes: list


def row(about, stage, names, *texts):
    """The texts are pairs of old and new. The names are separated by spaces."""
    return Row(about, stage, names.split(), list(zip(texts[::2], texts[1::2])))


def without(stage, rule, condition, *texts, about=None, names=None):
    return row(about or f"{rule} is left out", stage, names or rule, f"require({condition}, ", "require(True, ", *texts)


NEW_STATE = "        self.peers: list[str] = []\n"
ADD_PAYMENT = "        if not self.mempool.add(payment):\n            return {}\n"
IS_KNOWN = '        if block_hash(block["header"]) in self.chains:\n            return {}\n'
IS_NOT_BETTER = "        if best.height <= self.tip.height:\n            return {}\n"
REFILL = "candidates = payments_left(self.tip, new) + self.mempool.payments"
RELAY_PAYMENT = '[{"to": peer, "type": "payment", "payment": payment} for peer in self.peers if peer != event["from"]]'
RELAY_BLOCK = '{"send": [{"to": peer, "type": "block", "block": block} for peer in self.peers if peer != sender]}'
ASK_FOR_PARENT = '{} if sender is None else {"send": [{"to": sender, "type": "get_block", "hash": parent_hash}]}'
CHECK_SIGNATURES = "are_signed(inputs, payment_hash(genesis_hash, payment, spent))"
BLOCK_FEES = "fees = sum(apply_payment(genesis_hash, each, coins, height) for each in payments)"
MINING_TIME = 'max(event["time"], median_time(self.tip) + 1)'
SPEND = "    for name in names:\n        del coins[name]\n"

HASHES = [
    row("a block is hashed once", 1, "wrong_block_hash",
        "double_hash(encode_header(header))", "sha256(encode_header(header)).digest()"),
    row("a block's hash is reversed", 1, "wrong_block_hash",
        "double_hash(encode_header(header))", "double_hash(encode_header(header))[::-1]"),
    row("the tag is hashed in once", 1, "wrong_owner", "prefix + prefix + message", "prefix + message"),
    row("the id covers the signatures", 1, "wrong_id", "encode_unsigned(transaction)", "encode_transaction(transaction)"),
    row("Merkle's last node is doubled", 1, "wrong_merkle_root", "else pair[0] for", "else double_hash(pair[0] * 2) for"),
    row("Merkle's leaves are ids", 1, "wrong_merkle_root", "double_hash(encode_transaction(each))", "from_hex(id_of(each))"),
    row("the payment hash lacks the spent outputs", 1, "wrong_payment_hash", "for each in spent)", "for each in [])"),
    row("the coinbase hash covers the extranonce", 1, "wrong_coinbase_hash",
        '    coinbase["inputs"][0]["transaction"] = NO_HASH\n', ""),
    row("the hash is signed as text", 1, "wrong_sign",
        "sign(private_key, from_hex(message))", "sign(private_key, message.encode())"),
    row("only the first input is verified", 1, "wrong_verify", '"])) for each in inputs)', '"])) for each in inputs[:1])'),
    row("one valid signature is enough", 1, "wrong_verify", "all(ed25519.verify", "any(ed25519.verify"),
]

PAYMENTS = [
    without(2, "oversized_transaction", "len(encode_transaction(payment)) <= MAX_BYTES"),
    without(2, "unknown_transaction_version", 'payment["version"] == 1'),
    without(2, "no_outputs", "len(outputs) > 0"),
    without(2, "zero_output", 'all(each["amount"] > 0 for each in outputs)'),
    without(2, "duplicate_input", "len(set(names)) == len(names)", "del coins[name]", "coins.pop(name, None)"),
    without(2, "locked", 'payment["lock_height"] <= height'),
    without(2, "wrong_owner", 'all(owner_of(each["public_key"]) == coin["owner"] for each, coin in zip(inputs, spent))'),
    without(2, "bad_signature", CHECK_SIGNATURES),
    without(2, "outputs_exceed_inputs", "total(outputs) <= total(spent)", names="outputs_exceed_inputs amount_overflow"),
    row("inputs of unknown coins are skipped", 2, "unknown_coin coin_already_spent",
        'for each in inputs]\n', 'for each in inputs if (each["transaction"], each["index"]) in coins]\n',
        CHECK_SIGNATURES, f"len(names) < len(inputs) or {CHECK_SIGNATURES}"),
    row("spent coins stay", 2, "coin_already_spent", SPEND, ""),
    row("a payment of 20,000 bytes is refused", 2, "valid_payment_refused", "(payment)) <= MAX_BYTES", "(payment)) < MAX_BYTES"),
    row("a payment's size is taken without signatures", 2, "oversized_transaction",
        "len(encode_transaction(payment))", "len(encode_unsigned(payment))"),
    row("a lock ends one block late", 2, "valid_payment_refused", '["lock_height"] <= height', '["lock_height"] < height'),
    row("a lock ends one block early", 2, "locked", '["lock_height"] <= height', '["lock_height"] <= height + 1'),
    row("a fee of 0 is refused", 2, "valid_payment_refused", "total(outputs) <= total(spent)", "total(outputs) < total(spent)"),
    row("sums wrap at 64 bits", 2, "amount_overflow", 'sum(each["amount"] for each in outputs)',
        'sum(each["amount"] for each in outputs) % 2**64'),
    row("only the first input's owner is checked", 2, "wrong_owner", "zip(inputs, spent)", "zip(inputs[:1], spent)"),
    row("only the last input's owner is checked", 2, "wrong_owner", "zip(inputs, spent)", "zip(inputs[-1:], spent[-1:])"),
    row("only adjacent inputs are compared", 2, "duplicate_input", "del coins[name]", "coins.pop(name, None)",
        "len(set(names)) == len(names)", "all(one != other for one, other in zip(names, names[1:]))"),
    row("coins are gathered without the fee", 2, "not_paid", "self.choose_coins(needed)", 'self.choose_coins(event["amount"])'),
    row("only a payment's first signature is checked", 2, "bad_signature", "are_signed(inputs, pay", "are_signed(inputs[:1], pay"),
    row("a forged copy is remembered as seen", 2, "valid_payment_refused", NEW_STATE, NEW_STATE + "        self.seen = set()\n",
        ADD_PAYMENT,
        "        if id_of(payment) in self.seen:\n            return {}\n        self.seen.add(id_of(payment))\n" + ADD_PAYMENT),
    row("a forged payment spends its coins", 2, "valid_payment_refused", SPEND, "",
        f"    require({CHECK_SIGNATURES}", f"{SPEND}    require({CHECK_SIGNATURES}"),
    row("outputs in the mempool cannot be spent", 2, "valid_payment_refused",
        "        self.payments.append(payment)\n",
        "        self.payments.append(payment)\n        for name in coins_of(payment):\n            del self.coins[name]\n"),
    row("the mempool changes the balances", 2, "wrong_balance", "self.tip.coins.values()", "self.mempool.coins.values()"),
    row("a balance is the last coin", 2, "wrong_balance", "balances.get(owner, 0) + ", ""),
    row("the change is forgotten", 2, "wrong_fee", "if change > 0:", "if False:"),
    row("a change of 0 gets an output", 2, "zero_output", "if change > 0:", "if change >= 0:"),
    row("the fee is forgotten in a payment", 2, "wrong_fee", 'event["amount"] + event["fee"]', 'event["amount"]'),
    row("a payment uses coins that the mempool spends", 2, "coin_already_spent",
        "self.mempool.coins.items()", "self.tip.coins.items()"),
    row("the own payment is kept", 2, "changed_too_early",
        '        return {"payment": payment}', '        self.mempool.add(payment)\n        return {"payment": payment}'),
    row("the coins are kept over start", 2, "not_forgotten", "class Node:\n", "class Node:\n    coins = {}\n\n",
        NEW_STATE, NEW_STATE + "        Node.coins.update(self.tip.coins)\n        self.tip.coins.update(Node.coins)\n"),
    row("the mempool is kept over start", 2, "not_forgotten", "class Node:\n", "class Node:\n    last = None\n\n",
        NEW_STATE, NEW_STATE + "        if Node.last:\n            self.mempool.payments = Node.last.mempool.payments\n"
                               "        Node.last = self\n"),
]

BLOCKS = [
    without(3, "oversized_block", "len(encode_block(block)) <= MAX_BYTES"),
    without(3, "unknown_block_version", 'header["version"] == 1'),
    without(3, "wrong_target", 'header["target"] == parent.block["header"]["target"]'),
    without(3, "insufficient_work", "meets_target(header)"),
    row("a coinbase may have several inputs", 3, "missing_coinbase", 'len(transaction["inputs"]) == 1 and',
        'len(transaction["inputs"]) >= 1 and'),
    row("a coinbase may have several inputs, and only the first is hashed", 3, "missing_coinbase",
        'len(transaction["inputs"]) == 1 and', 'len(transaction["inputs"]) >= 1 and',
        'coinbase["inputs"][0]["transaction"] = NO_HASH',
        'coinbase["inputs"] = [{**coinbase["inputs"][0], "transaction": NO_HASH}]'),
    without(3, "time_too_early", 'header["time"] > median_time(parent)'),
    without(3, "time_too_late", 'header["time"] <= now + FUTURE_SECONDS'),
    without(3, "merkle_root_mismatch", 'header["merkle_root"] == merkle_root(block["transactions"])'),
    without(3, "coinbase_wrong_height", 'coinbase["lock_height"] == height'),
    without(3, "coinbase_bad_signature", 'are_signed(coinbase["inputs"], coinbase_hash(genesis_hash, block))'),
    without(3, "coinbase_overclaims", 'total(coinbase["outputs"]) <= SUBSIDY + fees', names="coinbase_overclaims amount_overflow"),
    without(3, "immature_coinbase", "all(coins[name].mature_at <= height for name in names)"),
    without(3, "unknown_transaction_version", 'coinbase["version"] == 1', about="a coinbase may have any version"),
    without(3, "zero_output", 'all(each["amount"] > 0 for each in coinbase["outputs"])',
            about="a coinbase may have an output of 0"),
    row("missing_coinbase is left out", 3, "missing_coinbase", ' and is_coinbase(block["transactions"][0])', ""),
    row("a block's size is that of its transactions", 3, "oversized_block",
        "len(encode_block(block))", "len(encode_block(block)) - 80"),
    row("the hash is read with the highest byte first", 3, "valid_block_refused insufficient_work", '"little"', '"big"'),
    row("the hash is read with a sign", 3, "insufficient_work", '"little"', '"little", signed=True'),
    row("zero bits are counted", 3, "insufficient_work", '"little") <= (mantissa << 8 * exponent) >> 24',
        '"little").bit_length() <= ((mantissa << 8 * exponent) >> 24).bit_length()'),
    row("an id in the mempool is trusted", 3, "bad_signature", CHECK_SIGNATURES, "id_of(payment) in KNOWN or " + CHECK_SIGNATURES,
        "        self.payments.append(payment)\n", "        self.payments.append(payment)\n        KNOWN.add(id_of(payment))\n",
        NEW_STATE, NEW_STATE + "        globals()['KNOWN'] = set()\n"),
    row("a time equal to the median is taken", 3, "time_too_early", "> median_time(parent)", ">= median_time(parent)"),
    row("a block must be later than its parent", 3, "valid_block_refused",
        "> median_time(parent)", '> parent.block["header"]["time"]'),
    row("the median is the earlier of the middle two", 3, "time_too_early", "[len(times) // 2]", "[(len(times) - 1) // 2]"),
    row("the median is of 10 blocks", 3, "valid_block_refused time_too_early", "MEDIAN_BLOCKS = 11", "MEDIAN_BLOCKS = 10"),
    row("the median is of all blocks", 3, "valid_block_refused time_too_early", "MEDIAN_BLOCKS = 11", "MEDIAN_BLOCKS = None"),
    row("the times of the median are not sorted", 3, "valid_block_refused time_too_early", "sorted(times)", "times[::-1]"),
    row("7,200 seconds ahead are refused", 3, "valid_block_refused", "<= now + FUTURE_SECONDS", "< now + FUTURE_SECONDS"),
    row("7,201 seconds ahead are taken", 3, "time_too_late", "FUTURE_SECONDS = 7_200", "FUTURE_SECONDS = 7_201"),
    row("a reward matures one block early", 3, "immature_coinbase", "MATURITY = 3", "MATURITY = 2"),
    row("a reward matures one block late", 3, "valid_block_refused valid_payment_refused", "MATURITY = 3", "MATURITY = 4"),
    row("balances leave out young coins", 3, "wrong_balance", "self.tip.coins.values()",
        "[each for each in self.tip.coins.values() if each.mature_at <= self.mempool.height]"),
    row("the fees are forgotten in the check", 3, "valid_block_refused", "<= SUBSIDY + fees", "<= SUBSIDY"),
    row("a miner must claim all", 3, "valid_block_refused", "<= SUBSIDY + fees", "== SUBSIDY + fees"),
    row("a block's payments are checked each by itself", 3, "coin_already_spent valid_block_refused",
        BLOCK_FEES, BLOCK_FEES.replace("coins,", "dict(coins),") + "\n    for each in payments:\n"
        '        coins.update(coins_of(each))\n        for spent in each["inputs"]:\n'
        '            coins.pop((spent["transaction"], spent["index"]), None)'),
    row("a block's payments are not verified", 3, "bad_signature", "coins: Coins, height: int)", "coins, height, is_trusted=False)",
        CHECK_SIGNATURES, "is_trusted or " + CHECK_SIGNATURES, "each, coins, height)", "each, coins, height, True)"),
    row("an invalid block is half applied", 3, "wrong_balance", "coins = dict(parent.coins)", "coins = parent.coins",
        "    return Chain(block,", "    return replace_coins(parent, before, block,",
        "    check_header(header, parent, now)\n", "    before = dict(parent.coins)\n    check_header(header, parent, now)\n",
        "def payments_left(", "def replace_coins(parent, before, *members):\n    chain = Chain(*members[:-1], dict(parent.coins))\n"
        "    parent.coins.clear()\n    parent.coins.update(before)\n    return chain\n\n\ndef payments_left("),
    row("a refused block is remembered as seen", 3, "valid_block_refused", NEW_STATE, NEW_STATE + "        self.seen = set()\n",
        IS_KNOWN, IS_KNOWN.replace("chains", "seen") + '        self.seen.add(block_hash(block["header"]))\n' + IS_KNOWN),
    row("a tampered body is remembered as seen", 3, "valid_block_refused", NEW_STATE, NEW_STATE + "        self.seen = set()\n",
        IS_KNOWN, IS_KNOWN.replace("chains", "seen") + IS_KNOWN,
        "                continue\n", '                if str(rule) != "time_too_late":\n'
        '                    self.seen.add(block_hash(block["header"]))\n                continue\n'),
]

MINING = [
    row("the nonces begin with 1", 4, "not_first_nonce", '"nonce": 0,', '"nonce": 1,'),
    row("the nonces begin anywhere", 4, "not_first_nonce", '"nonce": 0,', '"nonce": 1_000_000,'),
    row("the fees are forgotten in mining", 4, "wrong_reward", "SUBSIDY + self.mempool.fees", "SUBSIDY"),
    row("the mempool is forgotten in mining", 4, "payment_left_out", "SUBSIDY + self.mempool.fees", "SUBSIDY",
        "[coinbase, *self.mempool.payments]", "[coinbase]"),
    row("payments are mined in the wrong order", 4, "unknown_coin", "*self.mempool.payments]", "*self.mempool.payments[::-1]]"),
    row("the miner forgets the median", 4, "time_too_early", MINING_TIME, 'event["time"]'),
    row("the miner goes by the tip's time", 4, "wrong_time",
        MINING_TIME, 'max(event["time"], self.tip.block["header"]["time"] + 1)'),
    row("the miner takes the earliest time", 4, "wrong_time", MINING_TIME, "median_time(self.tip) + 1"),
    row("the coinbase has the parent's height", 4, "coinbase_wrong_height",
        '"lock_height": self.tip.height + 1', '"lock_height": self.tip.height'),
    row("the root is taken before the coinbase is signed", 4, "merkle_root_mismatch",
        'header["merkle_root"] = merkle_root(block["transactions"])', "pass",
        '        miner["signature"] =',
        '        header["merkle_root"] = merkle_root(block["transactions"])\n        miner["signature"] ='),
    row("a payment uses a young reward", 4, "immature_coinbase", " and coin.mature_at <= self.mempool.height", ""),
    row("the mined block is kept", 4, "changed_too_early",
        '        return {"block": block}',
        '        self.on_block({**event, "from": None, "block": block})\n        return {"block": block}'),
]

CHAINS = [
    row("an equal height changes the tip", 5, "needless_reorganisation",
        "best.height <= self.tip.height", "best.height < self.tip.height"),
    row("the newest block is the tip", 5, "needless_reorganisation", "best.height <= self.tip.height", "best is self.tip"),
    row("a block beside the tip is dropped", 5, "no_reorganisation",
        IS_KNOWN,
        IS_KNOWN + '        if self.chains.get(block["header"]["previous"], self.tip) is not self.tip:\n            return {}\n'),
    row("coins are not restored in a reorganisation", 5, "wrong_balance", "        self.tip = new\n",
        "        for payment in payments_left(self.tip, new):\n"
        '            for each in payment["inputs"]:\n                new.coins.pop((each["transaction"], each["index"]), None)\n'
        "        self.tip = new\n"),
    row("rewards are not undone in a reorganisation", 5, "wrong_balance", "        self.tip = new\n",
        "        for left in set(ancestors(self.tip)) - set(ancestors(new)):\n"
        '            new.coins.update(coins_of(left.block["transactions"][0]))\n        self.tip = new\n'),
    row("a side block is checked against the tip's coins", 5, "no_reorganisation",
        "block: Block, now: int) -> Chain:", "block, now, tip):", "block, now)\n", "block, now, (added or [self.tip])[-1])\n",
        "    coins = dict(parent.coins)\n", "    coins = dict(tip.coins)\n    for each in payments:\n"
        "        apply_payment(genesis_hash, each, coins, height)\n    coins = dict(parent.coins)\n"),
    row("an orphan's time is not checked", 5, "time_too_late invalid_parent", '["previous"]], block, now)',
        '["previous"]], block, now if block is first else 2**32)'),
    row("a side block is checked against the tip's times", 5, "no_reorganisation time_too_early",
        "block: Block, now: int) -> Chain:", "block, now, tip):", "block, now)\n", "block, now, (added or [self.tip])[-1])\n",
        "check_header(header, parent, now)", "check_header(header, tip, now)"),
    row("locks on a side branch go by the tip's height", 5, "invalid_parent", "each, coins, height)", "each, coins, highest)",
        "block: Block, now: int) -> Chain:", "block, now, highest):",
        "block, now)\n", "block, now, 1 + max(each.height for each in self.chains.values()))\n"),
    row("an orphan is judged by its time of arrival", 5, "orphan_dropped", IS_KNOWN,
        IS_KNOWN + '        if block["header"]["time"] > event["time"] + FUTURE_SECONDS:\n            return {}\n'),
    row("the miner builds on the newest block", 5, "not_on_tip", '"previous": self.tip.hash', '"previous": [*self.chains][-1]'),
    row("a side block is not checked", 5, "invalid_parent", "                continue\n",
        '                parent = self.chains[block["header"]["previous"]]\n'
        "                if parent.height >= self.tip.height:\n                    continue\n"
        '                chain = Chain(block, block_hash(block["header"]), parent.height + 1, parent, parent.coins)\n'),
    row("a block before its parent is dropped", 5, "orphan_dropped", "siblings.append(block)", "pass"),
    row("only the last orphan of a parent is kept", 5, "orphan_dropped", "siblings.append(block)", "siblings[:] = [block]"),
    row("only the first orphan of a parent is kept", 5, "orphan_dropped", "if block not in siblings:", "if not siblings:"),
    row("orphans of orphans are forgotten", 5, "orphan_dropped",
        "self.orphans.pop(chain.hash, [])", "self.orphans.pop(chain.hash, []) if block is first else []"),
    row("orphans are told apart by their hashes", 5, "orphan_dropped",
        "if block not in siblings:", 'if block["header"] not in [each["header"] for each in siblings]:'),
    row("an orphan replaces another of its hash", 5, "orphan_dropped", "siblings.append(block)",
        'siblings[:] = [each for each in siblings if each["header"] != block["header"]] + [block]'),
    row("an invalid orphan stops the others", 5, "orphan_dropped", "                continue\n", "                break\n"),
    row("an invalid orphan stops the others on a stack", 5, "orphan_dropped", "                continue\n",
        "                break\n", "waiting.pop(0)", "waiting.pop()"),
]

GOSSIP = [
    row("the mempool is emptied at each block", 6, "payment_dropped", REFILL, "candidates = payments_left(self.tip, new)"),
    row("the mempool is not cleaned", 6, "already_confirmed mempool_not_cleaned", "            self.mempool.add(payment)\n",
        "            if not self.mempool.add(payment):\n                self.mempool.payments.append(payment)\n"),
    row("the mempool is not refilled", 6, "payment_not_returned", REFILL, "candidates = self.mempool.payments"),
    row("the mempool is refilled newest first", 6, "payment_not_returned", "reversed(left)", "left"),
    row("the old mempool comes first", 6, "payment_dropped",
        REFILL, "candidates = self.mempool.payments + payments_left(self.tip, new)"),
    row("the payments of a side block enter the mempool", 6, "unknown_payment", IS_NOT_BETTER, IS_NOT_BETTER.replace(
        "return {}", 'list(map(self.mempool.add, block["transactions"] if self.peers else []))\n            return {}')),
    row("payments are not relayed", 6, "not_relayed", RELAY_PAYMENT, "[]"),
    row("a payment goes to one peer", 6, "not_relayed", RELAY_PAYMENT, RELAY_PAYMENT + "[:1]"),
    row("blocks are not relayed", 6, "not_relayed", "if peer != sender or best.block is not block]", "if False]"),
    row("the sender of a parent does not get the tip", 6, "not_relayed", " or best.block is not block]", "]"),
    row("an invalid payment is relayed", 6, "invalid_relayed", "if not self.mempool.add(payment):",
        "if not self.mempool.add(payment) and payment in self.mempool.payments:"),
    row("an invalid block is relayed", 6, "invalid_relayed", IS_NOT_BETTER, IS_NOT_BETTER.replace("{}", RELAY_BLOCK)),
    row("an orphan is relayed", 6, "invalid_relayed", ASK_FOR_PARENT,
        f'{{"send": ({ASK_FOR_PARENT}).get("send", []) + {RELAY_BLOCK}["send"]}}'),
    row("a known payment is relayed again", 6, "endless_gossip", "if not self.mempool.add(payment):",
        "if not self.mempool.add(payment) and payment not in self.mempool.payments:"),
    row("a known block is relayed again", 6, "endless_gossip", IS_KNOWN, IS_KNOWN.replace("{}", RELAY_BLOCK)),
    row("a new peer does not get the tip", 6, "tip_not_told", "if self.tip.height > 0 else", "if False else"),
    row("the parent is not requested", 6, "parent_not_requested", ASK_FOR_PARENT, "{}"),
    row("the parent is requested only once", 6, "parent_not_requested",
        "            siblings.append(block)\n", "            siblings.append(block)\n        else:\n            return {}\n"),
    row("the orphan is requested in place of its parent", 6, "needless_request",
        '"hash": parent_hash', '"hash": block_hash(block["header"])'),
    row("get_block is not answered", 6, "request_not_answered", "if chain and asker is not None", "if False"),
    row("get_block is not answered for a stale block", 6, "request_not_answered",
        "if chain and asker", "if chain in ancestors(self.tip) and asker"),
    row("peers are kept over start", 6, "not_forgotten", NEW_STATE, "", "class Node:\n", "class Node:\n    peers = []\n\n"),
    row("payments return in the order of their ids", 6, "payment_not_returned payment_dropped", REFILL,
        "candidates = sorted(payments_left(self.tip, new), key=id_of) + self.mempool.payments"),
    row("a parent that is there is asked for again", 6, "needless_request", IS_KNOWN,
        IS_KNOWN.replace("{}", '{"send": [{"to": peer, "type": "get_block", "hash": block["header"]["previous"]} '
                               'for peer in self.peers]}')),
]

MISTAKES = HASHES + PAYMENTS + BLOCKS + MINING + CHAINS + GOSSIP
