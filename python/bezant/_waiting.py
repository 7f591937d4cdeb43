# SPDX-License-Identifier: Apache-2.0
"""Long work that shows its progress, and that Ctrl+C ends."""
from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from importlib import import_module
from typing import Any, TypeVar

Value = TypeVar("Value")

_BAR_AFTER_SECONDS = 1.0
_LOOK_EVERY_SECONDS = 0.05


def is_colab() -> bool:
    return "google.colab" in sys.modules


def is_notebook() -> bool:
    return "ipykernel" in sys.modules and hasattr(sys.stderr, "pub_thread") or is_colab()


class _NotebookLine:
    """A file for tqdm that replaces one output of a cell. Of standard error, an executed notebook would keep every line."""

    encoding = "utf-8"

    def __init__(self) -> None:
        self._output = import_module("IPython.display").display({"text/plain": ""}, raw=True, display_id=True)

    def write(self, text: str) -> None:
        if text:
            self._output.update({"text/plain": text.strip()}, raw=True)

    def flush(self) -> None:
        pass


class ProgressBar:
    """Appears after a second. If `is_wanted` is None, it does so only on a terminal and in a notebook."""

    def __init__(self, is_wanted: bool | None, title: str, unit: str = "") -> None:
        if is_wanted is None:
            is_wanted = is_notebook() or sys.stderr is not None and sys.stderr.isatty()
        self._due = time.monotonic() + _BAR_AFTER_SECONDS if is_wanted else float("inf")
        self._title, self._unit = title, unit
        self._bar: Any = None

    def show(self, done: float, total: float = 1) -> None:
        if time.monotonic() < self._due or total == 0:
            return
        if self._bar is None:
            from tqdm import tqdm

            form = None if self._unit else "{l_bar}{bar}| {elapsed}<{remaining}"
            place: dict[str, Any] = {"file": _NotebookLine(), "position": 0} if is_notebook() else {}
            self._bar = tqdm(desc=self._title, total=total, initial=done, unit=self._unit, bar_format=form, leave=False,
                             miniters=0, smoothing=0, **place)  # a smoothed rate would count a look without progress as no time
        self._bar.total = total
        self._bar.update(done - self._bar.n)

    def __enter__(self) -> ProgressBar:
        return self

    def __exit__(self, *_: object) -> None:
        if self._bar is not None:
            self._bar.close()


def in_background(work: Callable[[], Value], look: Callable[[], None] = lambda: None,
                  stop: Callable[[], None] | None = None) -> Value:
    """Does work that handles no signals on another thread, so that this one can. Calls `look` some times a second.

    After an exception here, it calls `stop` and waits a moment for the work's end. Without `stop` the work ends by itself.
    """
    if threading.current_thread() is not threading.main_thread() and stop is None:
        return work()
    result: Future[Value] = Future()
    is_done = threading.Event()

    def do() -> None:
        try:
            result.set_result(work())
        except BaseException as error:
            result.set_exception(error)
        is_done.set()

    try:
        threading.Thread(target=do, name="bezant").start()
        while not is_done.wait(_LOOK_EVERY_SECONDS):
            look()
    except BaseException:
        if stop is not None:
            stop()
            is_done.wait(0.8)
        raise
    return result.result()
