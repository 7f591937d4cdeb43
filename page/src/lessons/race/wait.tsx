// SPDX-License-Identifier: Apache-2.0
// The student protects the shop with confirmations, and so sees why a minority seldom wins.
import type { ReactNode } from "react";
import { t } from "../../language/language";
import type { Step, StepProps } from "../step";
import { Task } from "../task";
import { attack } from "./attack";
import { bearable, Hundred, theftsOf } from "./hundred";
import { TermSliders, termsOf, termsText } from "./terms";

function Wait({ answer, give }: StepProps): ReactNode {
  const terms = termsOf(answer, { percent: 20, confirmations: 1 });
  const [hasty, thefts] = [theftsOf({ ...terms, confirmations: 1 }), theftsOf(terms)];
  return (
    <Task
      title={t("A hundred races at once")}
      text={thefts <= bearable ? t("So little hash rate rarely wins. Now raise the confirmations, too.") : t("Each bicycle is a race that you win. Now help Grace: add confirmations until she loses at most {thefts}.", { thefts: bearable })}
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

export const wait: Step = { name: "wait", choice: attack.choice, at: attack.at, example: "20 6", View: Wait };
