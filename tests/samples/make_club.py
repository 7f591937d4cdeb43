#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Lets a released program write the files of a member of the network becb13a.toml, and notes what it says about them.

Usage: make_club.py PROGRAM FOLDER. The folder must not exist. Needs the command faketime.
"""
import json
import os
import subprocess
from pathlib import Path

from make import FOLDER, PAYEE, bezant, node

NETWORK = ("--network", str(Path(__file__).resolve().parent / "becb13a.toml"))


def main() -> None:
    FOLDER.mkdir()
    (FOLDER / "password").write_text("correct horse\n")
    bezant(FOLDER, "wallet", "create", "wallet.bzw", *NETWORK, "--password-file", "password")
    pay = ("--named", "sendtoaddress", f"address={PAYEE}", "passphrase=correct horse")
    with node(FOLDER, "node", *NETWORK, "--wallet", "wallet.bzw") as call:
        address = call("getnewaddress", "Zoë's order")
        call("generatetoaddress", "13", address)
        call(*pay, "amount=1.5", "idempotency_key=rent", "comment=May", "comment_to=landlord")
        call("invalidateblock", json.loads(call("generatetoaddress", "2", address))[1])
    # A payment that is made in sixty years does not expire before.
    library = subprocess.check_output(["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"], text=True).strip()
    os.environ.update(LD_PRELOAD=library, FAKETIME="+60y", FAKETIME_DONT_FAKE_MONOTONIC="1")
    with node(FOLDER, "node", *NETWORK, "--wallet", "wallet.bzw") as call:
        call(*pay, "amount=2", "idempotency_key=dues")
        calls = ["getbestblockhash", "getchaintips", "getrawmempool", "getbalance", "listunspent", "listtransactions 100",
                 "listreceivedbyaddress", *(f"--named sendtoaddress address={PAYEE} {order}"
                                            for order in ("amount=1.5 idempotency_key=rent", "amount=2 idempotency_key=dues"))]
        answers = {words: call(*words.split()).replace("\n", "").replace("  ", "") for words in calls}
    (FOLDER / "answers.json").write_text(json.dumps(answers, indent=1) + "\n")
    store = FOLDER / "node/store"
    for path in [*store.glob("LOG*"), *sorted(store.glob("OPTIONS-*"))[:-1]]:
        path.unlink()


if __name__ == "__main__":
    main()
