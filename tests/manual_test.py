#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Builds the manual, moves it as an installation does, and searches it in Chromium from file://. BEZANT is the program."""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tools"))
from documenting.links import dead_links  # noqa: E402

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser")
ANSWERS = {
    "I forgot my password": "troubleshooting.html#wallets",
    "phones cannot connect to the class": "troubleshooting.html#teaching",
    "How do I avoid paying twice?": "wallet.html#pay-only-once",
    "How do I upgrade?": "changelog.html#upgrade",
    "backup wallet": "wallet.html#back-up",
    "disk full": "troubleshooting.html#full-disk",
    "selfish mining": "attacks.html#selfish",
    "start a coin for my club": "start-network.html",
    "exit code 3": "output.html#exit-codes",
    "--serve-wallets": "operations.html#serve-wallets",
    "Run.digest": "python-names.html#rundigest",
    "bezant wallet send": "commands.html#bezant-wallet-send",
    "export excel": "troubleshooting.html#teaching",
    "who can see my payments": "light.html#privacy",
    "uninstall": "troubleshooting.html#installing",
    "start node on boot": "troubleshooting.html#nodes",
    "how many students": "class.html#what-you-need",
    "gradesc": "lab.html#gradescope",
}


def write_manual(folder: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([ROOT / "tools/manual", os.environ["BEZANT"], folder], capture_output=True, text=True)


class Manual(unittest.TestCase):
    folder: Path

    @classmethod
    def setUpClass(cls) -> None:
        built = Path(cls.enterClassContext(tempfile.TemporaryDirectory())) / "built"
        result = write_manual(built)
        assert (result.returncode, result.stderr) == (0, ""), result.stderr
        cls.folder = built.rename(built.with_name("Łódź 张"))

    def text_of(self, name: str) -> str:
        return (self.folder / name).read_text()

    def test_it_needs_nothing_outside_its_folder(self) -> None:
        self.assertEqual(dead_links(self.folder), [])
        self.assertEqual([path for path in self.folder.rglob("*") if path.is_symlink()], [])
        self.assertRegex(self.text_of("licences.txt"), r"(?s)lunr.*Nightingale.*Permission is hereby granted")

    def test_the_navigation_has_the_doors_of_the_readme_and_every_document(self) -> None:
        navigation = self.text_of("index.html").partition("<nav")[2]
        doors = re.findall(r"^## (.+)", (ROOT / "README.md").read_text(), re.MULTILINE)[:3]
        self.assertEqual(re.findall(r'<summary>(.+)</summary>\s*<a href="start-', navigation), doors)
        pages = {str(path.relative_to(ROOT / "docs").with_suffix(".html")) for path in ROOT.glob("docs/**/*.md")}
        self.assertEqual(pages - set(re.findall('href="(.+?)"', navigation)), set(), "add them to tools/documenting/mkdocs.yml")

    def test_no_markdown_is_left(self) -> None:
        """MkDocs needs an empty line before a list or a table."""
        for page in self.folder.rglob("*.html"):
            prose = re.sub(r"(?s)<code.*?</code>", "code", page.read_text())
            self.assertEqual(re.findall(r"(?m)(?:`|\|---|\]\(|^ *(?:-|\d\.) ).*", prose), [], page.name)

    def test_it_has_every_command(self) -> None:
        man = subprocess.check_output([os.environ["BEZANT"], "man"], text=True).replace("\\-", "-")
        self.assertCountEqual(re.findall(r">(bezant [a-z -]+)</a></h", self.text_of("commands.html")),
                              re.findall(r"\.SH (bezant .+)", man))

    def test_it_has_every_kind_of_name_of_python(self) -> None:
        names = set(re.findall(r">([\w.]+)(?:</code>)?</a></h", self.text_of("python-names.html")))
        self.assertLessEqual({"bezant.simulate", "bezant.UNITS_PER_BZT", "Run.summary", "Run.blocks", "Race.ours",
                              "WorldControl.pay", "bezant.theory.selfish_revenue", "bezant.mining.MiningEnv"}, names)
        self.assertNotIn("Run._table", names)

    @unittest.skipUnless(CHROMIUM, "needs Chromium")
    def test_an_answer_is_among_the_first_five_results(self) -> None:
        page = self.folder / "questions.html"
        self.addCleanup(page.unlink)
        page.write_text(self.text_of("search.html") + f"""<script>onload = () => document.title = JSON.stringify(
            {json.dumps(list(ANSWERS))}.map((question) => search(question).slice(0, 5).map((each) => each.location)))</script>""")
        shown = subprocess.run([str(CHROMIUM), "--headless", "--no-sandbox", "--disable-background-networking", "--dump-dom",
                                "--host-resolver-rules=MAP * ~NOTFOUND", f"--user-data-dir={self.folder.parent}/browser",
                                f"{page.as_uri()}?q=error:+vouchers^"], capture_output=True, text=True, timeout=300).stdout
        self.assertIn("<mark>voucher</mark>", shown)
        for (question, answer), found in zip(ANSWERS.items(), json.loads(re.findall("<title>(.*)</title>", shown)[0]), strict=True):
            with self.subTest(question):
                self.assertIn(answer, " ".join(found))


class Tool(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_other_files_are_not_replaced(self) -> None:
        (self.folder / "index.html").write_text("mine")
        self.assertIn("is not an earlier manual", write_manual(self.folder).stderr)
        self.assertEqual((self.folder / "index.html").read_text(), "mine")

    def test_dead_links_are_found(self) -> None:
        good = '<h1 id="top"><a href="a.html#top"><a href="https://example.org/">'
        for bad in ('<a href="b.html">', '<a href="#end">', f'<a href="{__file__}">', '<img alt="" src="//example.org/a.png">'):
            (self.folder / "a.html").write_text(good + bad)
            self.assertEqual(len(dead_links(self.folder)), 1, bad)


if __name__ == "__main__":
    unittest.main()
