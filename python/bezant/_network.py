# SPDX-License-Identifier: Apache-2.0
"""Networks of Python as the files that Bezant reads."""
from __future__ import annotations

import csv
import io
import math
import os
import sys
from collections import Counter
from collections.abc import Mapping, Set
from typing import Any

from ._matrix import graphml_of_frame, graphml_of_matrix, is_matrix
from ._values import encodable, is_list, is_number, is_truth, text_of, without_noise, wrong
from .errors import InputError, warn

FILE_IN_MEMORY = "network"


def network_of(network: Any) -> tuple[str, dict[str, bytes]]:
    """Returns the value of the flag --topology, and the file that it names if that exists only in memory."""
    if isinstance(network, (str, os.PathLike)):
        name = encodable("network", os.fsdecode(network))
        return os.path.abspath(name) if isinstance(network, os.PathLike) else name, {}
    return FILE_IN_MEMORY, {FILE_IN_MEMORY: encodable("network", _file_of(network)).encode()}


def _file_of(network: Any) -> str:
    if _is_instance(network, "networkx", "Graph"):
        return _graphml_of(network)
    if _is_instance(network, "pandas", "DataFrame"):
        return graphml_of_frame(network) or _csv_of(network)
    if not is_list(network) and not isinstance(network, Set):
        raise wrong("network", network, "give a graph of NetworkX, a table or list of links, a matrix of latencies, a file, "
                    'or a generator like "ring"')
    rows = list(network.A if _is_instance(network, "numpy", "matrix") else network)
    if type(network).__module__ == "networkx.classes.reportviews":
        has_keys = "Multi" in type(network).__name__ and bool(network.keys)
        return _edge_list_of([row[:2] + row[3:] for row in rows] if has_keys else rows)
    if isinstance(network, (set, frozenset)):
        rows.sort(key=_texts_of)
    elif is_matrix(rows):
        return graphml_of_matrix(rows, [str(number) for number in range(len(rows))])
    _refuse_keys(rows)
    return _edge_list_of(rows)


def _is_instance(value: object, module: str, name: str) -> bool:
    """Imports nothing: whoever has such an object has imported its module."""
    return module in sys.modules and isinstance(value, getattr(sys.modules[module], name))


def _graphml_of(graph: Any) -> str:
    import networkx

    if len({str(node) for node in graph}) < len(graph):
        raise wrong("network", graph, "two of its nodes have the same text, such as 1 and '1'; rename one")
    plain = networkx.MultiDiGraph() if graph.is_directed() else networkx.MultiGraph()
    # An undirected link has no first end. An export has bandwidth_back_bps from the higher number to the lower.
    numbers = list(map(str, range(len(graph))))
    if set(map(str, graph)) == set(numbers):
        plain.add_nodes_from(numbers)
    # read_graphml keeps the defaults of a file apart.
    of_nodes, of_edges = (_plain(graph.graph.get(f"{kind}_default", {})) for kind in ("node", "edge"))
    plain.add_nodes_from((str(node), of_nodes | _plain(data)) for node, data in graph.nodes(data=True))
    plain.add_edges_from((str(one), str(other), of_edges | _plain(data)) for one, other, data in graph.edges(data=True))
    return "\n".join(networkx.generate_graphml(plain))


def _plain(attributes: dict[Any, Any]) -> dict[str, float | str]:
    """GraphML has only numbers and texts, and one type for each attribute."""
    texts = ("name", "label", "region")
    return {str(name): float(value) if (is_number(value) or is_truth(value)) and name not in texts else text_of(value)
            for name, value in attributes.items() if value is not None and not (is_number(value) and math.isnan(value))}


def _csv_of(frame: Any) -> str:
    has_titles = all(isinstance(title, str) for title in frame.columns)
    if not has_titles and frame.shape[1] in (3, 4):
        _refuse_keys(list(frame.itertuples(index=False, name=None)))
    frame = frame.apply(lambda column: column.map(text_of, na_action="ignore") if column.dtype.kind == "m" else column)
    return str(frame.to_csv(index=False, header=has_titles))


def _refuse_keys(links: list[Any]) -> None:
    """Refuses links whose third values count the links of each pair from 0, as the keys in `list(multigraph.edges)` do.

    Without parallel links all keys are 0, which may be latencies. That gives a warning.
    """
    counts: Counter[tuple[str, ...]] = Counter()
    keys = []
    for link in links:
        texts = _texts_of(link)
        if len(texts) < 3:
            return
        pair = tuple(texts[:2])
        keys.append((pair, texts[2]))
        counts[pair] += 1
    if keys and sorted(keys) == sorted((pair, str(key)) for pair, count in counts.items() for key in range(count)):
        advice = "look like the keys of a MultiGraph; give the graph itself, or 0.0 for a latency of 0"
        if max(counts.values()) > 1:
            raise wrong("the first link of network", links[0], f"the third values {advice}")
        warn(f"all links of network have the latency 0, but their third values {advice}")


def _texts_of(link: Any) -> list[str]:
    """An array with latencies has floats as ends, too."""
    if not is_list(link) or not hasattr(link, "__len__") or not 2 <= len(link) <= 4:
        raise wrong("a link of network", link, "give its two ends, and perhaps its latency in ms and its bandwidth in bit/s; "
                    "or give a square matrix")
    if any(isinstance(field, Mapping) for field in link):
        raise wrong("a link of network", link, "give the graph itself, or the link's two ends and its latency in ms")
    return [text_of(without_noise(field) if place < 2 else field) for place, field in enumerate(link)]


def _edge_list_of(links: list[Any]) -> str:
    if not links:
        raise InputError("network has no links; give at least one")
    rows = [_texts_of(link) for link in links]
    width = max(map(len, rows))
    text = io.StringIO()
    writer = csv.writer(text, quoting=csv.QUOTE_ALL, lineterminator="\n")
    writer.writerow(["source", "target", "latency_ms", "bandwidth_bps"][:width])
    writer.writerows(row + [""] * (width - len(row)) for row in rows)
    return text.getvalue()
