# SPDX-License-Identifier: Apache-2.0
"""Four members of etcd on this machine, with its default timeouts, as the rival of four signers."""
import json
import socket
import subprocess
import time
from http.client import HTTPConnection
from pathlib import Path

RETRY_SECONDS = 0.25


def free_ports(count: int) -> list[int]:
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [each.getsockname()[1] for each in sockets]
    for each in sockets:
        each.close()
    return ports


class EtcdMembers:
    def __init__(self, program: str, folder: Path) -> None:
        ports = free_ports(8)
        clients, peers = ([f"http://127.0.0.1:{port}" for port in half] for half in (ports[:4], ports[4:]))
        cluster = ",".join(f"m{i}={url}" for i, url in enumerate(peers))
        self.processes = [
            subprocess.Popen([program, f"--name=m{i}", f"--data-dir={folder}/etcd{i}", f"--initial-cluster={cluster}",
                              f"--listen-client-urls={clients[i]}", f"--advertise-client-urls={clients[i]}",
                              f"--listen-peer-urls={peers[i]}", f"--initial-advertise-peer-urls={peers[i]}"],
                             stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) for i in range(4)]
        self.connections = [HTTPConnection("127.0.0.1", port, timeout=RETRY_SECONDS) for port in ports[:4]]
        for member in range(4):
            self.seconds_of_write(member)

    def seconds_of_write(self, member: int) -> float:
        """Writes 200 bytes by HTTP. A write that a frozen leader has swallowed is repeated, long before etcd would give it up."""
        connection, began = self.connections[member], time.monotonic()
        while time.monotonic() < began + 60:
            try:
                connection.request("POST", "/v3/kv/put", json.dumps({"key": "a2V5", "value": "dmFs" * 67}))
                if "header" in json.load(connection.getresponse()):
                    return time.monotonic() - began
            except OSError:
                connection.close()
            time.sleep(0.01)
        raise TimeoutError("etcd takes no write")

    def stop(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait()
