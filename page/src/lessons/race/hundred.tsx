// SPDX-License-Identifier: Apache-2.0
// A hundred races at once, which follow the sliders.
import type { ReactNode } from "react";
import { t } from "../../language/language";
import { shareText } from "../../texts";
import { Face } from "../drawings/face";
import { Actor, Coin, Shop, Thing } from "../drawings/things";
import type { Step, StepProps } from "../step";
import { Task } from "../task";
import { you } from "../world";
import { attack } from "./attack";
import { chanceOf, isWinnable, type Terms } from "./rules";
import { keeper } from "./secret_chain";
import { TermSliders, termsOf, termsText } from "./terms";

/** The shop can bear so many thefts. */
const bearable = 3;

const racesOf = (terms: Terms): boolean[] => Array.from({ length: 100 }, (_, index) => isWinnable(terms, index + 1));
const theftsOf = (terms: Terms): number => racesOf(terms).filter(Boolean).length;

function Hundred({ terms }: { terms: Terms }): ReactNode {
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

function Wait({ answer, give }: StepProps): ReactNode {
  const terms = termsOf(answer, { percent: 20, confirmations: 1 });
  const [hasty, thefts] = [theftsOf({ ...terms, confirmations: 1 }), theftsOf(terms)];
  return (
    <Task
      title={t("A hundred races at once")}
      text={thefts <= bearable ? t("So little hash rate rarely wins. Now raise the confirmations, too.") : t("Each bicycle is a race that you win. Now help Grace: let her wait until she loses at most {thefts}.", { thefts: bearable })}
      hint={t("Drag the confirmations up. Luck can win one block, but rarely six.")}
      reply={
        thefts <= bearable && thefts < hasty && {
          title: t("Waiting protects the shop"),
          text: t("Thefts fell from {before} to {after}. The chance shrinks with each confirmation, but never reaches zero.", { before: hasty, after: thefts }),
          bitcoin: t("In Bitcoin, six confirmations take about an hour."),
        }
      }
      picture={<Hundred terms={terms} />}
    >
      <TermSliders terms={terms} set={(changed) => give(termsText(changed))} />
    </Task>
  );
}

function Majority({ answer, give }: StepProps): ReactNode {
  const terms = termsOf(answer, { percent: 20, confirmations: 6 });
  return (
    <Task
      title={t("When does waiting fail?")}
      text={t("Buy more computers. Raise your hash rate until no number of confirmations can save Grace.")}
      hint={t("When do you mine faster than all others together?")}
      reply={terms.percent > 50 && { title: t("A majority catches up"), text: t("You mine faster than all others together, so you only need time. You can take back your own payments, but you cannot forge a signature.") }}
      picture={<Hundred terms={terms} />}
    >
      <TermSliders terms={terms} set={(changed) => give(termsText(changed))} />
    </Task>
  );
}

export const wait: Step = { name: "wait", choice: attack.choice, at: attack.at, example: "20 6", View: Wait };
export const majority: Step = { name: "majority", choice: attack.choice, at: attack.at, example: "60 6", View: Majority };
