// SPDX-License-Identifier: Apache-2.0
import { useMemo, useSyncExternalStore } from "react";
import { readSelection, type Selection } from "./selection";

function subscribe(listener: () => void): () => void {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

/** What the address names, also after a link or the back button. */
export function useSelection(): Selection {
  const text = useSyncExternalStore(subscribe, () => location.hash);
  return useMemo(() => readSelection(text), [text]);
}
