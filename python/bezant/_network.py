# SPDX-License-Identifier: Apache-2.0
"""Networks of Python as the files that Bezant reads."""
from __future__ import annotations

import csv
import io
import numbers
import os
import sys
from collections.abc import Mapping, Set
from typing import Any

from ._values import encodable, is_list, text_of, wrong

FILE_IN_MEMORY = "network"


def network_of(network: Any) -> tuple[str, dict[str, bytes]]:
    """Returns the value of the flag --topology, and the file that it names if that exists only in memory."""
    if isinstance(network, (str, os.PathLike)):
        name = encodable("network", os.fsdecode(network))
        return os.path.abspath(name) if isinstance(network, os.PathLike) else name, {}
    if _is_instance(network, "networkx", "Graph"):
        text = _graphml_of(network)
    elif _is_instance(network, "pandas", "DataFrame"):
        has_titles = all(isinstance(title, str) for title in network.columns)
        text = network.to_csv(index=False, header=has_titles)
    elif is_list(network) or isinstance(network, Set):
        text = _edge_list_of(network)
    else:
        raise wrong("network", network, 'give a graph of NetworkX, a table or list of links, a file, or a generator like "ring"')
    return FILE_IN_MEMORY, {FILE_IN_MEMORY: encodable("network", text).encode()}


def _is_instance(value: object, module: str, name: str) -> bool:
    """Imports nothing: whoever has such an object has imported its module."""
    return module in sys.modules and isinstance(value, getattr(sys.modules[module], name))


def _graphml_of(graph: Any) -> str:
    import networkx

    if len({str(node) for node in graph}) < len(graph):
        raise wrong("network", graph, "two of its nodes have the same text, such as 1 and '1'; rename one")
    plain = networkx.MultiDiGraph() if graph.is_directed() else networkx.MultiGraph()
    plain.add_nodes_from((str(node), _plain(data)) for node, data in graph.nodes(data=True))
    plain.add_edges_from((str(one), str(other), _plain(data)) for one, other, data in graph.edges(data=True))
    return "\n".join(networkx.generate_graphml(plain))


def _plain(attributes: dict[Any, Any]) -> dict[str, float | str]:
    """GraphML has only numbers and texts, and one type for each attribute."""
    texts = ("name", "label", "region")
    return {str(name): float(value) if isinstance(value, numbers.Real) and name not in texts else text_of(value)
            for name, value in attributes.items() if value is not None}


def _edge_list_of(links: Any) -> str:
    rows = []
    for link in links:
        if not is_list(link) or not hasattr(link, "__len__") or not 2 <= len(link) <= 4:
            raise wrong("a link of network", link, "give its two ends, and perhaps its latency in ms and its bandwidth in bit/s")
        if any(isinstance(field, Mapping) for field in link):
            raise wrong("a link of network", link, "give the graph itself, or the link's two ends and its latency in ms")
        rows.append([text_of(field) for field in link])
    if isinstance(links, (set, frozenset)):
        rows.sort()
    width = max(map(len, rows), default=2)
    text = io.StringIO()
    writer = csv.writer(text, quoting=csv.QUOTE_ALL, lineterminator="\n")
    writer.writerow(["source", "target", "latency_ms", "bandwidth_bps"][:width])
    writer.writerows(row + [""] * (width - len(row)) for row in rows)
    return text.getvalue()
