# SPDX-License-Identifier: Apache-2.0
"""What selfish mining earns in the long run, if messages take no time.

`share` is the miner's share of the hash rate. `gamma` is the share of the others that mines on its block in a tie.
"""
from __future__ import annotations

from . import _core
from ._values import miners_share_of, share_of
from ._waiting import in_background

__all__ = ["optimal_revenue", "selfish_revenue", "selfish_threshold"]


def selfish_revenue(share: float, gamma: float) -> float:
    """Returns the share of the main chain that the strategy of Eyal and Sirer (2014) earns."""
    return _core.selfish_revenue(miners_share_of(share), share_of("gamma", gamma))


def optimal_revenue(share: float, gamma: float) -> float:
    """Returns the share of the main chain that the best strategy earns. Up to a share of 0.46 it is right to a millionth."""
    return in_background(lambda: _core.optimal_revenue(miners_share_of(share), share_of("gamma", gamma)))


def selfish_threshold(gamma: float) -> float:
    """Returns the share of the hash rate from which the strategy of Eyal and Sirer earns more than that share."""
    return _core.selfish_threshold(share_of("gamma", gamma))
