// SPDX-License-Identifier: Apache-2.0
// Usage: write_handout HANDOUT.md OUTPUT.html    writes the handout with its pictures in it, when the page is built
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Marked } from "marked";

const [source, output] = process.argv.slice(2);

/** The handout's links name its headings as GitHub does. */
const anchorOf = (heading: string): string => heading.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");

const markdown = new Marked({
  walkTokens(token) {
    if (token.type !== "image") return;
    token.href = `data:image/svg+xml;base64,${readFileSync(join(dirname(source), String(token.href)), "base64")}`;
  },
  renderer: {
    // The page's header has the title.
    heading({ depth, text, tokens }) {
      return depth === 1 ? "" : `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
  },
});
const html = markdown.parse(readFileSync(source, "utf8"), { async: false });
// A wide table or example scrolls, so the keyboard must reach it.
writeFileSync(output, html.replace(/<(table|pre)>/g, '<$1 tabindex="0">').replaceAll("<th></th>", "<td></td>"));
