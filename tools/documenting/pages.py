# SPDX-License-Identifier: Apache-2.0
"""Collects the documents and every file that they link to, so that the manual needs no checkout."""
import os
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SOURCES = "source"
PLACES = {"README.md": "index.md", "CONTRIBUTING.md": "contributing.md", "SECURITY.md": "security.md",
          "CHANGELOG.md": "changelog.md", "lab/handout.md": "handout.md"}
PICTURES = (".png", ".svg")
FENCE = re.compile(r"(^ *```.*?^ *```)", re.MULTILINE | re.DOTALL)
LINKED_FILE = re.compile(r"(?<=\]\()[^)\s#:]+(?=[#)])")


def place_of(file: Path) -> Path:
    """Where a file of the project is among the manual's pages."""
    if file.is_relative_to(ROOT / "docs"):
        return file.relative_to(ROOT / "docs")
    name = str(file.relative_to(ROOT))
    # MkDocs leaves hidden files out.
    return Path(PLACES.get(name, f"{SOURCES}/{name.lstrip('.')}{'' if file.suffix in PICTURES else '.md'}"))


def prose_for_mkdocs(prose: str) -> str:
    """Unlike GitHub, MkDocs needs four spaces within a list, an empty line before the item that follows a further paragraph,
    and no backslash before a bar in a table's code."""
    prose = re.sub(r"^ {2,3}(?=\S)", "    ", prose, flags=re.MULTILINE)
    prose = re.sub(r"\n\n(    .*\n)+(?=(-|\d+\.) )", "\\g<0>\n", prose)
    return re.sub(r"`[^`]+`", lambda code: code[0].replace("\\|", "|"), prose)


def page_of(document: Path, linked: set[Path]) -> str:
    """The document with the links that it has in the manual. Adds their files to `linked`."""
    def moved(link: re.Match[str]) -> str:
        file = (document.parent / link[0]).resolve()
        if not file.is_file():
            raise ValueError(f"{document.relative_to(ROOT)} links to {link[0]}, which is no file")
        linked.add(file)
        return os.path.relpath(place_of(file), place_of(document).parent)

    parts = FENCE.split(document.read_text("utf-8"))
    parts[::2] = [prose_for_mkdocs(LINKED_FILE.sub(moved, prose)) for prose in parts[::2]]
    parts[1::2] = [re.sub(r"^(```\w+) .*", r"\1", code) for code in parts[1::2]]  # MkDocs allows one word there
    return "".join(parts)


def content_of(file: Path, linked: set[Path]) -> bytes:
    if file.suffix in PICTURES:
        return file.read_bytes()
    if file.suffix == ".md":
        return page_of(file, linked).encode()
    return f"# {file.relative_to(ROOT)}\n\n````\n{file.read_text('utf-8')}\n````\n".encode()


def collect_pages(folder: Path) -> None:
    files = {*ROOT.glob("docs/**/*.md"), *(ROOT / name for name in PLACES)}
    done: set[Path] = set()
    while files != done:
        file = min(files - done)
        done.add(file)
        place = folder / place_of(file)
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_bytes(content_of(file, files))
