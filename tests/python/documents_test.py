# SPDX-License-Identifier: Apache-2.0
"""The code in documents and notebooks runs."""
import inspect
import io
import json
import os
import re
import sys
import warnings
from contextlib import redirect_stdout
from importlib.util import find_spec
from unittest import mock

import bezant
from common import ROOT, SHORT, TestCase, needs, selfish


def run_blocks(document):
    """Runs the blocks of Python in a document, and returns the names that they define."""
    names = {}
    for code in re.findall(r"^```python\n(.*?)^```", (ROOT / document).read_text(), re.MULTILINE | re.DOTALL):
        if "gymnasium" not in code or find_spec("gymnasium"):
            exec(re.sub(r"seeds=\d+", "seeds=2", code), names)
    return names


def inline_code(document):
    return re.findall("`([^`]+)`", re.sub("^```.*?^```", "", (ROOT / document).read_text(), flags=re.MULTILINE | re.DOTALL))


class Documents(TestCase):
    def test_the_code_of_the_readme_runs(self):
        warnings.simplefilter("ignore", bezant.BezantWarning)
        self.assertIn("bezant", run_blocks("README.md"))

    def test_the_code_of_the_manual_runs_also_within_sentences(self):
        warnings.simplefilter("ignore", bezant.BezantWarning)
        names = run_blocks("docs/python.md")
        names["run"]._texts = bezant.simulate(messages=True)._texts
        bezant.simulate("selfish", settings=SHORT, strategies={9: lambda race: names.update(race=race) or selfish(race)},
                        fork_choice=lambda fork: names.update(fork=fork) or fork.candidate.work > fork.tip.work)
        names.update(payer="Alice", payee="Bob", amount=1, fee=0, who="Bob", one="Carol", other="Dave", side=[0], span=1, height=0,
                     message="hello", ours=names["race"].ours, theirs=names["race"].theirs, error=bezant.RunError(),
                     world=bezant.World(), latency="30 ms", bandwidth_bps=10**6)
        for owner in (bezant.World(messages=True), names["world"]["Bob"]):
            names.update(inspect.getmembers(owner, inspect.ismethod))
        if "env" in names:
            names["info"] = [names["env"].step(action % 2) for action in range(20)][-1][-1]
        self.enterContext(mock.patch("bezant._run.Page", autospec=True)).return_value.url = ""  # page_test has the real one
        self.enterContext(mock.patch("bezant._run.is_notebook"))
        expression = r"(help\(|(bezant|run|race|fork|error)\.|(world|info)\[|\w+\(.*\)$|(ours|theirs) >)"
        expressions = [code for code in inline_code("docs/python.md")
                       if re.match(expression, code) and ("env" in names or not code.startswith("info"))]
        self.assertGreater(len(expressions), 30, "the pattern finds them")
        for code in expressions:
            with self.subTest(code), redirect_stdout(io.StringIO()):
                eval(code, names)

    @needs("gymnasium")
    def test_the_arguments_within_sentences_of_the_manual_exist(self):
        from bezant.mining import MiningEnv

        functions = (bezant.simulate, bezant.sweep, bezant.World, MiningEnv)
        known = {name for function in functions for name in inspect.signature(function).parameters}
        named = {match[1] for code in inline_code("docs/python.md") if (match := re.match(r"(\w+)=", code))}
        self.assertGreater(len(named), 5)
        self.assertLessEqual(named, known)

    @needs("simpy")
    def test_the_model_in_simpy_agrees_with_bezant_also_without_jupyter(self):
        cells = json.loads((ROOT / "python/notebooks/4-your-own-protocol.ipynb").read_bytes())["cells"]
        names = {"__name__": __name__}
        exec("\n".join("".join(cell["source"]) for cell in cells if cell["cell_type"] == "code"), names)

        def checked_ghost(node, block):
            """Its short cut must end where a walk from the genesis block does."""
            tip = names["ghost"](node, block)
            self.assertFalse(node.children[tip])
            for each in names["chain_of"](tip):
                self.assertEqual(names["weight"](node, each), max(names["weight"](node, one) for one in node.children[each.parent]))
            return tip

        names["simulate"](names["graph"], checked_ghost, interval=0.5, blocks=100)

    def test_all_that_is_public_has_a_docstring(self):
        for name in bezant.__all__:
            item = getattr(bezant, name)
            members = [member for part, member in vars(item).items() if not part.startswith("_")] if inspect.isclass(item) else []
            for each in [item, *members]:
                if inspect.isroutine(each) or inspect.isclass(each) or isinstance(each, property):
                    self.assertTrue(each.__doc__, each)


@needs("nbclient", "ipykernel")
class Notebooks(TestCase):
    def outputs_of(self, notebook):
        from nbclient import NotebookClient

        # An installed kernel may name another interpreter, which lacks the package.
        kernel = self.folder / "kernels/ours/kernel.json"
        kernel.parent.mkdir(parents=True, exist_ok=True)
        kernel.write_text(json.dumps({"argv": [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"],
                                      "display_name": "ours", "language": "python"}))
        with mock.patch.dict(os.environ, JUPYTER_PATH=str(self.folder), PYTHONPATH=os.pathsep.join(map(os.path.abspath, sys.path))):
            NotebookClient(notebook, kernel_name="ours", timeout=None, startup_timeout=600,
                           resources={"metadata": {"path": self.folder}}).execute()
        return [output for cell in notebook.cells for output in cell.get("outputs", [])]

    @needs("gymnasium", "matplotlib", "simpy")
    def test_they_run_and_their_assertions_hold(self):
        import nbformat

        paths = sorted(ROOT.glob("python/notebooks/*.ipynb"))
        self.assertEqual(len(paths), 4)
        for path in paths:
            with self.subTest(path.name):
                notebook = nbformat.read(path, 4)
                self.assertFalse(any(cell.get("outputs") for cell in notebook.cells), "outputs are not committed")
                outputs = self.outputs_of(notebook)
                self.assertNotIn("Warning", "".join(output.get("text", "") for output in outputs))
                self.assertTrue(any(output.get("data", {}).keys() & {"text/html", "image/png"} for output in outputs))

    def test_an_executed_one_keeps_no_lines_of_progress(self):
        from nbformat.v4 import new_code_cell, new_notebook

        code = "import bezant; bezant._waiting._BAR_AFTER_SECONDS = 0; run = bezant.simulate(); cells = bezant.sweep(seeds=8)"
        outputs = self.outputs_of(new_notebook(cells=[new_code_cell(code)]))
        self.assertIn([output.get("data") for output in outputs], [[{"text/plain": ""}] * bars for bars in (1, 2)])
