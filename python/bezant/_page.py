# SPDX-License-Identifier: Apache-2.0
"""The page that shows a run in a browser."""
from __future__ import annotations

import gc
import os
import signal
import socket
import sys
import uuid
import warnings
from collections.abc import Callable
from typing import NoReturn

from . import _core
from ._behaviour import Behaviour, Callbacks
from ._ledger import Roster
from ._setup import Request
from ._waiting import is_colab
from .errors import InputError, ResourceError

Repeats = Callable[[Callable[[float, int], None]], bool]
"""Simulates again, with this function for its progress, and returns whether the run is the same."""

_PAGES_MAX = 8
_FRAME = 'title="Bezant" style="width:100%;height:48em;border:0"'
_COLAB_NAME_ENDING = "-user-runtimes.internal"  # Colab's proxy sends the machine's internal name as the Host header
_open_pages: list[Page] = []


class Page:
    """A server of the page on this machine. It ends with `close`, with Python, or when eight newer ones are open."""

    def __init__(self, request: Request, behaviour: Behaviour, repeats: Repeats, port: int) -> None:
        self._lifeline, other_end = socket.socketpair()
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)  # the child uses nothing of other threads
            self._server = os.fork()  # so that it has the user's functions, which may not be picklable
        if self._server == 0:
            _serve(request, behaviour, repeats, port, other_end)
        other_end.close()
        _open_pages.append(self)
        try:
            self._port = self._read_port()
            self.url = f"http://127.0.0.1:{self._port}/"
            """Where a browser on this machine finds the page."""
        except BaseException:
            self.close()
            raise
        if len(_open_pages) > _PAGES_MAX:
            _open_pages[0].close()

    def _read_port(self) -> int:
        with self._lifeline.makefile(encoding="utf-8") as answers:
            kind, _, text = answers.readline().rstrip("\n").partition(" ")
        if kind == "port":
            return int(text)
        raise InputError(text) if kind == InputError.__name__ else ResourceError(text or "the server of the page did not start")

    def wait(self) -> None:
        """Blocks until Ctrl+C. A script needs this, because the page ends with it."""
        try:
            self._lifeline.recv(1)
        except KeyboardInterrupt:
            self.close()

    def close(self) -> None:
        """Ends the server."""
        if self not in _open_pages:
            return
        _open_pages.remove(self)
        self._lifeline.close()
        try:
            os.kill(self._server, signal.SIGKILL)
            os.waitpid(self._server, 0)
        except (ChildProcessError, ProcessLookupError):
            pass  # the program reaps its children itself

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


def _serve(request: Request, behaviour: Behaviour, repeats: Repeats, port: int, parent: socket.socket) -> NoReturn:
    def callbacks_of(settings: list[str], seed: int, names: list[str]) -> Callbacks | None:
        """Lessons and other scenarios of the page do without the user's functions."""
        is_same = all(setting in settings or setting.startswith("seed=") for setting in request.settings)
        return Callbacks(behaviour, seed, Roster(names)) if behaviour and is_same else None

    try:
        _leave_parent(parent.fileno())
        if behaviour and not _holds_in_child(repeats):
            raise InputError("the page cannot repeat this run: your functions now behave otherwise; simulate it again")
        _core.serve_page(request.load(), callbacks_of, port, _COLAB_NAME_ENDING if is_colab() else "", parent.fileno(),
                         lambda found: parent.sendall(b"port %d\n" % found))
    except Exception as error:
        parent.sendall(f"{type(error).__name__} {' '.join(str(error).splitlines())}\n".encode())
    finally:
        os._exit(0)


def _holds_in_child(repeats: Repeats) -> bool:
    """Asks in a process of its own, so that functions with a state keep it."""
    server = os.getpid()
    if child := os.fork():
        return os.waitpid(child, 0)[1] == 0
    is_same = False
    try:
        is_same = repeats(lambda *_: None if os.getppid() == server else os._exit(1))
    finally:
        os._exit(0 if is_same else 1)


def _leave_parent(kept: int) -> None:
    """Gives up its files, its output and its signals. The objects that own the files must never close them again."""
    gc.freeze()
    os.setsid()
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.closerange(3, kept)
    os.closerange(kept + 1, os.sysconf("SC_OPEN_MAX"))
    nowhere = os.open(os.devnull, os.O_RDWR)
    os.dup2(nowhere, 0)
    os.dup2(nowhere, 1)
    _inherited_streams.extend((sys.stdout, sys.stderr))
    sys.stdout = sys.stderr = open(1, "w", closefd=False)


_inherited_streams: list[object] = []
