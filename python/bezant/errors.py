# SPDX-License-Identifier: Apache-2.0
"""Bezant's exceptions and warnings."""
from __future__ import annotations

import inspect
import warnings
from typing import Any


class Error(Exception):
    """The base of Bezant's exceptions."""


class InputError(Error, ValueError):
    """An argument, a file or the answer of a function is wrong. The message says where, and what to do."""


class ResourceError(Error, OSError):
    """A disk, a port or another process has failed. A later attempt may succeed."""


class RunError(Error):
    """A run has failed a check: for example, its participants were permanently partitioned."""

    run: Any = None
    """A bezant.Run with what happened until then; None if the run was not brought to an end."""


class InternalError(Error):
    """A bug of Bezant. It has ended one run."""


class BezantWarning(UserWarning):
    """A setting changes nothing or may not mean what was meant, or a run was not as it was asked for."""


def warn(*messages: str) -> None:
    """Gives each warning as one of the first caller outside this package."""
    level, frame = 1, inspect.currentframe()
    while frame is not None and frame.f_globals.get("__package__") == __package__:
        level, frame = level + 1, frame.f_back
    for message in messages:
        warnings.warn(message, BezantWarning, stacklevel=level)
