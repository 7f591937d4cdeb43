# SPDX-License-Identifier: Apache-2.0
"""Copies a user's functions, with all that they name, for another process."""
import functools
import io
import os
import shelve
import site
import sys
import tempfile
import threading
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any, NoReturn

import cloudpickle

_ITEMS_MAX = 1_000_000
_DBM_MODULES = ("dbm.dumb", "dbm.sqlite3", "_dbm", "_gdbm")


def _new_lock() -> object:
    return threading.Lock()


def _new_cache(function: Callable[..., object], parameters: dict[str, Any]) -> object:
    return functools.lru_cache(**parameters)(function)


class _Placeholder:
    """Replaces what cannot be copied, such as a connection. It ignores writes, and raises if it is used as a value."""

    def __init__(self, kind: str) -> None:
        self._kind = kind
        self._items = 0

    def _ignore(self, *_: object, **__: object) -> "_Placeholder":
        return self

    def _refuse(self, *_: object) -> NoReturn:
        raise TypeError(f"a {self._kind} cannot be copied for the page, so read its values into a list first")

    def __next__(self) -> "_Placeholder":
        """A function may pass items on to a log. One that waits for the last item must not wait for ever."""
        self._items += 1
        if self._items > _ITEMS_MAX:
            self._refuse()
        return self

    def __format__(self, _: str) -> str:
        return self._kind

    def __exit__(self, *_: object) -> None:
        pass

    def __getattr__(self, name: str) -> "_Placeholder":
        if name.startswith(("fetch", "read", "recv")):
            self._refuse()
        return self

    __hash__ = object.__hash__
    __call__ = __enter__ = __setitem__ = __delitem__ = _ignore
    __add__ = __radd__ = __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = __mod__ = _refuse
    __bool__ = __eq__ = __lt__ = __le__ = __gt__ = __ge__ = __index__ = __iter__ = __getitem__ = __len__ = _refuse


class _Copier(cloudpickle.CloudPickler):  # type: ignore[misc]
    """The copy gets locks of its own, and writes to no file or connection of the original."""

    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file)
        self.left_out: set[str] = set()

    def _leave_out(self, value: object) -> object:
        kind = "dbm database" if type(value).__module__ in _DBM_MODULES else type(value).__name__
        self.left_out.add(kind)
        return _Placeholder, (kind,)

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, type(threading.Lock())):
            return _new_lock, ()
        if isinstance(value, type(threading.RLock())):
            return threading.RLock, ()
        if isinstance(value, (io.TextIOWrapper, io.BufferedWriter)) and (value.closed or value.writable()):
            return open, (os.devnull, "w", -1, "utf-8") if isinstance(value, io.TextIOWrapper) else (os.devnull, "wb")
        if isinstance(value, tempfile._TemporaryFileWrapper):
            return _Placeholder, (type(value).__name__,)
        if isinstance(value, shelve.Shelf) or type(value).__module__ in _DBM_MODULES:  # its copy would open the same file
            return self._leave_out(value)
        if (bar := getattr(sys.modules.get("tqdm"), "tqdm", None)) and isinstance(value, bar):
            return functools.partial(bar, disable=True, total=value.total, initial=value.n), ()
        if type(value) is functools._lru_cache_wrapper and value.__module__ == "__main__":
            return _new_cache, (value.__wrapped__, vars(value)["cache_parameters"]())
        if isinstance(value, (type, FunctionType)) or type(value) in self.dispatch_table:
            return super().reducer_override(value)
        try:
            return value.__reduce_ex__(self.proto)
        except (TypeError, RuntimeError):  # the queues of multiprocessing raise the second
            return self._leave_out(value)


def _own_modules() -> list[ModuleType]:
    """Returns the imported modules that are not installed."""
    installed = (sys.prefix, sys.base_prefix, site.getusersitepackages(), os.path.dirname(__file__), *cloudpickle.__path__)
    files = [(module, getattr(module, "__dict__", {}).get("__file__") or "") for module in list(sys.modules.values())]
    return [module for module, file in files
            if file.endswith(".py") and module.__name__ in sys.modules and not any(map(Path(file).is_relative_to, installed))]


def copy_of(value: object, with_modules: bool) -> tuple[bytes, set[str]]:
    """Returns the copy, and the names of the types that could not be copied.

    With modules, those of the user travel as they are now. Otherwise the other process imports them anew.
    """
    with ExitStack() as stack:
        for module in _own_modules() if with_modules else []:
            if module.__name__ not in cloudpickle.list_registry_pickle_by_value():
                cloudpickle.register_pickle_by_value(module)
                stack.callback(cloudpickle.unregister_pickle_by_value, module)
        file = io.BytesIO()
        copier = _Copier(file)
        copier.dump(value)
    return file.getvalue(), copier.left_out
