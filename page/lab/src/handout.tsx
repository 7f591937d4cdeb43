// SPDX-License-Identifier: Apache-2.0
import html from "handout.html";
import type { ReactNode } from "react";
import { loadPart } from "../../src/channel/parts";
import { download } from "../../src/saving/download";
import "./handout.css";

/** The stages, as the handout's headings name them. */
export const stages = Array.from(html.matchAll(/<h2 id="([^"]+)">(\d)\. (.+?)<\/h2>/g), ([, anchor, number, title]) => ({
  anchor,
  number: Number(number),
  title,
}));

/** Scrolls the handout, and not the page around it. */
export function turnTo(stage: number): void {
  const heading = document.getElementById(stages[stage - 1].anchor);
  heading?.closest(".handout")?.scrollTo(0, heading.offsetTop - 12);
}

async function saveLicences(): Promise<void> {
  download(new Blob([await loadPart("licences")], { type: "text/plain" }), "licences.txt");
}

export function Handout({ isShown }: { isShown: boolean }): ReactNode {
  return (
    <article className="lab-text handout" aria-label="Handout" translate="yes" tabIndex={0} data-shown={isShown}>
      <div className="welcome">
        <h2>From one hash to a network of ten</h2>
        <p>
          Read a stage, write its part of <code>node.py</code>, and press <b>Test stage</b>. Python and the tests are in this page, so you
          need none of the commands below. To hand your work in, press <b>Save node.py</b>.
        </p>
      </div>
      <div dangerouslySetInnerHTML={{ __html: html }} />
      <button type="button" className="plain link soft small" onClick={() => void saveLicences()}>
        Licences of this page
      </button>
    </article>
  );
}
