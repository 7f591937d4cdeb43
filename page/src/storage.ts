// SPDX-License-Identifier: Apache-2.0
// What the browser keeps for the page. It may refuse: storage can be switched off, or full.
type Area = "localStorage" | "sessionStorage";

/** Null if nothing is kept under this key. */
export function recall(area: Area, key: string): string | null {
  try {
    return window[area].getItem(key);
  } catch {
    return null;
  }
}

/** Replaces what is kept under this key. If the text is null or does not fit, nothing is kept. */
export function remember(area: Area, key: string, text: string | null): void {
  try {
    window[area].removeItem(key);
    if (text !== null) window[area].setItem(key, text);
  } catch {
    // The page works without it, until it is reloaded.
  }
}
