# SPDX-License-Identifier: Apache-2.0
"""The code in documents and notebooks runs."""
import inspect
import json
import os
import re
import sys
import warnings
from importlib.util import find_spec
from unittest import mock

import bezant
from common import ROOT, TestCase, needs


class Documents(TestCase):
    def test_their_code_runs(self):
        warnings.simplefilter("ignore", bezant.BezantWarning)
        for document in ("README.md", "docs/python.md"):
            blocks = re.findall(r"^```python\n(.*?)^```", (ROOT / document).read_text(), re.MULTILINE | re.DOTALL)
            self.assertTrue(blocks, document)
            names = {}
            for code in blocks:
                if "gymnasium" not in code or find_spec("gymnasium"):
                    exec(re.sub(r"seeds=\d+", "seeds=2", code), names)

    def test_all_that_is_public_has_a_docstring(self):
        for name in bezant.__all__:
            item = getattr(bezant, name)
            members = [member for part, member in vars(item).items() if not part.startswith("_")] if inspect.isclass(item) else []
            for each in [item, *members]:
                if inspect.isroutine(each) or inspect.isclass(each) or isinstance(each, property):
                    self.assertTrue(each.__doc__, each)

    @needs("gymnasium", "matplotlib", "nbclient", "ipykernel")
    def test_the_notebooks_run_and_their_assertions_hold(self):
        import nbformat
        from nbclient import NotebookClient

        # An installed kernel may name another interpreter, which lacks the package.
        kernel = self.folder / "kernels/ours/kernel.json"
        kernel.parent.mkdir(parents=True)
        kernel.write_text(json.dumps({"argv": [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"],
                                      "display_name": "ours", "language": "python"}))
        self.enterContext(mock.patch.dict(os.environ, JUPYTER_PATH=str(self.folder)))
        paths = sorted(ROOT.glob("python/notebooks/*.ipynb"))
        self.assertEqual(len(paths), 3)
        for path in paths:
            with self.subTest(path.name):
                notebook = nbformat.read(path, 4)
                self.assertFalse(any(cell.get("outputs") for cell in notebook.cells), "outputs are not committed")
                NotebookClient(notebook, kernel_name="ours", timeout=None, startup_timeout=600,
                               resources={"metadata": {"path": self.folder}}).execute()
                outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
                self.assertNotIn("Warning", "".join(output.get("text", "") for output in outputs))
                self.assertTrue(any(output.get("data", {}).keys() & {"text/html", "image/png"} for output in outputs))
