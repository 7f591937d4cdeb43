# SPDX-License-Identifier: Apache-2.0
"""Copies a user's functions, with all that they name, for another process."""
import io
import os
import site
import sys
import threading
from contextlib import ExitStack
from pathlib import Path
from types import ModuleType
from typing import Any

import cloudpickle


def _new_lock() -> object:
    return threading.Lock()


class _Copier(cloudpickle.CloudPickler):  # type: ignore[misc]
    """The copy gets locks of its own, and writes to no file of the original."""

    def reducer_override(self, value: object) -> Any:
        if isinstance(value, type(threading.Lock())):
            return _new_lock, ()
        if isinstance(value, type(threading.RLock())):
            return threading.RLock, ()
        if isinstance(value, (io.TextIOWrapper, io.BufferedWriter)) and (value.closed or value.writable()):
            return open, (os.devnull, "w", -1, "utf-8") if isinstance(value, io.TextIOWrapper) else (os.devnull, "wb")
        return super().reducer_override(value)


def _own_modules() -> list[ModuleType]:
    """Returns the imported modules that are not installed."""
    installed = (sys.prefix, sys.base_prefix, site.getusersitepackages(), os.path.dirname(__file__))
    files = [(module, getattr(module, "__dict__", {}).get("__file__") or "") for module in list(sys.modules.values())]
    return [module for module, file in files
            if file.endswith(".py") and module.__name__ in sys.modules and not any(map(Path(file).is_relative_to, installed))]


def copy_of(value: object, with_modules: bool) -> bytes:
    """With modules, those of the user travel as they are now. Otherwise the other process imports them anew."""
    with ExitStack() as stack:
        for module in _own_modules() if with_modules else []:
            if module.__name__ not in cloudpickle.list_registry_pickle_by_value():
                cloudpickle.register_pickle_by_value(module)
                stack.callback(cloudpickle.unregister_pickle_by_value, module)
        file = io.BytesIO()
        _Copier(file).dump(value)
    return file.getvalue()
