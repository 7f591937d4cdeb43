// SPDX-License-Identifier: Apache-2.0
// Light or dark: as the system says, until the visitor chooses.
type Theme = "light" | "dark";

const system = matchMedia("(prefers-color-scheme: dark)");
const listeners = new Set<() => void>();
const key = "bezant-theme";

function chosen(): Theme | null {
  const theme = localStorage.getItem(key);
  return theme === "light" || theme === "dark" ? theme : null;
}

export const theme = (): Theme => chosen() ?? (system.matches ? "dark" : "light");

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
  localStorage.setItem(key, theme() === "dark" ? "light" : "dark");
  show();
}

export function followTheme(): void {
  system.addEventListener("change", show);
  show();
}
