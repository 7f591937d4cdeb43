// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { switchLanguage } from "./choice";
import { chosenLanguage, offeredLanguages, t } from "./language";

function ownName(tag: string): string {
  const name = new Intl.DisplayNames(tag, { type: "language" }).of(tag) ?? tag;
  return name.charAt(0).toLocaleUpperCase(tag) + name.slice(1);
}

/** Chooses the language of this browser, and says if a model has translated it. */
export function LanguageMenu(): ReactNode {
  return (
    <span className="language-menu">
      <select name="language" aria-label={t("Language")} value={chosenLanguage.tag} onChange={({ target }) => switchLanguage(target.value)}>
        {[...new Set([...offeredLanguages, chosenLanguage])].map(({ tag }) => (
          <option key={tag} value={tag} lang={tag} translate="no">
            {ownName(tag)}
          </option>
        ))}
      </select>
      {chosenLanguage.isByModel && <small className="soft">{t("Translated by a model, not reviewed")}</small>}
    </span>
  );
}
