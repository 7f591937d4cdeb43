# SPDX-License-Identifier: Apache-2.0
"""The network of a run as a graph of NetworkX."""
from __future__ import annotations

import struct
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import networkx


@dataclass(frozen=True)
class PackedNetwork:
    """Arrays of little-endian numbers, which need far less memory than a graph. Those that a run lacks are empty."""

    links: bytes
    """For each link its lower and its higher end, its latency in microseconds or -1, and the bandwidth from each end or 0."""
    hash_shares: bytes
    regions: bytes
    uploads: bytes
    downloads: bytes
    hash_rates: bytes
    """Those that were read from the nodes' `hash_rate_attribute`."""
    hash_rate_attribute: str

    def graph(self, names: list[str]) -> networkx.Graph:
        try:
            import networkx
        except ImportError as error:
            raise ImportError("the graph of a run needs NetworkX; run: pip install networkx", name="networkx") from error

        graph = networkx.Graph()
        graph.add_nodes_from((number, {"name": name}) for number, name in enumerate(names))
        for attribute, layout, values in [(self.hash_rate_attribute, "<Q", self.hash_rates), ("hash_share", "<d", self.hash_shares),
                                          ("region_number", "<I", self.regions), ("upload_bps", "<Q", self.uploads),
                                          ("download_bps", "<Q", self.downloads)]:
            for number, (value,) in enumerate(struct.iter_unpack(layout, values)):
                graph.nodes[number][attribute] = value
        graph.add_edges_from((low, high, _attributes(*values)) for low, high, *values in struct.iter_unpack("<IIqQQ", self.links))
        return graph


def _attributes(latency_us: int, from_low_bps: int, from_high_bps: int) -> dict[str, float]:
    attributes = {"latency_ms": latency_us / 1000} if latency_us >= 0 else {}
    if from_low_bps:
        attributes["bandwidth_bps"] = from_low_bps
    if from_high_bps != from_low_bps:
        attributes["bandwidth_back_bps"] = from_high_bps
    return attributes
