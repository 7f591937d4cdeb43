# SPDX-License-Identifier: Apache-2.0
"""Bezant's simulator of a cryptocurrency: run it, sweep it, and give it behaviour of your own.

    >>> run = bezant.simulate("classroom", seed=7)
    >>> run.summary["agreement"]["tips"]
    1

docs/python.md is the manual.
"""
from importlib.util import find_spec as _find_spec

from . import _core, theory
from ._behaviour import Action, Fork, Race
from ._ledger import Block, Participant, verify
from ._page import Page
from ._run import Run, simulate
from ._sweep import sweep
from ._values import UNITS_PER_BZT
from ._world import World
from ._world_control import WorldControl
from .errors import BezantWarning, Error, InputError, InternalError, ResourceError, RunError

__version__: str = _core.version
__all__ = [
    "Action", "BezantWarning", "Block", "Error", "Fork", "InputError", "InternalError", "Page", "Participant", "Race",
    "ResourceError", "Run", "RunError", "UNITS_PER_BZT", "World", "WorldControl", "simulate", "sweep", "theory", "verify",
]

if _find_spec("gymnasium") is not None:
    import gymnasium as _gymnasium

    _gymnasium.register("bezant/Mining-v0", entry_point="bezant.mining:MiningEnv")
