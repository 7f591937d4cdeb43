# SPDX-License-Identifier: Apache-2.0
"""Each kind of sentence in the report of a run, with the condition under which it is true of that run's files."""
import json
import re

from recorded_run import number, units
from support.ledger_reader import double_sha256, read_ledger, shown
from support.program import SOURCE

TABLE = json.loads((SOURCE / "data/rules.json").read_text())
RULES = {rule["title"].lower(): rule["name"] for step in [*TABLE["steps"], {"rules": TABLE["others"]}] for rule in step["rules"]}
MISCONDUCT = {"a faulty message": ["malformed_message"], "an invalid block": ["invalid_header", "invalid_block"],
              "an invalid payment": ["invalid_payment"], "withholding what it had announced": ["withheld_data"]}
REFUSALS = ["block_refused", "payment_refused", "data_refused"]
PARTS = {"P": r"(#?\w+)", "PS": r"((?:#?\w+(?:, | and | more)?)+)", "N": r"([\d,]*\d|Ten|nobody)", "A": r"([\d.]*\d)",
         "H": r"([0-9a-f]+)…"}
# By the part of the report, pairs of a regular expression and a function that gets a `Place` and the groups.
CLAIMS = {"rounds": [], "story": [], "attack": []}


def claim(part, pattern):
    def add(is_true):
        CLAIMS[part].append((re.compile(re.sub(r"<(\w+)>", lambda name: PARTS[name[1]], pattern)), is_true))
        return is_true
    return add


def explanation(part, *patterns):
    """Sentences that state a rule or an intention, and no event."""
    for pattern in patterns:
        claim(part, pattern)(lambda *_: True)


class Place:
    """Where a sentence stands: in a round, or at a moment of an attack. Remembers what earlier sentences have named."""

    def __init__(self, run):
        self.run, self.round, self.seconds = run, 0, None
        self.height = self.block = self.listed = self.rival = self.payment = None

    def events(self, *kinds, **members):
        events = self.run.rounds[self.round] if self.seconds is None else filter(self.is_now, self.run.events)
        return [event for event in events if event["event"] in kinds and members.items() <= event.items()]

    def is_now(self, event, key="time_us"):
        return abs(int(event[key]) / 1e6 - self.seconds) <= 0.0101

    def are_exactly(self, listed, participants):
        """Whether a list of names has these participants. A long list ends with a count."""
        names = {self.run.name_of(each) for each in participants}
        said, more = re.fullmatch(r"(.*?)(?: and (\d+) more)?", listed).groups()
        said = re.split(", | and ", said)
        return set(said) <= names and len(said) + int(more or 0) == len(names)

    def were_by(self, listed, events):
        return self.are_exactly(listed, [event["participant"] for event in events])

    def has(self, name, *kinds, **members):
        return bool(self.events(*kinds, participant=self.run.names.index(name), **members))

    def on(self, block):
        return [who for who, tip in self.run.tips[self.round].items() if block["hash"] in self.run.chain(tip)]

    def found_now(self):
        return [row for row in self.run.blocks.values() if row["found_us"] and self.is_now(row, "found_us")]

    def first_in_ledger(self):
        return next(block for block in read_ledger(self.run.ledger_bytes) if len(block.transactions) > 1)


# Rounds

@claim("rounds", r"Block <N> hash <H>, hash pointer <H>, nonce <N>")
def block_line(at, height, digits, previous, nonce):
    at.block = at.listed = at.run.block(digits)
    written = [block for block in read_ledger(at.run.ledger_bytes) if block.hash == at.block["hash"]]
    return (at.block["height"] == height and at.run.parents[at.block["hash"]].startswith(previous)
            and at.block["hash"] in at.run.chain(at.run.common_tip(at.round))
            and all(int.from_bytes(block.header[76:], "little") == number(nonce) for block in written))


@claim("rounds", r"miner <P>, with the public key <H>, earns <A> BZT")
def miner_line(at, name, key, reward):
    person = at.run.people[int(at.block["miner"])]
    is_earned = reward is None or at.block["main_chain"] == "0" or int(at.block["reward"]) == units(reward)
    return (person["name"], person["publickey"][:12]) == (name, key) and is_earned


@claim("rounds", r"(?:payments )?<H> <P> → <P> <A> BZT fee <A>")
def payment_line(at, digits, payer, payee, amount, fee):
    [row] = [row for name, row in at.run.payments.items() if name.startswith(digits)]
    return ((at.run.name_of(row["payer"]), int(row["fee"])) == (payer, units(fee))
            and (payee == payer or (at.run.name_of(row["payee"]), int(row["amount"])) == (payee, units(amount)))
            and (row["block"] == at.listed["block"] or at.listed["main_chain"] == "0"))


