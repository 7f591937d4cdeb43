// SPDX-License-Identifier: Apache-2.0
// Starts the page that the program serves. Its script has no translations, so a visitor loads only those of one language.
// A site has them all in its script, because it may be a single file; it starts with main.tsx.
import { chosenLanguage, offeredLanguages } from "./language/language";

async function loadMessages(): Promise<void> {
  if (chosenLanguage.tag === "en" || !offeredLanguages.includes(chosenLanguage)) return;
  const response = await fetch(`languages/${chosenLanguage.tag}.json`);
  chosenLanguage.messages = (await response.json()) as string[][];
}

// Modules translate their titles when they are loaded, so the page starts only afterwards. If the program does not answer, the
// page says so in English.
void loadMessages().finally(() => import("./main"));
