# SPDX-License-Identifier: Apache-2.0
"""Runs copies of node.py in one interpreter, as if each were a process.

A copy cannot wait for its input, because the judge runs in the same thread. So its call of plumbing.run leaves node.py, and each
event is then a call of plumbing's answerer.
"""
from __future__ import annotations

import ast
import io
import json
import os
import signal
import sys
import traceback
from functools import cache
from pathlib import Path
from types import CodeType, FrameType, ModuleType
from typing import Callable, NoReturn, TextIO

FILES = {"ed25519": "ed25519.py", "plumbing": "plumbing.py", "__main__": "node.py"}
CONSOLE = "your lines"


class Waiting(BaseException):
    """The node has called plumbing.run."""


class Stopped(BaseException):
    """The node's time is over."""


class NoInput(io.TextIOBase):
    def read(self, size: int | None = -1) -> NoReturn:
        raise OSError("the page has no standard input; end node.py with plumbing.run(Node), as the starter does")

    def readline(self, size: int | None = -1) -> NoReturn:
        self.read()


@cache
def code_of(file: str) -> CodeType:
    code: CodeType = compile(Path(file).read_bytes(), file, "exec", dont_inherit=True)
    return code


def spot_of(error: BaseException) -> dict[str, object] | None:
    """Returns the innermost line of node.py that has led to the error."""
    lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == "node.py"]
    message = str(error)
    if isinstance(error, SyntaxError) and error.filename == "node.py":
        lines, message = [error.lineno or 1], error.msg
    if type(error).__name__ == "MissingReturn" and getattr(error, "line"):  # each copy has a class of its own
        lines = [getattr(error, "line")]
    return {"line": lines[-1] or 1, "message": f"{type(error).__name__}: {message[:300]}".rstrip(": ")} if lines else None


def raise_stopped(frame: FrameType | None, event: str = "line", _argument: object = None) -> None:
    """Raises Stopped if the node runs. Tracing raises it again in an `except` that has caught it."""
    if event != "line":
        return
    for outer, _ in traceback.walk_stack(frame):
        if outer.f_code.co_filename in ("node.py", CONSOLE):
            outer.f_trace = raise_stopped
            sys.settrace(lambda *_: None)
    if sys.gettrace():
        raise Stopped("your node was here when its time was over")


class Copy:
    def __init__(self) -> None:
        self.modules = {name: ModuleType(name) for name in FILES}
        self.output = open(1, "w", buffering=8192, encoding="utf-8", closefd=False)
        self.log = open(2, "w", buffering=1, encoding="utf-8", errors="backslashreplace", closefd=False)
        self.streams: tuple[TextIO, TextIO] = self.output, self.log
        self.answer_line: Callable[[str], str] | None = None

    def __call__(self, line: str) -> str:
        """Lets the node answer on standard output. Returns JSON: an End of lab_messages.hpp, or null if the node goes on."""
        sys.modules.update(self.modules)
        sys.stdout, sys.stderr = self.streams
        try:
            self.answer(line)
            return "null"
        except BaseException as error:
            sys.settrace(None)
            return json.dumps({**self.end(error), "spot": spot_of(error)})
        finally:
            self.streams = sys.stdout, sys.stderr

    def answer(self, line: str) -> None:
        if not self.answer_line:
            self.load()
        print((self.answer_line or sys.exit(0))(line), flush=True)

    def load(self) -> None:
        vars(sys)["stdin"] = NoInput()
        vars(sys)["breakpointhook"] = lambda: print("The page has no debugger; use plumbing.log.", file=sys.stderr)
        try:
            for name, module in self.modules.items():
                module.__file__ = FILES[name]
                exec(code_of(FILES[name]), vars(module))
                vars(self.modules["plumbing"])["run"] = self.run
        except Waiting:
            pass

    def run(self, make_node: object) -> NoReturn:
        self.answer_line = self.modules["plumbing"].answerer(make_node)
        raise Waiting

    def end(self, error: BaseException) -> dict[str, object]:
        """Does what Python does when an exception ends a program. A program that is stopped flushes nothing."""
        if isinstance(error, Stopped):
            for stream in (self.output, self.log):
                getattr(stream.buffer, "raw").close()
            return {"kind": "stopped"}
        self.output.close()
        self.log.close()
        if not isinstance(error, SystemExit):
            trace = error.__traceback__
            while trace and trace.tb_frame.f_globals is globals():
                trace = trace.tb_next
            text = "".join(traceback.format_exception(type(error), error, trace))
        elif error.code is None or isinstance(error.code, int):
            return {"kind": "exit", "code": (error.code or 0) % 256}
        else:
            text = f"{error.code}\n"
        os.write(2, text.encode(errors="backslashreplace"))
        return {"kind": "exit", "code": 1}


class Console(Copy):
    """Runs a student's lines after node.py. All that they print, and the value of each expression, goes to the log."""

    def answer(self, line: str) -> None:
        sys.stdout = sys.stderr
        self.load()
        code = compile(ast.Interactive(ast.parse(line, CONSOLE).body), CONSOLE, "single", dont_inherit=True)
        exec(code, vars(self.modules["__main__"]))
        self.log.flush()


sys.argv = ["node.py"]
vars(os)["_exit"] = sys.exit  # it would end all copies
signal.signal(signal.SIGINT, lambda _, frame: raise_stopped(frame))
