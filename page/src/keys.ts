// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef } from "react";

const fields = "input, select, textarea, [contenteditable]";
/** Space presses these, as everywhere, if the keyboard has led to them. */
const pressable = "button, a, summary";
/** What most clickers send. They count in fields too, since a clicker cannot leave one. */
const clickerKeys = ["PageDown", "PageUp"];

/** All keys that a presenter's clicker may send for its two buttons. A field keeps the arrow keys. */
export const forwardKeys = (act: () => void): Record<string, () => void> => ({ PageDown: act, ArrowRight: act, ArrowDown: act });
export const backKeys = (act: () => void): Record<string, () => void> => ({ PageUp: act, ArrowLeft: act, ArrowUp: act });

/** Whether a key is left to the browser: an arrow with which the page can scroll, or a key for scrolling that is held down. */
function isForBrowser({ key, repeat }: KeyboardEvent): boolean {
  const { scrollTop, scrollHeight, clientHeight } = document.documentElement;
  return (key === "ArrowUp" && scrollTop >= 1) || (key === "ArrowDown" && scrollHeight - clientHeight - scrollTop >= 1) || (repeat && /Up|Down/.test(key));
}

/** Does what a key stands for, unless the visitor types into a field or a window is above the page. */
export function useKeys(actions: Record<string, () => void>): void {
  const latest = useRef(actions);
  latest.current = actions;
  useEffect(() => {
    let isFocusedByPointer = false;
    const press = (event: KeyboardEvent): void => {
      if (event.key === "Tab") isFocusedByPointer = false;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      const target = event.target instanceof Element ? event.target : null;
      if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented || isForBrowser(event)) return;
      if (!Object.hasOwn(latest.current, key) || document.querySelector("dialog[open]")) return;
      if (target?.closest(fields) && !clickerKeys.includes(key)) return;
      if (key === " " && !isFocusedByPointer && target?.closest(pressable)) return;
      event.preventDefault();
      latest.current[key]();
    };
    const listening = new AbortController();
    document.addEventListener("keydown", press, { signal: listening.signal });
    document.addEventListener("pointerdown", () => (isFocusedByPointer = true), { signal: listening.signal });
    return () => listening.abort();
  }, []);
}
