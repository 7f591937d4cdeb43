// SPDX-License-Identifier: Apache-2.0
// What a student sees of the lessons. These functions run in the page, in any browser, so each is complete in itself.
export interface Seen {
  /** The name of the step; empty on the opening and at the end. */
  step: string;
  isBusy: boolean;
  title: string;
  text: string;
  picture: string;
  /** The buttons of the step itself. */
  options: string[];
  /** The participants that can be chosen. */
  choosable: string[];
  /** What the picture says of each participant, such as "Bob: has your payment". */
  people: string[];
  /** What each copy of the ledger says, such as "Bob: Alice → Bob 3.00, pending". */
  ledgers: string[];
  /** Who has each bicycle that can change hands. */
  bicycles: string[];
  /** The heights of the last found blocks of the public chain and of the student's. */
  tips: number[];
  isDone: boolean;
  /** The cells of the ending's table, row by row. Other screens have none. */
  summary: string[][];
  /** Beside the participants. */
  controls: number;
  /** All words on the screen. Names, numbers and hashes in the picture do not count. */
  words: string[];
  /** What is not whole on the screen. */
  hidden: string[];
  /** The size of the smallest text on an upright screen, in pixels. */
  smallestText: number;
  laboratory: string;
}

export function look(): Seen {
  const all = (selector: string): HTMLElement[] => Array.from(document.querySelectorAll<HTMLElement>(selector));
  const texts = (selector: string): string[] => all(selector).map(({ innerText }) => innerText.trim());
  const labels = (selector: string): string[] => all(selector).map((element) => element.getAttribute("aria-label") ?? "");
  // What is on its way is judged where it arrives.
  for (const each of document.getAnimations()) if (each.effect?.getTiming().iterations === 1) each.finish();
  const words: string[] = [];
  const sizes: number[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement;
    const isShown = parent instanceof HTMLOptionElement ? parent.selected : parent?.getClientRects().length;
    const found = (walker.currentNode.textContent ?? "").split(/\s+/).filter((word) => /[a-z\d]/i.test(word));
    if (isShown && parent && found.length > 0 && innerWidth < innerHeight) sizes.push(parseFloat(getComputedStyle(parent).fontSize));
    if (!isShown || parent?.closest(".people, code, .task-picture [translate=no]")) continue;
    words.push(...(parent?.closest(".task-picture") ? found.filter((word) => /[a-z]/i.test(word)) : found));
  }
  // Only the ending may scroll.
  const room = new DOMRect(0, -scrollY, innerWidth, all(".three-ways").length > 0 ? document.documentElement.scrollHeight : innerHeight);
  const isCut = (element: HTMLElement): boolean => {
    const box = element.getBoundingClientRect();
    const outer = element.parentElement?.closest(".task-picture, .task-text")?.getBoundingClientRect() ?? room;
    return box.width > 0 && (box.left < outer.left - 1 || box.right > outer.right + 1 || box.top < outer.top - 1 || box.bottom > outer.bottom + 1);
  };
  return {
    step: document.querySelector("main")?.dataset.step ?? "",
    isBusy: all(".lessons h1").length === 0 || all("[aria-busy=true]").length > 0,
    title: texts("h1").join(),
    text: texts(".task-text p, .chance, [role=alert]").join(" "),
    picture: texts(".task-picture").join().replace(/\s+/g, " "),
    options: [...texts(".task-controls button:enabled"), ...labels(".cutter")],
    choosable: texts("button.person span"),
    people: labels(".person"),
    ledgers: labels(".copy"),
    bicycles: [...labels(".bicycle[role=img]").map((label) => label.split(": ")[1]), ...all(".bicycles .drawing").map(() => "You")],
    tips: ["first", "second"].map((lane) => Number(texts(`.lane.${lane} :is(.found, .stale) .block-head`).at(-1) ?? 0)),
    isDone: all(".reply").length > 0,
    summary: all(".three-ways tbody tr").map((row) => Array.from(row.querySelectorAll<HTMLElement>("th, td"), ({ innerText }) => innerText.replace(/\s+/g, " ").trim())),
    controls: all("a, button:not(.person), input, select").length,
    words,
    hidden: all(".lessons *:not(svg *, option)").filter(isCut).map((element) => `${element.tagName}.${element.className}`),
    smallestText: Math.min(99, ...sizes),
    laboratory: document.querySelector("header a")?.getAttribute("href") ?? "",
  };
}

/** Presses the button with this text, or sets the field whose label begins with it. */
export function operate({ name, value }: { name: string; value?: string }): void {
  const element = Array.from(document.querySelectorAll<HTMLElement>("button, input, select")).find((one) =>
    value === undefined ? [(one.querySelector("span") ?? one).innerText, one.getAttribute("aria-label")].includes(name) : (one.getAttribute("aria-label") ?? one.closest("label")?.innerText)?.startsWith(name),
  );
  if (!element) throw new Error(`there is no control “${name}”`);
  if (value === undefined) return element.click();
  // React does not notice a value that is set through the element itself.
  Reflect.set(Object.getPrototypeOf(element) as object, "value", value, element);
  element.dispatchEvent(new Event(element instanceof HTMLSelectElement ? "change" : "input", { bubbles: true }));
}

/** Lets the page draw the same seeds for its attacks in each test. */
export function fixChance(): void {
  let state = 1;
  Math.random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}
