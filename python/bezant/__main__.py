# SPDX-License-Identifier: Apache-2.0
"""The command `bezant`, also as `python -m bezant`: starts the program that lies in this package."""
import os
import signal
import subprocess
import sys
from pathlib import Path


def main() -> None:
    words = [str(Path(__file__).with_name("bezant.exe" if sys.platform == "win32" else "bezant")), *sys.argv[1:]]
    if sys.platform == "win32":
        # The program gets Ctrl+C from the console, and ends by itself. Its libraries need Python's vcruntime140.dll.
        signal.signal(signal.SIGINT, lambda *_: None)
        path = os.pathsep.join([os.environ.get("PATH", ""), sys.base_prefix])
        sys.exit(subprocess.call(words, env={**os.environ, "PATH": path}))
    else:
        for ignored_by_python in (signal.SIGPIPE, signal.SIGXFSZ):
            signal.signal(ignored_by_python, signal.SIG_DFL)
        os.execv(words[0], words)


if __name__ == "__main__":
    main()
