// SPDX-License-Identifier: Apache-2.0
// The field for an amount. It asks what "1,000" means.
import { useEffect, useState, type ReactNode } from "react";
import { localAmount, t } from "../language/language";
import { useUnit } from "../unit";
import { Field, refusal, type Typed } from "./parts";
import { ask } from "./wallet";

export function AmountField({ label, text, change }: { label: string; text: string; change: (text: string) => void }): ReactNode {
  const { unit } = useUnit();
  const [readings, setReadings] = useState<string[]>([]);
  useEffect(() => void ask("amount", { text }).then(setReadings, () => setReadings([])), [text]);
  return (
    <>
      <Field label={label} name="amount" inputMode="decimal" value={text} onChange={({ target }) => change(target.value)} />
      {readings.length > 1 && (
        <fieldset className="card" key={readings.join()}>
          <legend>{t("Which do you mean?")}</legend>
          {readings.map((reading) => (
            <label key={reading} className="choice">
              <input type="radio" name="reading" value={reading} />
              {localAmount(reading.replace(/\.00$/, ""))} {unit}
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}

/** Gives the amount of that field as the wallet writes it; empty if the field is. */
export async function amountIn(typed: Typed): Promise<string> {
  if (!typed("amount").trim()) return "";
  const readings = await ask("amount", { text: typed("amount") });
  if (readings.length === 1) return readings[0];
  if (readings.includes(typed("reading"))) return typed("reading");
  throw refusal(t("this amount can be read in two ways"), t("choose the one that you mean"));
}
