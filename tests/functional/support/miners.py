# SPDX-License-Identifier: Apache-2.0
"""Mining programs that do not know Bezant, only Bitcoin's header and hash, and the protocols by which its mining programs
get work. They behave like those programs, and use only Python's standard library."""
import base64
import hashlib
import http.client
import json
import socket
import struct

TIMEOUT_SECONDS = 60
DIFFICULTY_ONE = 0xffff << 208
NONCES_MAX = 5_000_000
USUAL_VERSION_MASK = 0x1fffe000


def double_sha256(data):
    return hashlib.sha256(hashlib.sha256(data).digest()).digest()


def reverse_words(data):
    """Reverses the order of each four bytes."""
    return b"".join(data[i:i + 4][::-1] for i in range(0, len(data), 4))


def number_of(hash_bytes):
    return int.from_bytes(hash_bytes, "little")


def target_of(bits):
    return (bits & 0xffffff) << 8 * ((bits >> 24) - 3)


def search(header, target, first=0):
    """Finds a nonce that gives the header of 80 bytes a hash at or below the target. Returns nonce and header."""
    for nonce in range(first, first + NONCES_MAX):
        tried = header[:76] + struct.pack("<I", nonce)
        if number_of(double_sha256(tried)) <= target:
            return nonce, tried
    raise AssertionError("no nonce found")


def bitcoins_merkle_root(leaves):
    """The merkle root by Bitcoin's rule: a last node without a partner is paired with itself."""
    while len(leaves) > 1:
        if len(leaves) % 2:
            leaves = leaves + leaves[-1:]
        leaves = [double_sha256(leaves[i] + leaves[i + 1]) for i in range(0, len(leaves), 2)]
    return leaves[0]


class RpcMiner:
    """Speaks JSON-RPC 1.0 over HTTP, as mining programs do."""

    def __init__(self, address, cookie):
        host, port = address.rsplit(":", 1)
        self.connection = http.client.HTTPConnection(host, int(port), timeout=TIMEOUT_SECONDS)
        self.authorization = "Basic " + base64.b64encode(cookie.encode()).decode()
        self.long_poll_path = None

    def call(self, method, *params, path="/"):
        self.begin(method, *params, path=path)
        return self.end()

    def begin(self, method, *params, path="/"):
        """Sends a call whose answer `end` returns."""
        body = json.dumps({"method": method, "params": params, "id": 0})
        self.connection.request("POST", path, body, {"Authorization": self.authorization,
                                                     "Content-Type": "application/json"})

    def end(self):
        answer = self.connection.getresponse()
        self.long_poll_path = answer.getheader("X-Long-Polling")
        content = json.loads(answer.read())
        if content["error"] is not None:
            raise AssertionError(content["error"])
        return content["result"]

    def close(self):
        self.connection.close()

    def mine_by_getwork(self, work=None):
        work = work or self.call("getwork")
        data = bytes.fromhex(work["data"])
        target = int.from_bytes(bytes.fromhex(work["target"]), "little")
        header = reverse_words(data)[:80]
        _, solved = search(header, target)
        return self.call("getwork", (reverse_words(solved) + data[80:]).hex())

    def mine_by_template(self, trusts_ids=False):
        """Makes a block from a template. Returns the node's verdict: None if the block was accepted. Like cpuminer it hashes
        the transactions, or like BFGMiner it takes their `txid` (BIP 145)."""
        template = self.call("getblocktemplate", {"capabilities": ["coinbasetxn"], "rules": ["csv", "segwit"]})
        transactions = [bytes.fromhex(template["coinbasetxn"]["data"])]
        transactions += [bytes.fromhex(each["data"]) for each in template["transactions"]]
        leaves = [double_sha256(each) for each in transactions]
        if trusts_ids:
            leaves[1:] = [bytes.fromhex(each["txid"])[::-1] for each in template["transactions"]]
            if any(each["txid"] != each["hash"] for each in template["transactions"]):
                raise AssertionError("this program would add a commitment to witnesses to the coinbase")
        root = bitcoins_merkle_root(leaves)
        bits = int(template["bits"], 16)
        header = struct.pack("<I", template["version"])
        header += bytes.fromhex(template["previousblockhash"])[::-1] + root
        header += struct.pack("<III", template["curtime"], bits, 0)
        _, solved = search(header, int(template["target"], 16))
        return self.call("submitblock", (solved + bytes([len(transactions)]) + b"".join(transactions)).hex())


