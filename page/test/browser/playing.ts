// SPDX-License-Identifier: Apache-2.0
// When the classroom begins to play. Both functions run in the page, so they use nothing outside themselves.

/** Marks the moment at which the play head first moves. It must run before the page's own script. */
export function notePlaying(): void {
  new MutationObserver((_, observer) => {
    if (!(Number(document.querySelector("[role=slider]")?.getAttribute("aria-valuenow")) > 0)) return;
    performance.mark("playing");
    observer.disconnect();
  }).observe(document, { attributes: true, childList: true, subtree: true });
}

/** Waits for that mark, and gives its milliseconds since the page was opened. */
export async function playingSince(): Promise<number> {
  while (performance.now() < 60_000) {
    const mark = performance.getEntriesByName("playing").at(0);
    if (mark) return mark.startTime;
    await new Promise((done) => setTimeout(done, 50));
  }
  throw new Error(`the page does not play: ${document.body.innerText}`);
}
