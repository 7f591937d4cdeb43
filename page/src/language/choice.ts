// SPDX-License-Identifier: Apache-2.0
// Which language a page speaks: that of its link, else the visitor's last choice, else the browser's. A change reloads the page.
import { recall, remember } from "../storage";

const key = "bezant-language";

/** The first of the wished tags that is offered, also for another region. */
export function bestTag(wished: readonly string[], offered: readonly string[]): string {
  const plain = (tag: string): string => tag.toLowerCase().replace(/_/g, "-");
  const base = (tag: string): string => plain(tag).split("-")[0];
  const match = (wish: string): string | undefined =>
    offered.find((tag) => plain(tag) === plain(wish)) ?? offered.find((tag) => base(tag) === base(wish));
  return wished.map(match).find((tag) => tag !== undefined) ?? "en";
}

/** Divides "#step=pay&lang=de" into "de" and "#step=pay". People also append "#lang=de" to a link that has a fragment. */
export function splitFragment(fragment: string): { tag: string; rest: string } {
  const pattern = /(?:[#&]|%23)lang=([\w-]*)$|[#&]lang=([\w-]*)(?=&)/;
  const [, last, inner] = pattern.exec(fragment) ?? [];
  return { tag: last ?? inner ?? "", rest: fragment.replace(pattern, "").replace(/^&/, "#") };
}

const setFragment = (fragment: string): void => history.replaceState(history.state, "", location.href.split("#")[0] + fragment);

/** The address carries the choice, because a browser may refuse to store it. */
export function switchLanguage(tag: string): void {
  setFragment(`${location.hash ? `${location.hash}&` : "#"}lang=${tag}`);
  location.reload();
}

/** Takes the language out of the address, so that no other part of the page reads it or passes it on. Call it once. */
export function takeLanguage(offered: readonly string[]): string {
  const { tag, rest } = splitFragment(location.hash);
  const chosen = bestTag([tag, recall("localStorage", key) ?? "", ...navigator.languages], offered);
  if (rest !== location.hash) setFragment(rest);
  if (tag) remember("localStorage", key, chosen);
  for (const name of ["popstate", "hashchange"]) {
    addEventListener(name, (event) => {
      if (!splitFragment(location.hash).tag) return;
      event.stopImmediatePropagation();
      location.reload();
    });
  }
  return chosen;
}
