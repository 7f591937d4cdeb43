# SPDX-License-Identifier: Apache-2.0
"""The page that shows a run in a browser."""
from __future__ import annotations

import atexit
import io
import json
import os
import pickle
import sys
import time
import uuid
from collections.abc import Callable

from . import _core
from ._behaviour import Behaviour, Callbacks
from ._ledger import Roster
from ._setup import Request
from ._waiting import is_colab
from .errors import InputError, warn

Repeats = Callable[[Request, Behaviour], bool]
"""Simulates again, and returns whether the run is the same."""

_PAGES_MAX = 8
_FRAME = 'title="Bezant" style="width:100%;height:48em;border:0"'
_COLAB_NAME_ENDING = "-user-runtimes.internal"  # Colab's proxy sends the machine's internal name as the Host header
_WORKER = "import sys; sys.path[:] = sys.argv[1:]; from bezant import _core, _page; _core.work_for_page(_page._unpack)"
_open_pages: list[Page] = []
_unpicklers: list[pickle.Unpickler] = []  # they keep the copies alive, whose `__del__` might delete the original's files


class Page:
    """A server of the page on this machine. It ends with `close`, with Python, or when eight newer ones are open."""

    def __init__(self, request: Request, behaviour: Behaviour, repeats: Repeats, port: int) -> None:
        setup = request.load()
        folders = [os.path.abspath(folder) for folder in sys.path]
        command = [os.fsencode(word) for word in (sys.executable, "-c", _WORKER, *folders)]
        functions = b""
        if behaviour:
            for with_modules in (False, True):
                trial, _ = _pack((request, behaviour, repeats), with_modules)
                if not (failure := _core.try_page_worker(setup, command, trial)):
                    break
            if failure:
                raise InputError(f"the page cannot repeat this run: {json.loads(failure)['what']}")
            functions, left_out = _pack((request, behaviour, None), with_modules)
            warn(*(f"the page runs your functions without their {kind}; this run stays the same, "
                   "but if they decide by it, another seed or action may show a wrong one" for kind in sorted(left_out)))
        self._server = _core.PageServer(setup, command, functions, port, _COLAB_NAME_ENDING if is_colab() else "")
        self._process = os.getpid()
        self._port = self._server.port()
        self.url = f"http://127.0.0.1:{self._port}/"
        """Where a browser on this machine finds the page."""
        _open_pages.append(self)
        atexit.register(self.close)
        if len(_open_pages) > _PAGES_MAX:
            _open_pages[0].close()

    def wait(self) -> None:
        """Blocks until Ctrl+C. A script needs this, because the page ends with it."""
        try:
            while self in _open_pages:
                time.sleep(0.2)  # on Windows, Ctrl+C does not interrupt the wait for a lock
        except KeyboardInterrupt:
            self.close()

    def close(self) -> None:
        """Ends the server."""
        if self not in _open_pages:
            return
        _open_pages.remove(self)
        if self._process == os.getpid():  # a fork does not have the server's thread
            self._server.close()

    def __enter__(self) -> Page:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __repr__(self) -> str:
        return f"<Bezant shows the run at {self.url}>"

    def _repr_html_(self) -> str:
        if is_colab():
            name = f"bezant-{uuid.uuid4().hex}"
            return (f'<iframe id="{name}" {_FRAME}></iframe><script>google.colab.kernel.proxyPort({self._port}, {{cache: false}})'
                    f'.then(url => {{ document.getElementById("{name}").src = url; }})</script>')
        return (f'<iframe src="{self.url}" {_FRAME}></iframe>'
                f'<p><a href="{self.url}" target="_blank">Open the page in a tab of its own</a></p>')


def _pack(parts: tuple[Request, Behaviour, Repeats | None], with_modules: bool) -> tuple[bytes, set[str]]:
    from ._copying import copy_of

    try:
        return copy_of(parts, with_modules)
    except Exception as error:
        raise InputError(f"the page cannot copy your functions to another process: {error}; "
                         "let them name only plain data") from error


def _unpack(functions: bytes) -> Callable[[list[str], int, list[str]], Callbacks | None]:
    """Is called in the process of a run. If `repeats` was packed, it only tests the functions."""
    if not functions:
        return lambda *_: None
    _unpicklers.append(pickle.Unpickler(io.BytesIO(functions)))
    try:
        request, behaviour, repeats = _unpicklers[-1].load()
    except Exception as error:
        raise InputError(f"another process cannot load your functions: {error!r}; define them in your script") from error
    if repeats is not None:
        _check(request, behaviour, repeats)
        return lambda *_: None

    def callbacks_of(settings: list[str], seed: int, names: list[str]) -> Callbacks | None:
        """Lessons and other scenarios of the page do without the user's functions."""
        is_same = all(setting in settings or setting.startswith("seed=") for setting in request.settings)
        return Callbacks(behaviour, seed, Roster(names)) if is_same else None

    return callbacks_of


def _check(request: Request, behaviour: Behaviour, repeats: Repeats) -> None:
    try:
        is_same = repeats(request, behaviour)
    except Exception as error:
        raise InputError(f"your functions now behave otherwise, and raise {error!r}; simulate it again") from error
    if not is_same:
        raise InputError("your functions now behave otherwise; simulate it again")
