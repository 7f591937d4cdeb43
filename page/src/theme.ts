// SPDX-License-Identifier: Apache-2.0
// Light or dark: as the system says, until the visitor chooses.
import { recall, remember } from "./storage";

type Theme = "light" | "dark";

const system = matchMedia("(prefers-color-scheme: dark)");
const listeners = new Set<() => void>();
const key = "bezant-theme";
let chosen = recall("localStorage", key);

export function theme(): Theme {
  if (chosen === "light" || chosen === "dark") return chosen;
  return system.matches ? "dark" : "light";
}

/** Gives the function that ends the subscription. */
export function onTheme(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function show(): void {
  document.documentElement.dataset.theme = theme();
  for (const listener of listeners) listener();
}

export function switchTheme(): void {
  chosen = theme() === "dark" ? "light" : "dark";
  remember("localStorage", key, chosen);
  show();
}

export function followTheme(): void {
  // Before iOS 14 it has no addEventListener.
  system.onchange = show;
  show();
}
