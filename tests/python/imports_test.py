# SPDX-License-Identifier: Apache-2.0
"""The modules of the package can be read in an order in which each needs only earlier ones."""
import ast
import graphlib
import unittest
from importlib.util import resolve_name
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[2] / "python" / "bezant"
MODULES = {file.stem for file in PACKAGE.glob("*.py*")}


def imported_names(file):
    """Yields the full name of all that a file imports, also in functions and under TYPE_CHECKING."""
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), "bezant")
            yield from (f"{source}.{alias.name}" for alias in node.names)


def imported_modules(file):
    for name in imported_names(file):
        package, *rest = name.split(".")
        if package == "bezant":
            yield rest[0] if rest and rest[0] in MODULES else "__init__"


class Imports(unittest.TestCase):
    def test_the_imports_have_no_cycle(self):
        # _core.pyi is left out: it imports the types of the callbacks that the compiled module is given.
        imports = {file.stem: set(imported_modules(file)) for file in PACKAGE.glob("*.py")}
        self.assertIn("errors", imports["__init__"])
        try:
            graphlib.TopologicalSorter(imports).prepare()
        except graphlib.CycleError as error:
            self.fail(" imports ".join(reversed(error.args[1])))
