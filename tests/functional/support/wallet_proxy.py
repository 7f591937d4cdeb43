# SPDX-License-Identifier: Apache-2.0
"""A proxy in front of a node that serves wallets, which can change, hold back or drop what it passes on."""
import functools
import http.client
import http.server
import ssl
import threading

from support.ledger_reader import HEADER_BYTES, Reader, read_transaction
from support.nodes import PATIENCE_SECONDS

# The kinds of requests and replies (docs/spec/formats.md).
NETWORK, STATUS, HEADERS, PAYMENTS, SUBMIT, REFUSAL = range(6)
NO_PAYMENTS = bytes([1, PAYMENTS, 0, 1])
BUSY = bytes([1, REFUSAL, 4, 0])
FEE_TOO_LOW = bytes([1, REFUSAL, 6, 11]) + b"fee_too_low"


def proven_payments(reply):
    """Returns [height and header, transaction, proof] of each payment of a reply."""
    reader, found = Reader(reply, 2), []
    for _ in range(reader.size()):
        block, transaction, begin = reader.take(4 + HEADER_BYTES), read_transaction(reader).data, reader.at
        reader.take(8)
        reader.take(32 * reader.size())
        found.append([block, transaction, reply[begin:reader.at]])
    return found


def reply_of(payments):
    return bytes([1, PAYMENTS, len(payments)]) + b"".join(b"".join(parts) for parts in payments) + b"\1"


class WalletProxy(http.server.ThreadingHTTPServer):
    """`changes` has a function for a kind of request. It gets a function that asks the node, and returns the reply, or None to
    close the connection. The request is `ask.args[0]`."""

    def __init__(self, test, node_url, changes=None, certificate=None, path=""):
        super().__init__(("127.0.0.1", 0), Handler)
        self.node, self.changes, self.path = node_url.removeprefix("http://"), changes or {}, path
        self.kinds = []
        self.is_over = threading.Event()
        self.url = f"http://127.0.0.1:{self.server_port}{path}"
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()
        for step in (self.server_close, self.shutdown, self.is_over.set):
            test.addCleanup(step)

    def stay_silent(self, _ask):
        self.is_over.wait()

    def ask_node(self, body):
        connection = http.client.HTTPConnection(self.node, timeout=PATIENCE_SECONDS)
        try:
            connection.request("POST", "/light", body)
            return connection.getresponse().read()
        finally:
            connection.close()

    def handle_error(self, request, client_address):
        """Wallets may hang up at any time."""


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path != self.server.path + "/light":
            return self.send_error(404)
        kind = body[33]
        self.server.kinds.append(kind)
        reply = self.server.changes.get(kind, lambda ask: ask())(functools.partial(self.server.ask_node, body))
        # Like a proxy with a short timeout, it ends some connections without saying so.
        self.close_connection = reply is None or kind == HEADERS
        if reply is not None:
            self.send_body(reply, kind)

    def send_body(self, reply, kind):
        """Uses each of HTTP's three ways to mark the end of a body."""
        self.send_response(200)
        if kind == PAYMENTS:
            self.send_header("Transfer-Encoding", "chunked")
            reply = b"".join(b"%x\r\n%s\r\n" % (len(chunk), chunk) for chunk in (reply[:1], reply[1:], b""))
        elif kind == NETWORK and not isinstance(self.connection, ssl.SSLSocket):
            self.send_header("Connection", "close")
        else:
            self.send_header("Content-Length", str(len(reply)))
        self.end_headers()
        self.wfile.write(reply)

    def log_message(self, *_):
        pass