claim("rounds", "payments none")(lambda at: at.listed["payments"] == "0")


@claim("rounds", r"Fork <P> found another block <N>, and <N>(?: participants?)? followed it")
def fork(at, name, height, followers):
    # An attacker may find several blocks of one height.
    for at.rival in (row for row in at.run.blocks.values() if row != at.block and row["height"] == height
                     and at.has(name, "block_mined", block=row["hash"])):
        moved = {event["participant"] for event in at.events("tip_moved") if at.rival["hash"] in at.run.chain(event["block"])}
        if len(moved) == number(followers):
            return at.block["height"] == height
    return False


@claim("rounds", r"Stale <N> hash <H>, hash pointer <H>, nonce <N>")
def stale_line(at, height, digits, previous, _):
    at.listed = at.run.block(digits)
    return at.listed["height"] == height and at.run.parents[at.listed["hash"]].startswith(previous)


@claim("rounds", r"miner <P>, with the public key <H>, earns nothing")
def stale_miner_line(at, name, key):
    person = at.run.people[int(at.listed["miner"])]
    return (person["name"], person["publickey"][:12]) == (name, key) and at.listed["hash"] not in at.run.chain(
        at.run.common_tip(at.round))


claim("rounds", r"Fork Another branch has replaced the chain from block <N> on")(
    lambda at, height: number(height) - 1 == len(set.intersection(
        *(set(at.run.chain(at.run.common_tip(each))) for each in (at.round - 1, at.round)))) < len(at.run.chain(
            at.run.common_tip(at.round - 1))))
claim("rounds", r"<PS> still (?:does|do)")(lambda at, names: at.are_exactly(names, at.on(at.rival)))
claim("rounds", r"Then the chain with <P>'s block grew longer, and won")(
    lambda at, name: at.run.name_of(at.block["miner"]) == name
    and len(at.run.chain(at.run.common_tip(at.round))) > int(at.rival["height"]))
claim("rounds", r"Now the chain has <P>'s block")(lambda at, name: at.run.name_of(at.block["miner"]) == name)
claim("rounds", "payments the same as in block <N>")(
    lambda at, height: (at.listed["payments"], at.listed["bytes"], height)
    == (at.block["payments"], at.block["bytes"], at.block["height"]))


def unconfirmed_at_finder(at):
    """Of the payments that the rival's miner could put into it, those that the chain at the round's end lacks."""
    def is_in(payment, tip):
        return at.run.payments[payment]["block"] in {at.run.blocks[name]["block"] for name in at.run.chain(tip)}

    dropped = {event[one] for event in at.run.events if event["event"] == "double_spend_attempted"
               for one, other in (("held", "offered"), ("offered", "held")) if is_in(event[other], at.rival["hash"])}
    had = {event["payment"] for event in at.run.events if event["event"] in ("payment_made", "payment_accepted")
           and event["time_us"] <= int(at.rival["found_us"]) and event["participant"] == int(at.rival["miner"])}
    return [payment for payment in had - dropped if not is_in(payment, at.run.common_tip(at.round))]


claim("rounds", "No payment is lost")(lambda at: at.rival["payments"] != "0" and not unconfirmed_at_finder(at))
claim("rounds", "The chain lacks <N> of its payments")(lambda at, count: 0 < number(count) <= len(unconfirmed_at_finder(at)))


@claim("rounds", r"Block <N> was found before block <N> had reached everyone")
def found_early(at, height, lower):
    child, parent = (at.run.chain(at.run.common_tip(at.round))[-int(each)] for each in (height, lower))
    [mined] = at.events("block_mined", block=child)
    having = {event["participant"] for event in at.run.events if event["event"] in ("tip_moved", "block_left_stale")
              and event["time_us"] <= mined["time_us"] and parent in at.run.chain(event["block"])}
    return len(having) < len(at.run.names)


@claim("rounds", r"<N> of <N> agree on block <N>")
def agreement(at, agreeing, everybody, height):
    tip = at.run.common_tip(at.round)
    return (list(at.run.tips[at.round].values()).count(tip), len(at.run.names), len(at.run.chain(tip))) == (
        number(agreeing), number(everybody), number(height))


