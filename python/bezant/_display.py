# SPDX-License-Identifier: Apache-2.0
"""A run as a notebook shows it."""
from __future__ import annotations

import base64
from collections.abc import Iterator
from html import escape
from typing import Any


def _population(times: dict[str, Any], samples: str, censored: str = "unconfirmed") -> str:
    """The pickled results of some releases have only the samples."""
    others = {f"{censored} at the end": times.get("censored")}
    others |= {f"left out as {reason}": count for reason, count in times.get("left_out", {}).items()}
    return ", ".join([f"{times['samples']:,} {samples}", *(f"{count:,} {what}" for what, count in others.items() if count)])


def _median(waits: dict[str, Any], samples: str, censored: str) -> str:
    bound = "more than " if waits.get("more_than", {}).get("p50_seconds") else ""
    return f"{bound}{waits['p50_seconds']:,.1f} s ({_population(waits, samples, censored)})"


def _key_figures(summary: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """A run that has failed, or only relays blocks, lacks some of them."""
    yield "participants", f"{summary['participants']:,}"
    yield "simulated time", f"{summary['virtual_seconds']:,.1f} s"
    if summary.get("failure"):
        yield "failed", f"{summary['failure']['check']}: {summary['failure']['detail']}"
        return
    yield "blocks", f"{summary['blocks']['main_chain']:,} on the main chain, {summary['blocks']['stale']:,} stale"
    spread, waits, finality = summary["propagation"], summary.get("confirmation") or {}, summary.get("finality") or {}
    if spread["p50_ms"] is not None:
        yield "a block reaches half of them", f"after {spread['p50_ms']:,.0f} ms ({_population(spread, 'arrivals')})"
    if waits.get("p50_seconds") is not None:
        yield "median time to confirmation", _median(waits, "confirmed", "unconfirmed")
    if finality.get("samples") and finality["p50_seconds"] is not None:
        yield "median time to finality", _median(finality, "final", "not final")
    if "transactions" in summary:
        yield "payments", f"{summary['transactions']['confirmed']:,} of {summary['transactions']['created']:,} confirmed"
        yield "ledger", "balanced, to the last unit" if summary["ledger"]["balanced"] else "not balanced"
    if summary.get("attack"):
        yield "attack", f"{summary['attack']['name']}, {'succeeded' if summary['attack']['succeeded'] else 'failed'}"
    yield "digest", summary["digest"]


def html_of(summary: dict[str, Any], story: str, charts: dict[str, tuple[str, str]]) -> str:
    """The charts are images, so that their styles and those of the notebook do not meet."""
    left = 'style="text-align:left"'
    rows = "".join(f"<tr><th {left}>{escape(name)}</th><td {left}>{escape(value)}</td></tr>"
                   for name, value in _key_figures(summary))
    figures = "".join(
        f'<figure style="margin:0;width:26em;max-width:100%"><img style="width:100%;background:white" alt="{escape(name)}" '
        f'src="data:image/svg+xml;base64,{base64.b64encode(svg.encode()).decode()}">'
        f"<figcaption><small>{escape(caption)}</small></figcaption></figure>" for name, (caption, svg) in charts.items())
    return (f"<div><p><strong>{escape(summary['scenario'] or 'A run')}</strong>, seed {summary['seed']}</p>"
            f'<table style="margin-left:0">{rows}</table><p style="max-width:54em">{escape(story)}</p>'
            f'<div style="display:flex;flex-wrap:wrap;gap:1em">{figures}</div></div>')
