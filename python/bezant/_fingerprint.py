# SPDX-License-Identifier: Apache-2.0
"""Tells whether functions are those with which a stored run was done."""
from __future__ import annotations

import functools
import hashlib
import os
import re
import sys
import sysconfig
import types
from collections.abc import Iterator
from typing import Any

_LIBRARIES = (*(sysconfig.get_path(name) for name in ("stdlib", "purelib", "platlib")), os.path.dirname(__file__), "<frozen")
_HOLDERS = {types.CellType: ("cell_contents",), types.MethodType: ("__func__", "__self__"), property: ("fget",),
            staticmethod: ("__func__",), classmethod: ("__func__",), functools.cached_property: ("func",),
            types.CodeType: ("co_code", "co_consts", "co_names", "co_varnames", "co_argcount", "co_kwonlyargcount")}


def fingerprint_of(value: object) -> str:
    """Returns a hash of functions: of their code, and of the values and the other functions that they name.

    The code of installed libraries counts only by its name. An object that hides its state counts only by its type.
    """
    hasher, waiting = hashlib.sha256(), [value]
    seen: dict[int, tuple[int, object]] = {}  # it keeps the objects alive, so that no other gets their id
    while waiting:
        item = waiting.pop()
        if item is None or type(item) in (str, int, float, bool, bytes):
            text = b"b" + item if isinstance(item, bytes) else repr(hex(item) if type(item) is int else item).encode()
        elif id(item) in seen:
            text = b"again %d" % seen[id(item)][0]
        else:
            try:
                parts = list(_parts_of(item))
            except Exception:
                parts = [type(item)]
            text = f"{type(item).__name__} {len(parts)}".encode()
            waiting += parts
            if type(item) not in (tuple, frozenset):  # whether equal ones are the same object is chance
                seen[id(item)] = len(seen), item
        hasher.update(b"%d %s" % (len(text), text))
    return hasher.hexdigest()


def _is_of_library(file: str) -> bool:
    return file.startswith(_LIBRARIES) or "-packages/" in file


def _is_library(module: str) -> bool:
    if module == "__main__":  # a notebook, though a library may have started it
        return False
    return module in sys.builtin_module_names or _is_of_library(getattr(sys.modules.get(module), "__file__", None) or "")


def _names_in(code: types.CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, types.CodeType):
            yield from _names_in(constant)


def _members_of(item: object) -> dict[str, object]:
    return {name: value for name, value in vars(item).items()
            if not name.startswith(("__", "_abc_")) or isinstance(value, types.FunctionType)}


def _parts_of(item: Any) -> Iterator[object]:
    if isinstance(item, types.ModuleType):
        yield item.__name__ if _is_library(item.__name__) else _members_of(item)
    elif isinstance(item, type):
        yield f"{item.__module__}.{item.__qualname__}" if _is_library(item.__module__) else (item.__bases__, _members_of(item))
    elif isinstance(item, types.FunctionType):
        yield from _parts_of_function(item)
    elif type(item) in _HOLDERS:
        yield from (getattr(item, name) for name in _HOLDERS[type(item)])
    elif type(item) in (list, tuple):
        yield from item
    elif type(item) in (dict, types.MappingProxyType):
        yield from item.items()
    elif type(item) in (set, frozenset):
        yield from sorted(item, key=lambda member: re.sub(" at 0x[0-9a-f]+", "", repr(member)))
    else:
        yield from _parts_of_object(item)


def _parts_of_function(function: types.FunctionType) -> Iterator[object]:
    yield from (function.__defaults__, function.__kwdefaults__, function.__closure__)
    if _is_of_library(function.__code__.co_filename):
        yield from (f"{function.__module__}.{function.__qualname__}", getattr(function, "__wrapped__", None))
        return
    yield from (function.__code__, vars(function))
    yield from (function.__globals__[name] for name in sorted(set(_names_in(function.__code__))) if name in function.__globals__)


def _parts_of_object(item: Any) -> Iterator[object]:
    """Yields what a pickle would hold, without what the object has only cached."""
    yield type(item)
    recipe = item.__reduce_ex__(4)
    if isinstance(recipe, str):
        yield from (recipe, getattr(item, "__wrapped__", None))
        return
    for part in recipe:
        if isinstance(part, Iterator):
            yield from part
        elif type(part) is dict:
            yield {name: value for name, value in part.items() if not str(name).endswith("_cache__")
                   and not isinstance(getattr(type(item), str(name), None), functools.cached_property)}
        else:
            yield part