claim("rounds", r"Refused <PS> refused a (block|payment|message): (.+)")(
    lambda at, names, what, rule: at.were_by(names, at.events(f"{what.replace('message', 'data')}_refused", reason=RULES[rule])))
claim("rounds", r"Disconnected <PS> disconnected a peer for (.+)")(
    lambda at, names, why: at.were_by(names, [each for each in at.events("peer_dropped") if each["misconduct"] in MISCONDUCT[why]]))
claim("rounds", r"Double spend <PS> saw two payments of the same coin, and kept the first")(
    lambda at, names: at.were_by(names, at.events("double_spend_attempted")))


# Signed blocks, which are shown with more of their fields

@claim("rounds", r"hash ([0-9a-f]{64})")
def hash_line(at, digits):
    at.block = at.listed = at.run.block(digits)
    return at.block["height"] == at.height and digits in at.run.chain(at.run.common_tip(at.round))


claim("rounds", r"Block <N>")(lambda at, height: setattr(at, "height", height) is None)
claim("rounds", r"previous ([0-9a-f]{64})")(lambda at, digits: at.run.parents[at.block["hash"]] == digits)
claim("rounds", r"proposer <P>, with the public key <H>")(lambda at, name, key: miner_line(at, name, key, None))
claim("rounds", r"signed by (.+)")(
    lambda at, keys: set(re.findall(r"(\w+)… (\w+)", keys)) <= {(each["publickey"][:12], each["name"]) for each in at.run.people})
claim("rounds", r"Passed over <P> proposed another block <N>, but no quorum voted for it in time")(
    lambda at, name, height: any(event["block"] != at.block["hash"] for event in at.events(
        "block_mined", participant=at.run.names.index(name), height=number(height))))
claim("rounds", "Waiting No block has reached everybody")(
    lambda at: at.run.tips[at.round] == (at.run.tips[at.round - 1] if at.round else {}))


def seconds_until_each_has_it(at):
    first = {}
    for event in at.events("tip_moved"):
        if at.block["hash"] in at.run.chain(event["block"]):
            first.setdefault(event["participant"], (event["time_us"] - int(at.block["found_us"])) / 1e6)
    return first


claim("rounds", r"waited <A> s for the votes of a quorum")(
    lambda at, span: abs(min(time for who, time in seconds_until_each_has_it(at).items() if who not in at.run.attackers)
                         - float(span)) < 0.02)
claim("rounds", r"spread all <N> had it after <A> s")(
    lambda at, everybody, span: len(times := seconds_until_each_has_it(at)) == number(everybody)
    and abs(max(times.values()) - float(span)) < 0.02)
explanation("rounds", "So the turn went to the next signer", "One needs a payment, and more than two thirds of the signers")


# The first block of the story

@claim("rounds", r"Sign <P> pays <P> <A> BZT, and signs the payment")
def signing(at, payer, payee, amount):
    at.payment = at.first_in_ledger().transactions[1]
    row = at.run.payments[at.payment.id]
    return at.has(payer, "payment_made", payment=at.payment.id) and (at.run.name_of(row["payee"]), int(row["amount"])) == (
        payee, units(amount))


claim("rounds", r"Only <P>'s secret key can make the signature <H>, and it fits only this payment")(
    lambda at, name, digits: at.run.ledger_bytes[at.payment.key_at:][:38].hex()
    == at.run.people[at.run.names.index(name)]["publickey"] + digits)


@claim("rounds", r"hop <N> (.+)")
def hop(at, count, text):
    told = {(part.split()[0], name) for part in text.split("; ") for name in re.split(", | and ", part.partition(" told ")[2])}
    return told == at.run.way("payment", at.payment.id)[number(count)] and all(
        at.has(name, "payment_accepted", payment=at.payment.id) for _, name in told)


claim("rounds", r"and so on, to hop <N>")(lambda at, count: len(at.run.way("payment", at.payment.id)) == number(count))
claim("rounds", r"<P> succeeds:")(lambda at, name: at.has(name, "block_mined", block=at.first_in_ledger().hash))


def target_of(header):
    bits = int.from_bytes(header[72:76], "little")
    return f"{(bits & 0xffffff) << 8 * ((bits >> 24) - 3):064x}"


claim("rounds", r"target <H>")(lambda at, digits: target_of(at.first_in_ledger().header).startswith(digits))


