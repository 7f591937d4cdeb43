// SPDX-License-Identifier: Apache-2.0
// The terms of a race, as sliders and in an answer.
import type { ReactNode } from "react";
import { t } from "../../language/language";
import { Slider, within } from "../controls";
import type { Terms } from "./rules";

const percents = { min: 10, max: 70, step: 5 };
const waits = { min: 1, max: 6, step: 1 };

export const termsText = ({ percent, confirmations }: Terms): string => `${percent} ${confirmations}`;

/** Reads the first two numbers of an answer. */
export function termsOf(answer: string | undefined, otherwise: Terms): Terms {
  const [percent, confirmations] = (answer ?? "").split(" ").map(Number);
  return { percent: within(percents, percent, otherwise.percent), confirmations: within(waits, confirmations, otherwise.confirmations) };
}

export function TermSliders({ terms, set }: { terms: Terms; set: (terms: Terms) => void }): ReactNode {
  return (
    <>
      <Slider label={t("Hash rate")} range={percents} value={terms.percent} textOf={(percent) => `${percent} %`} set={(percent) => set({ ...terms, percent })} />
      <Slider label={t("Confirmations")} range={waits} value={terms.confirmations} set={(confirmations) => set({ ...terms, confirmations })} />
    </>
  );
}
