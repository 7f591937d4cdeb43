# SPDX-License-Identifier: Apache-2.0
"""The command `bezant`, also as `python -m bezant`: starts the program that lies in this package."""
import ctypes
import os
import signal
import struct
import subprocess
import sys
from pathlib import Path

if sys.platform == "win32":
    def _end_with_this_process(child: int) -> None:
        """Otherwise a payment would go on after its command was killed. A browser that the child opens stays."""
        kill_on_close, silent_breakaway, extended_limits, may_limit_and_end = 0x2000, 0x1000, 9, 0x101
        kernel = ctypes.WinDLL("kernel32")
        job = ctypes.c_void_p(kernel.CreateJobObjectW(None, None))
        limits = struct.pack("16xI124x", kill_on_close | silent_breakaway)  # JOBOBJECT_EXTENDED_LIMIT_INFORMATION
        kernel.SetInformationJobObject(job, extended_limits, limits, len(limits))
        kernel.AssignProcessToJobObject(job, ctypes.c_void_p(kernel.OpenProcess(may_limit_and_end, False, child)))


def main() -> None:
    words = [str(Path(__file__).with_name("bezant.exe" if sys.platform == "win32" else "bezant")), *sys.argv[1:]]
    if sys.platform == "win32":
        # The program gets Ctrl+C from the console, and ends by itself. Its libraries need Python's vcruntime140.dll.
        signal.signal(signal.SIGINT, lambda *_: None)
        path = os.pathsep.join([os.environ.get("PATH", ""), sys.base_prefix])
        child = subprocess.Popen(words, env={**os.environ, "PATH": path})
        _end_with_this_process(child.pid)
        sys.exit(child.wait())
    else:
        for ignored_by_python in (signal.SIGPIPE, signal.SIGXFSZ):
            signal.signal(ignored_by_python, signal.SIG_DFL)
        os.execv(words[0], words)


if __name__ == "__main__":
    main()