@claim("rounds", r"nonce <N> <H> is (too high|below the target)")
def nonce_line(at, nonce, digits, verdict):
    header = at.first_in_ledger().header
    tried = shown(double_sha256(header[:76] + number(nonce).to_bytes(4, "little")))
    return tried.startswith(digits) and (tried > target_of(header)) == (verdict == "too high")


@claim("rounds", r"<P> trusts nobody, and checks that")
def checking(at, name):
    return (at.run.name_of(at.block["miner"]), name) in at.run.way("block", at.block["block"])[1] and not at.events(*REFUSALS)


claim("rounds", r"Validate <P> broadcasts the block")(lambda at, name: at.run.name_of(at.block["miner"]) == name)
claim("rounds", r"✓ the hash fits the reward and the <N> payments?")(
    lambda at, count: at.block["payments"] == count)
claim("rounds", r"✓ the payments spend <N> coins? that nobody has spent before")(
    lambda at, count: sum(len(each.spends) for each in at.first_in_ledger().transactions) == number(count))
claim("rounds", r"✓ the reward is at most <A> BZT plus the fees")(
    lambda at, subsidy: int(at.block["reward"]) - int(at.block["fees"]) == units(subsidy))


@claim("rounds", r"The block reaches <N> others? in <N> hops?")
def reach(at, others, hops):
    way = at.run.way("block", at.block["block"])
    return (sum(map(len, way.values())), len(way)) == (number(others), number(hops))


explanation("rounds", r"So nobody else can spend <P>'s coins or alter it", "Broadcast Each neighbour validates the payment.*",
            "Mine Adding a block of payments.*", "A block counts only if its hash.*",
            "So a miner changes.*", "Chain Each block has a hash pointer.*", "The miner earns new money.*",
            "All check like this", "✓ (the target|the previous block|the miner's signature|the owner|no payment).*")


# The cheats and the ending. tests/unit/study/report/cheats_test.cpp compares the cheats' figures with the events of their world.

@claim("story", r"<P> changes the payee in block <N> from <P> to <P>, and signs again")
def alteration(at, cheat, height, payee, new_payee):
    at.block = read_ledger(at.run.ledger_bytes)[number(height)]
    row = at.run.payments[at.block.transactions[1].id]
    return (at.run.name_of(row["payer"]), at.run.name_of(row["payee"]), cheat) == (cheat, payee, new_payee)


claim("story", r"That turns the block's hash <H> into <H>")(lambda at, old, new: at.block.hash.startswith(old) and new != old)
claim("story", r"Retry <P> mines the block again, until its hash <H> is below the target")(
    lambda at, _, digits: digits <= target_of(at.block.header)[:12])
claim("story", r"But block <N> points to the old hash, not to this one")(
    lambda at, height: read_ledger(at.run.ledger_bytes)[number(height)].previous == at.block.hash)
claim("story", r"The altered chain has <N> blocks?, and the true one <N>")(
    lambda at, altered, true: (at.run.blocks[at.block.hash]["height"], at.run.summary["blocks"]["main_chain"])
    == (altered, number(true)))
claim("story", r"Result The <N> others keep the true chain: only a longer one replaces it")(
    lambda at, others: number(others) == len(at.run.names) - 1)
claim("story", r"Relay Everybody keeps the payment that arrives first: <N> for <P>, <N> for <P>")(
    lambda at, first, one, second, other: number(first) + number(second) == len(at.run.names) and one != other)
claim("story", r"Result <P> mines block <N>, which pays <P>, and all <N> accept it")(
    lambda at, _, height, __, everybody: number(height) == at.run.summary["blocks"]["main_chain"] + 1
    and everybody == str(len(at.run.names)))
claim("story", r"<N> more (?:is|are) pending")(lambda at, count: number(count) == at.run.summary["transactions"]["pending"])
claim("story", r"Ledger Without a bank, all <N> agree on <N> blocks? with <N> payments?")(
    lambda at, everybody, blocks, payments: at.run.summary["agreement"]["tips"] == 1
    and (len(at.run.names), *map(number, (blocks, payments)))
    == (number(everybody), at.run.summary["blocks"]["main_chain"], at.run.summary["transactions"]["confirmed"]))


