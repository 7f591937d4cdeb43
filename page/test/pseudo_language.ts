// SPDX-License-Identifier: Apache-2.0
// Judges a page that speaks the pseudo-language, which has no letter of ASCII and is 40 % longer than English.
import type { Page } from "playwright-core";

export { pseudoTag, pseudoText } from "../src/language/catalogue";

/** Texts and labels with a word of ASCII. Names, hashes and what users have typed are marked as such, or listed in `names`. */
export function englishIn(page: Page, names: string[] = []): Promise<string[]> {
  return page.evaluate((allowed) => {
    const texts = [document.title];
    for (const element of document.querySelectorAll("#page *:not(style)")) {
      for (const name of ["aria-label", "aria-valuetext", "title", "placeholder", "alt"]) texts.push(element.getAttribute(name) ?? "");
      if (element.closest("code, kbd, bdi, time, textarea, #page [translate=no], #page [lang=en]")) continue;
      for (const node of element.childNodes) if (node instanceof Text) texts.push(node.data);
      for (const part of ["::before", "::after"]) texts.push(/^"(.*)"/.exec(getComputedStyle(element, part).content)?.[1] ?? "");
    }
    const isEnglish = (word: string): boolean => /^[a-z]{2,}$/i.test(word) && !allowed.includes(word);
    return [...new Set(texts.filter((text) => text.split(/\W+/).some(isEnglish)))];
  }, ["Bezant", "BZT", ...names.flatMap((name) => name.split(/\W+/))]);
}

/** Translated texts that leave the screen's width, their button, or an element that clips them. */
export function cutOffIn(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    for (const each of document.getAnimations()) if (each.effect?.getTiming().iterations === 1) each.finish();
    const isCut = (node: Text): boolean => {
      const range = document.createRange();
      range.selectNode(node);
      const text = range.getBoundingClientRect();
      if (text.width === 0) return false;
      for (let element = node.parentElement; element && element !== document.body; element = element.parentElement) {
        const [box, { overflowX, overflowY }] = [element.getBoundingClientRect(), getComputedStyle(element)];
        // Text for screen readers has a box of one pixel.
        if (box.width === 1) return false;
        const isButton = element.matches("button, .button");
        if ((isButton || overflowX !== "visible") && (text.left < box.left - 1 || text.right > box.right + 1)) return true;
        if ((isButton || /hidden|clip/.test(overflowY)) && (text.top < box.top - 4 || text.bottom > box.bottom + 4)) return true;
        if (/auto|scroll/.test(overflowY)) break;
      }
      return text.left < -1 || text.right > document.documentElement.clientWidth + 1;
    };
    const nodes = Array.from(document.querySelectorAll("#page *:not(option, code, bdi)")).flatMap(({ childNodes }) => Array.from(childNodes));
    return nodes.filter((node) => node instanceof Text && /\p{L}/u.test(node.data) && isCut(node)).map(({ textContent }) => textContent ?? "");
  });
}
