// SPDX-License-Identifier: Apache-2.0
// Which language a page speaks: that of its link, else the visitor's last choice, else the browser's. A change reloads the page.
import { recall, remember } from "../storage";

const key = "bezant-language";

/** A tag in full, then without its region, then without its script: zh-Hant-TW, zh-Hant, zh. None for what is no tag. */
function formsOf(tag: string): string[] {
  try {
    const { baseName, language, script } = new Intl.Locale(tag.replace(/_/g, "-")).maximize();
    return [baseName, `${language}-${script}`, language];
  } catch {
    return [];
  }
}

/** The first of the wished tags that is offered, also for another region. */
export function bestTag(wished: readonly string[], offered: readonly string[]): string {
  const match = (form: string): string | undefined => offered.find((tag) => tag === form) ?? offered.find((tag) => formsOf(tag).includes(form));
  return wished.flatMap((wish) => [wish.replace(/_/g, "-"), ...formsOf(wish)]).map(match).find((tag) => tag !== undefined) ?? "en";
}

/**
 * Divides "#step=pay&lang=de" into "de" and "#step=pay". People also append "#lang=de" to a link that has a fragment. A link
 * that asks for money or consent names no language: its maker must not choose whether the owner can read the warnings.
 */
export function splitFragment(fragment: string): { tag: string; rest: string } {
  const pattern = /(?:[#&]|%23)lang=([\w-]*)(?=[#&]|$)/g;
  const rest = fragment.replace(pattern, "").replace(/^&/, "#");
  const tag = Array.from(fragment.matchAll(pattern)).pop()?.[1] ?? "";
  return { tag: /[#&](to|epoch)=/.test(rest) ? "" : tag, rest };
}

const setFragment = (fragment: string): void => history.replaceState(history.state, "", location.href.split("#")[0] + fragment);

/** The address carries the choice, too, because a browser may refuse to store it. */
export function switchLanguage(tag: string): void {
  remember("localStorage", key, tag);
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
