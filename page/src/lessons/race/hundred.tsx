// SPDX-License-Identifier: Apache-2.0
// A hundred races at once, which follow the sliders.
import type { ReactNode } from "react";
import { t } from "../../language/language";
import { shareText } from "../../texts";
import { Face } from "../drawings/face";
import { Actor, Coin, Shop, Thing } from "../drawings/things";
import { you } from "../world";
import { chanceOf, isWinnable, type Terms } from "./rules";
import { keeper } from "./secret_chain";

/** The shop can bear so many thefts. */
export const bearable = 3;

const racesOf = (terms: Terms): boolean[] => Array.from({ length: 100 }, (_, index) => isWinnable(terms, index + 1));
export const theftsOf = (terms: Terms): number => racesOf(terms).filter(Boolean).length;

export function Hundred({ terms }: { terms: Terms }): ReactNode {
  const thefts = theftsOf(terms);
  return (
    <div className="trio hundred">
      <Actor caption={t("Chance: {share}", { share: shareText(chanceOf(terms)) })}>
        <Face who={you} mood={thefts <= bearable ? "sad" : thefts < 50 ? "sly" : "glad"} />
      </Actor>
      <div className="races" aria-hidden="true">
        {racesOf(terms).map((isWon, index) => (
          <i key={index} className={isWon ? "won" : undefined}>
            {isWon ? <Thing name="bicycle" /> : <Coin />}
          </i>
        ))}
      </div>
      <div role="status">
        <Shop keeper={keeper} mood={thefts <= bearable ? "glad" : thefts < 50 ? "sad" : "shocked"} sign={t("Stolen: {thefts}/100", { thefts })} />
      </div>
    </div>
  );
}
