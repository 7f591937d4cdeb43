// SPDX-License-Identifier: Apache-2.0
// Starts the page that the program serves. Its script has no translations, so a visitor loads only those of one language.
// A site has them all in its script, because it may be a single file; it starts with main.tsx.
import { loadMessages } from "./language/language";

async function fetchMessages(tag: string): Promise<string[][]> {
  const response = await fetch(`languages/${tag}.json`);
  if (!response.ok) throw new Error(response.statusText);
  return (await response.json()) as string[][];
}

// Modules translate their titles when they are loaded, so the page starts only afterwards.
void loadMessages(fetchMessages).then(() => import("./main"));
