# SPDX-License-Identifier: Apache-2.0
"""Changes the solution for Python by replacements of text, and lets the lab test it."""
import json
import os
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.program import CHECK_FAILED, GOOD, SOURCE, bezant  # noqa: E402

SOLUTIONS = SOURCE / "lab/solutions"
# The step `lab` of ./check sets BEZANT_LAB_LONG. BEZANT_SEEDS is the percentage of its usual number of seeds.
IS_LONG = bool(os.environ.get("BEZANT_LAB_LONG"))


def seeds(usual):
    """Returns the seeds of a long run, which usually has this many. Any other run has one seed."""
    count = usual * int(os.environ.get("BEZANT_SEEDS", 100)) // 100 if IS_LONG else 1
    return range(1, max(count, 1) + 1)


def two_at_a_time(function, items):
    with ThreadPoolExecutor(2) as pool:
        return list(pool.map(function, items))


def changed(changes, file=SOLUTIONS / "node.py"):
    """Returns the solution's text after these replacements, each a pair of old and new text."""
    text = file.read_text()
    for old, new in changes:
        if text.count(old) != 1:
            raise ValueError(f"{file.name} must have this text once, but has it {text.count(old)} times: {old}")
        text = text.replace(old, new)
    return text


def init(folder, language):
    result = bezant("lab", "init", folder, "--language", language)
    assert result.returncode == GOOD, result.stderr
    return folder


def python_node(folder, changes=()):
    """Writes the starter with the changed solution into a new folder, and returns the node's command."""
    (init(folder, "python") / "node.py").write_text(changed(changes))
    return [sys.executable, folder / "node.py"]


def wrong_node(folder, source):
    """Writes a node with quick signatures into a new folder, and returns its command."""
    (init(folder, "python") / "node.py").write_text(source)
    shutil.copy(Path(__file__).with_name("quick_ed25519.py"), folder / "ed25519.py")
    return [sys.executable, "-S", folder / "node.py"]


def failing_stage(command, seed, likely=1):
    """Returns one of the stages 1 to 6 that the node fails, or None. It begins with the likely one."""
    order = [*range(likely, 7), *range(1, likely)]
    return next((stage for stage in order if stages_of(command, seed, "--stage", stage)[0]["status"] == "failed"), None)


def stages_of(command, seed, *flags):
    """Runs `bezant lab test`, and returns the JSON of each stage that it has run."""
    result = bezant("lab", "test", "--json", "--seed", seed, *flags, "--", *command)
    assert result.returncode in (GOOD, CHECK_FAILED), result.stdout + result.stderr
    return json.loads(result.stdout)["stages"]
