# SPDX-License-Identifier: Apache-2.0
"""Checks the links of finished pages. MkDocs checks neither anchors nor the theme."""
import html
import os
import re
from pathlib import Path
from urllib.parse import unquote, urlsplit

REFERENCE = re.compile(r'<(\w+)[^<>]*? (?:href|src|action)="([^"]*)"')
ANCHOR = re.compile(r'<[^<>]* id="([^"]*)"')


def dead_links(folder: Path) -> list[str]:
    """A line for each link to a file or anchor that the folder lacks, and for all that a page loads from another host."""
    texts = {str(file.relative_to(folder)): file.read_text("utf-8") if file.suffix == ".html" else ""
             for file in folder.rglob("*") if file.is_file() and not file.is_symlink()}
    anchors = {name: {"", *ANCHOR.findall(text)} for name, text in texts.items()}

    def is_good(page: str, tag: str, address: str) -> bool:
        url = urlsplit(html.unescape(address))
        if url.scheme or url.netloc:
            return tag == "a" or url.scheme == "data"
        file = os.path.normpath(os.path.join(os.path.dirname(page), unquote(url.path))) if url.path else page
        return unquote(url.fragment) in anchors.get(file, ())

    return [f"{page}: {address} is not in the manual" for page, text in sorted(texts.items())
            for tag, address in REFERENCE.findall(text) if not is_good(page, tag, address)]
