# SPDX-License-Identifier: Apache-2.0
"""A proxy between callers and a node. With it a test can act between two calls, and lose answers."""
import http.client
import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Middleman:
    """Forwards calls to a node. `before` is called with the name of each method before it is forwarded. Answers to the
    methods in `lost` are not sent back."""

    def __init__(self, node, before=lambda method: None, lost=()):
        self.node = (node.folder / "data/rpc.address").read_text().strip()
        self.before = before
        self.lost = lost
        middleman = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                middleman.pass_on(self)

            def log_message(self, *_):
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.port = self.server.server_address[1]
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def pass_on(self, request):
        body = request.rfile.read(int(request.headers["Content-Length"]))
        method = json.loads(body)["method"]
        self.before(method)
        node = http.client.HTTPConnection(self.node)
        node.request("POST", "/", body, {"Authorization": request.headers["Authorization"]})
        answer = node.getresponse().read()
        node.close()
        request.close_connection = method in self.lost
        if method in self.lost:
            return
        request.send_response(200)
        request.send_header("Content-Length", str(len(answer)))
        request.end_headers()
        request.wfile.write(answer)

    def close(self):
        self.server.shutdown()
        self.server.server_close()
