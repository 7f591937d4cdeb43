#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant node` serves a page that shows its ledger, at the address where it answers calls."""
import gzip
import http.client
import json
import unittest

from support.nodes import Node, wait_until
from support.program import ProgramTest


class ExplorerTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.node = Node(self.folder / "node", "--network", "local")
        self.addCleanup(self.node.kill)
        address = self.node.folder / "data" / "rpc.address"
        wait_until(address.exists, "the node answers calls")
        self.address = address.read_text().strip()

    def ask(self, path, method="GET", **headers):
        connection = http.client.HTTPConnection(self.address, timeout=60)
        self.addCleanup(connection.close)
        connection.request(method, path, headers=headers)
        response = connection.getresponse()
        return response, response.read()

    def test_serves_the_page_without_the_cookie(self):
        for path, part in (("/", b'id="page"'), ("/main.js", b"api/start"), ("/main.css", b"--first:"),
                           ("/languages/de.json", b"Betrag")):
            response, body = self.ask(path, **{"Accept-Encoding": "gzip"})
            self.assertEqual(response.status, 200)
            self.assertIn(part, gzip.decompress(body))
            self.assertIn("default-src 'none'", response.headers["Content-Security-Policy"])
        start = json.loads(self.ask("/api/start")[1])
        self.assertEqual((start["kind"], start["network"]), ("node", "local"))

    def test_only_a_client_that_names_brotli_gets_it(self):
        sizes = {}
        for accepted, coding in (("gzip, deflate, BR", "br"), ("br;q=0, gzip", "gzip"), ("*", "gzip"), ("identity", None)):
            response, body = self.ask("/main.js", **{"Accept-Encoding": accepted})
            self.assertEqual((response.headers["Content-Encoding"], response.headers["Vary"]), (coding, "Accept-Encoding"))
            sizes[coding] = len(body)
        self.assertLess(sizes["br"], 0.9 * sizes["gzip"])

    def test_a_refusal_tells_the_page_whether_an_index_would_help(self):
        for kind, needs in (("tx", "index"), ("block", None)):
            response, _ = self.ask(f"/rest/{kind}/{'1' * 64}.json")
            self.assertEqual((response.status, response.headers["Bezant-Needs"]), (404, needs))

    def test_calls_still_need_the_cookie(self):
        self.assertEqual(self.ask("/", "POST")[0].status, 401)

    def test_the_page_is_only_for_this_machine(self):
        self.assertEqual(self.ask("/", Host="evil.example")[0].status, 403)
        self.assertEqual(self.ask("/", Origin="http://evil.example")[0].status, 403)


if __name__ == "__main__":
    unittest.main()
