// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Choice, Start } from "#messages/run";
import { ownSettings } from "./settings";

interface Props {
  start: Start;
  choice: Choice;
  /** The scenario that is to run next. */
  next: string;
  keeps: boolean;
  setKeeps: (keeps: boolean) => void;
}

/** Says what becomes of the visitor's own names, network and scenario in the next run. */
export function OwnParts({ start, choice, next, keeps, setKeeps }: Props): ReactNode {
  const isBuiltIn = [...start.scenarios, ...start.attacks].some(({ name }) => name === choice.scenario);
  return (
    <>
      {!isBuiltIn && next !== choice.scenario && (
        <p className="own-parts" role="status">
          This run has another scenario, without the participants and links of <code>{choice.scenario}</code>.
        </p>
      )}
      {ownSettings(choice.settings).length > 0 && (
        <label className="own-parts">
          <input type="checkbox" checked={keeps} onChange={(event) => setKeeps(event.target.checked)} /> Keep my names and my network
        </label>
      )}
    </>
  );
}