@claim("story", r"Money It adds up: <A> BZT at the start \+ <A> BZT mined = <A> BZT: (.+)")
def money(at, start, mined, total, balances):
    chain = read_ledger(at.run.ledger_bytes)
    spent = {coin for block in chain for each in block.transactions for coin in each.spends}
    coins = [(owner, amount) for block in chain for each in block.transactions
             for index, (owner, amount) in enumerate(zip(each.owners, each.amounts)) if (each.id, index) not in spent]
    owned = [(name, sum(amount for owner, amount in coins if owner == first))
             for name, first in zip(at.run.names, dict.fromkeys(chain[0].transactions[0].owners))]
    return ([(each.split()[0], units(each.split()[1])) for each in balances.split(", ")] == owned
            and units(start) == sum(chain[0].transactions[0].amounts)
            and units(start) + units(mined) == units(total) == sum(amount for _, amount in coins))


explanation("story", r"Alter On a copy of this network, <P> wants the money back", "Both signatures are good",
            r"Notice <PS> refuses? that block: the new hash is not below the target", "Only a block can decide",
            r"<P> would have to mine faster than all of them together", r"Spend <P> signs two payments of the same coin of.*",
            r"The coin is now spent, so the payment to <P> is invalid", "A payee should wait for a block",
            "Safety Signatures let.*", "Work makes it.*", "The chain lets each coin.*")


# The steps of attacks, each at its moment

claim("attack", r"<P> refuses it: (.+)")(lambda at, name, rule: at.has(name, *REFUSALS, reason=RULES[rule]))
claim("attack", r"<P>(?: has waited long enough, and)? disconnects <P>")(lambda at, name, _: at.has(name, "peer_dropped"))
claim("attack", r"<P> finds (?:secret )?block <N>\b.*")(
    lambda at, name, height: any((at.run.name_of(row["miner"]), row["height"]) == (name, height) for row in at.found_now()))
claim("attack", r"<P> finds a(?:nother)? block\b.*")(
    lambda at, name: any(at.run.name_of(row["miner"]) == name for row in at.found_now())
    or at.events("tip_moved", "block_left_stale"))
claim("attack", r"Block <N> has no payments.*")(
    lambda at, height: any((row["height"], row["payments"]) == (height, "0") for row in at.found_now()))
claim("attack", r"(?:On another branch, b|B)lock <N> confirms the payment.*")(
    lambda at, height: any(event["height"] - event["connected"] < number(height) <= event["height"]
                           for event in at.events("tip_moved")))
claim("attack", r"That undoes <N> blocks?, and the payment with them")(
    lambda at, count: at.events("tip_moved", disconnected=number(count)))
claim("attack", r"<P> (?:changes to the branch|receives the other side's chain|sees the payment with \d+ confirmation).*")(
    lambda at, name: at.has(name, "tip_moved"))
claim("attack", r"<P> sees the payment, does not wait for a block.*")(
    lambda at, name: at.has(name, "payment_made", "payment_accepted"))
claim("attack", r"The two payments meet at <P>|<P> is offered both payments.*")(
    lambda at, one, other: at.has(one or other, "double_spend_attempted"))
claim("attack", r"<P> accepts block <N>, which breaks no rule by itself|<P> has the true ledger, with <N> blocks?")(
    lambda at, *said: at.has(said[0] or said[2], "tip_moved") and any(
        event["height"] == number(said[1] or said[3]) for event in at.events("tip_moved")))
claim("attack", r"The ledger has <N> blocks?")(
    lambda at, count: number(count) == max(event["height"] for event in at.run.events
                                           if event["event"] == "tip_moved" and event["time_us"] <= at.seconds * 1e6))
claim("attack", r"<P> (?:has lost its copy|goes down).*")(
    lambda at, name: at.events("fault", fault="crash", participants=[at.run.names.index(name)]))


@claim("attack", r"<N> of <N> participants ha(?:s|ve) the payment to <P> in their mempool, "
                 r"<N> ha(?:s|ve) the payment back to <P>, and none has both")
def split_mempools(at, first, everybody, _, second, __):
    both = {event[side] for event in at.run.events if event["event"] == "double_spend_attempted" for side in ("held", "offered")}
    held = [event["payment"] for event in at.run.events if event["event"] in ("payment_made", "payment_accepted")
            and event["payment"] in both and event["time_us"] <= at.seconds * 1e6]
    return sorted(map(held.count, both)) == sorted(map(number, (first, second))) and number(everybody) == len(at.run.names)


# What an attacker does by itself leaves no event.
explanation("attack", r"<P> (signs two payments|hands the first|offers a payment|changes the last|sends the block).*",
            r"<P> (also|leaves the) .*", r"In it, <P> pays itself.*",
            "It (keeps the one that it saw first|sends the block to its peers).*",
            "On its chain the coin is now spent.*", "But the next block points to the old hash.*", r"<P> asks the others too.*")