class StratumMiner:
    """Speaks Stratum v1, as cpuminer does."""

    def __init__(self, address, worker="worker.1"):
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), TIMEOUT_SECONDS)
        self.lines = self.socket.makefile("r")
        self.worker = worker
        self.difficulty = self.job = None
        self.rolled_version = 0
        self.calls = 0
        (_, self.extranonce1, self.extranonce2_bytes), error = self.call("mining.subscribe", "tester/1.0")
        assert error is None

    def close(self):
        self.lines.close()
        self.socket.close()

    def authorize(self):
        return self.call("mining.authorize", self.worker, "x")[0]

    def configure(self):
        """Asks which bits of the version it may change, as a Bitaxe does, and changes one of them. If it is not told, it
        changes one of those that are usual."""
        granted, _ = self.call("mining.configure", ["version-rolling"], {"version-rolling.mask": "ffffffff"})
        mask = int(granted["version-rolling.mask"], 16) if granted["version-rolling"] is True else USUAL_VERSION_MASK
        self.rolled_version = mask & -mask

    def call(self, method, *params):
        """Calls a method, and returns result and error. Notices that arrive first are processed."""
        self.calls += 1
        self.say(json.dumps({"id": self.calls, "method": method, "params": params}))
        while True:
            message = self.hear()
            if message.get("id") == self.calls:
                return message["result"], message["error"]

    def say(self, line):
        self.socket.sendall(line.encode() + b"\n")

    def hear(self):
        """The next message. Difficulty and job of a notice are stored."""
        line = self.lines.readline()
        if not line:
            raise AssertionError("the server closed the connection")
        message = json.loads(line)
        if message.get("method") == "mining.set_difficulty":
            self.difficulty = message["params"][0]
        elif message.get("method") == "mining.notify":
            self.job = message["params"]
        return message

    def wait_for_job(self):
        while self.hear().get("method") != "mining.notify":
            pass
        return self.job

    def header(self, extranonce2):
        _, previous, before, behind, branch, version, bits, time, _ = self.job
        root = double_sha256(bytes.fromhex(before + self.extranonce1 + extranonce2 + behind))
        for partner in branch:
            root = double_sha256(root + bytes.fromhex(partner))
        return (struct.pack("<I", int(version, 16) ^ self.rolled_version) + reverse_words(bytes.fromhex(previous)) + root
                + bytes.fromhex(time)[::-1] + bytes.fromhex(bits)[::-1] + bytes(4))

    def share_target(self):
        return int(DIFFICULTY_ONE / self.difficulty)

    def block_target(self):
        return target_of(int(self.job[6], 16))

    def find(self, target, extranonce2=1, first=0):
        """Finds a share. Returns the arguments to submit it, and its hash as people see it."""
        extranonce2 = extranonce2.to_bytes(self.extranonce2_bytes, "big").hex()
        nonce, solved = search(self.header(extranonce2), target, first)
        return (self.job[0], extranonce2, self.job[7], f"{nonce:08x}"), double_sha256(solved)[::-1].hex()

    def find_share_that_is_no_block(self, first=0):
        """Finds a share that leaves its job valid: a block ends the job, and any share can be one by chance."""
        while True:
            share, block = self.find(self.share_target(), first=first)
            if int(block, 16) > self.block_target():
                return share
            first = int(share[3], 16) + 1

    def failing_nonce(self, extranonce2):
        """A nonce whose hash is not a share."""
        header, nonce = self.header(extranonce2)[:76], 0
        while number_of(double_sha256(header + struct.pack("<I", nonce))) <= self.share_target():
            nonce += 1
        return f"{nonce:08x}"

    def submit(self, share):
        return self.call("mining.submit", self.worker, *share, f"{self.rolled_version:08x}")
