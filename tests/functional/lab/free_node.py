# SPDX-License-Identifier: Apache-2.0
"""A node that uses every freedom of the handout. It runs in a folder with the solution for Python."""
import node
import plumbing

TOO_EARLY = ("unknown_coin", "locked", "immature_coinbase")


def split(output):
    """Returns up to three outputs with the same sum."""
    third = output["amount"] // 3
    return [{**output, "amount": amount} for amount in (third, third, output["amount"] - 2 * third) if amount > 0]


def restyled(value, name=""):
    """Returns an answer with upper-case hex, members in reverse order, and further members in blocks and transactions."""
    if isinstance(value, list):
        return [restyled(each) for each in value]
    if isinstance(value, dict):
        further = {"note": {"height": 1.5, "by": None}} if "header" in value or "inputs" in value else {}
        return {key.upper() if name == "balances" else key: restyled(value[key], key) for key in reversed(value)} | further
    return value.upper() if isinstance(value, str) and name not in ("to", "type") else value


class FreeNode(node.Node):
    def __init__(self, private_key, genesis):
        super().__init__(private_key, genesis)
        self.early = []

    def on_status(self, event):
        status = super().on_status(event)
        owners = [node.NO_HASH] + [coin.output["owner"] for each in self.chains.values() for coin in each.coins.values()]
        return {**status, "balances": dict.fromkeys(owners, 0) | status["balances"], "mempool": status["mempool"][::-1]}

    def on_payment(self, event):
        payment = event["payment"]
        if self.mempool.add(payment):
            self.add_early_payments()
            return self.everything(self.peers)
        if payment not in self.early + self.mempool.payments and self.is_early(payment):
            self.early.append(payment)
        return {"send": []}

    def is_early(self, payment):
        try:
            node.apply_payment(self.genesis_hash, payment, dict(self.mempool.coins), self.mempool.height)
        except node.Invalid as rule:
            return str(rule).startswith(TOO_EARLY)

    def add_early_payments(self):
        while len(still_early := [each for each in self.early if not self.mempool.add(each)]) < len(self.early):
            self.early = still_early

    def choose_coins(self, needed):
        """Chooses all coins, as far as they fit into a payment."""
        return dict(list(super().choose_coins(2**80).items())[:100]) | super().choose_coins(needed)

    def on_pay(self, event):
        if payment := super().on_pay(event)["payment"]:
            paid, *change = payment["outputs"]
            payment["outputs"] = [part for each in change for part in split(each)] + [paid]
            payment["lock_height"] = self.mempool.height
            spent = [self.mempool.coins[each["transaction"], each["index"]].output for each in payment["inputs"]]
            for each in payment["inputs"]:
                each["signature"] = node.sign(self.private_key, node.payment_hash(self.genesis_hash, payment, spent))
        return {"payment": payment}

    def on_mine(self, event):
        block = super().on_mine(event)["block"]
        header, coinbase = block["header"], block["transactions"][0]
        coinbase["outputs"] = split(coinbase["outputs"][0])
        coinbase["inputs"][0]["transaction"] = node.block_hash(header)[::-1]
        coinbase["inputs"][0]["signature"] = node.sign(self.private_key, node.coinbase_hash(self.genesis_hash, block))
        header.update(merkle_root=node.merkle_root(block["transactions"]), nonce=0)
        while not node.meets_target(header):
            header["nonce"] += 1
        return {"block": block}

    def on_block(self, event):
        known = len(self.chains)
        answer = super().on_block(event)
        return self.everything(self.peers) if len(self.chains) > known else answer

    def keep_orphan(self, block, sender):
        super().keep_orphan(block, sender)
        return {"send": [{"to": peer, "type": "get_block", "hash": block["header"]["previous"]} for peer in self.peers]}

    def connect(self, first, now):
        """Reverses the blocks, so that the last of equal ones becomes the tip."""
        return super().connect(first, now)[::-1]

    def change_tip(self, new):
        super().change_tip(new)
        self.add_early_payments()

    def on_connected(self, event):
        super().on_connected(event)
        return self.everything([event["peer"]])

    def on_get_block(self, event):
        return self.everything([event["from"]]) if super().on_get_block(event) else {}

    def everything(self, peers):
        """Sends all valid blocks and the whole mempool, also to the peer that they came from."""
        messages = [{"type": "block", "block": each.block} for each in self.chains.values()]
        messages += [{"type": "payment", "payment": each} for each in self.mempool.payments]
        return {"send": [{"to": peer, **message} for peer in peers for message in messages]}


class Restyled:
    def __init__(self, private_key, genesis):
        self.node = FreeNode(private_key, genesis)

    def __getattr__(self, method):
        return lambda event: restyled(getattr(self.node, method)(event))


if __name__ == "__main__":
    plumbing.run(Restyled)
