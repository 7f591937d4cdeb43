// SPDX-License-Identifier: Apache-2.0
// What the teacher's views share.
import type { ReactNode } from "react";
import type { Command, Wall } from "#messages/class";
import { t } from "../../language/language";
import { SaveButton } from "../../saving/save_button";

export interface WallProps {
  wall: Wall;
  command: (command: Command) => void;
}

/** A field that hands its text on at Enter or when it is left. Then it shows again what the program says. */
export function Field({ label, value, size, commit }: { label: string; value: string; size: number; commit: (text: string) => void }): ReactNode {
  const finish = (input: HTMLInputElement): void => {
    if (input.value !== value) commit(input.value);
    input.value = value;
  };
  return (
    <input
      ref={(input) => {
        if (input && (input !== document.activeElement || input.value === input.dataset.value)) input.value = value;
        if (input) input.dataset.value = value;
      }}
      aria-label={label}
      size={size}
      autoComplete="off"
      onBlur={(event) => finish(event.currentTarget)}
      onKeyDown={(event) => event.key === "Enter" && finish(event.currentTarget)}
    />
  );
}

export function SaveButtons(): ReactNode {
  return (
    <>
      <SaveButton path="api/report" file="class.html">
        {t("Save report")}
      </SaveButton>
      <SaveButton path="api/results" file="class.csv">
        {t("Save CSV")}
      </SaveButton>
      <SaveButton path="api/ledger" file="class.bzt">
        {t("Save ledger")}
      </SaveButton>
    </>
  );
}

/** Gives a number that the program refuses if the text is empty. */
export const typedNumber = (text: string): number => (text.trim() === "" ? NaN : Number(text));
